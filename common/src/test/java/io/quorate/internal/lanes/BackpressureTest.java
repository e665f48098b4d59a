package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final int DEADLINE_TICKS = 500;

    private final Backpressure pressure = Backpressure.ofCommands();

    /** Answers a full window some times, each command after the same time and the same work. */
    private void rounds(int count, long millis, long workMicros) {
        for (int round = 0; round < count; round++) {
            int window = pressure.window();
            for (int i = 0; i < window; i++) {
                pressure.answered(1_000 * millis, workMicros, window);
            }
        }
    }

    /** Answers a command of 10 ms in each tick, after 250 ms, while others are kept. */
    private void busyTicks(int count) {
        for (int i = 0; i < count; i++) {
            pressure.answered(250_000, 10_000, 25);
            pressure.tick(1_000);
        }
    }

    private void silentTicks(int count, int kept) {
        for (int i = 0; i < count; i++) {
            pressure.tick(kept);
        }
    }

    @Test
    void withoutLeasesAWindowGrowsWhileItIsUsedAndShrinksWhileItIsNot() {
        pressure.tick(1_000_000);
        rounds(1, 1, 0);
        assertThat(pressure.window()).isEqualTo(17 * 384);
        silentTicks(1_000, 0);
        assertThat(pressure.window()).isEqualTo(384);
    }

    @Test
    void besideLeasesOnlyADistanceWidensTheWindow() {
        pressure.besideLeases(true);
        rounds(5, 1, 0);
        assertThat(pressure.window()).isEqualTo(384);
        pressure.reroute();
        rounds(10, 40, 0);
        assertThat(pressure.window()).isEqualTo(37 * 384 / 2);
    }

    @Test
    void theWindowHoldsAQuarterOfASecondOfWorkAndTheRoundTrip() {
        rounds(1, 50, 0);
        rounds(9, 300, 10_000);
        assertThat(pressure.window()).isEqualTo(30);
        rounds(9, 3_000, 3_000_000);
        assertThat(pressure.window()).isOne();
    }

    @Test
    void theSlowCommandsOfOthersDoNotNarrowTheWindow() {
        pressure.answered(1_000, 0, 1);
        rounds(3, 2_200, 100);
        assertThat(pressure.window()).isGreaterThan(768);
    }

    @Test
    void eachOfManyHeavySourcesGetsLess() {
        rounds(1, 0, 0);
        rounds(20, 2_500, 10_000);
        assertThat(pressure.window()).isEqualTo(10);
    }

    @Test
    void nothingIsRefusedBeforeACommandHasWaitedTooLong() {
        busyTicks(450);
        assertThat(pressure.sheds(50, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(1_000_000)).isFalse();
    }

    @Test
    void aCommandThatRunsOutOfTimeInAnOutageIsNoOverload() {
        silentTicks(490, 1_000);
        busyTicks(10);
        assertThat(pressure.sheds(0, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(1_000_000)).isFalse();
    }

    @Test
    void anOutageEndsAnOverload() {
        busyTicks(400);
        assertThat(pressure.sheds(30, DEADLINE_TICKS)).isTrue();
        silentTicks(150, 1_000);
        assertThat(pressure.sheds(30, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(1_000_000)).isFalse();
    }

    @Test
    void anOverloadedSourceKeepsASecondOfWorkUntilItHasCaughtUp() {
        busyTicks(400);
        assertThat(pressure.sheds(30, DEADLINE_TICKS)).isTrue();
        assertThat(pressure.sheds(200, DEADLINE_TICKS)).isTrue();
        assertThat(pressure.sheds(300, DEADLINE_TICKS)).isFalse();
        assertThat(pressure.refuses(100)).isFalse();
        assertThat(pressure.refuses(101)).isTrue();
        pressure.tick(0);
        assertThat(pressure.refuses(101)).isFalse();
    }
}
