package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final int DEADLINE_TICKS = 500;

    private final Backpressure pressure = Backpressure.ofCommands();

    /** Answers a full window some times, each command after the same time. */
    private void rounds(int count, long millis) {
        for (int round = 0; round < count; round++) {
            int window = pressure.window();
            for (int i = 0; i < window; i++) {
                pressure.answered(1_000 * millis, window);
            }
        }
    }

    @Test
    void withoutLeasesAWindowGrowsWhileItIsUsedAndShrinksWhileItIsNot() {
        rounds(5, 1);
        assertThat(pressure.window()).isEqualTo(32 * 384);
        for (int i = 0; i < 1_000; i++) {
            pressure.tick(0);
        }
        assertThat(pressure.window()).isEqualTo(384);
    }

    @Test
    void besideLeasesOnlyADistanceWidensTheWindow() {
        pressure.besideLeases(true);
        rounds(5, 1);
        assertThat(pressure.window()).isEqualTo(384);
        pressure.reroute();
        rounds(10, 40);
        assertThat(pressure.window()).isEqualTo(37 * 384 / 2);
    }

    @Test
    void lateAnswersHalveTheWindowDownToAFairShareAndVeryLateOnesToOne() {
        pressure.besideLeases(true);
        rounds(1, 1);
        rounds(1, 400);
        assertThat(pressure.window()).isEqualTo(192);
        rounds(5, 400);
        assertThat(pressure.window()).isEqualTo(16);
        rounds(8, 3_000);
        assertThat(pressure.window()).isOne();
        rounds(9, 1);
        assertThat(pressure.window()).isEqualTo(384);
    }

    @Test
    void aPathThatHasBecomeSlowerGetsItsWindowBack() {
        rounds(1, 1);
        rounds(30, 400);
        assertThat(pressure.window()).isGreaterThan(384);
    }

    @Test
    void nothingIsRefusedBeforeACommandHasWaitedTooLong() {
        rounds(1, 100);
        assertThat(pressure.sheds(20, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(1_000_000)).isFalse();
    }

    @Test
    void aQueueThatIsHopelessAtASteadySpeedIsShedASecondBeforeItsDeadline() {
        for (int tick = 0; tick < 400; tick++) {
            pressure.answered(10_000, 1);
            pressure.tick(500);
        }
        assertThat(pressure.sheds(99, DEADLINE_TICKS)).isFalse();
        pressure.tick(501);
        assertThat(pressure.sheds(100, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.sheds(99, DEADLINE_TICKS)).isTrue();
    }

    @Test
    void aCommandThatRunsOutOfTimeWithoutAnswersIsNoOverload() {
        assertThat(pressure.sheds(0, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(1_000_000)).isFalse();
    }

    @Test
    void anOverloadedSourceKeepsASecondOfWorkUntilItHasCaughtUp() {
        rounds(1, 100);
        for (int i = 0; i < 100; i++) {
            pressure.tick(1_000);
        }
        assertThat(pressure.sheds(5, DEADLINE_TICKS)).isTrue();
        assertThat(pressure.sheds(200, DEADLINE_TICKS)).isTrue();
        assertThat(pressure.sheds(300, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(384)).isFalse();
        assertThat(pressure.refuses(385)).isTrue();
        pressure.tick(0);
        assertThat(pressure.refuses(385)).isFalse();
    }
}
