package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.support.Randomness;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TickScheduleTest {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    /** Every turn takes up to 90 ms, as on an overloaded machine. */
    @Test
    void lateTicksDoNotAddUp() {
        Randomness random = new Randomness(1);
        long now = Long.MAX_VALUE - 100 * MILLI;
        long begin = now;
        TickSchedule schedule = new TickSchedule(now);
        long ticks = 0;
        while (now - begin < 5_000 * MILLI) {
            now += random.below(90 * MILLI);
            ticks += schedule.take(now);
        }
        assertThat(ticks).isEqualTo((now - begin) / (10 * MILLI));
    }

    @Test
    void aNapCountsTheTicksThatHavePassed() {
        TickSchedule schedule = new TickSchedule(0);
        schedule.beginNap(20);
        assertThat(schedule.untilNext(0)).isEqualTo(210 * MILLI);
        assertThat(schedule.endNap(10 * MILLI - 1)).isZero();
        schedule.beginNap(20);
        assertThat(schedule.endNap(155 * MILLI)).isEqualTo(15);
        assertThat(schedule.take(155 * MILLI)).isZero();
        assertThat(schedule.untilNext(155 * MILLI)).isEqualTo(5 * MILLI);
    }

    /** The inputs that have arrived meanwhile come before these ticks, and may prevent an election. */
    @Test
    void ticksAfterTheEndOfANapAreNoPartOfIt() {
        TickSchedule schedule = new TickSchedule(0);
        schedule.beginNap(20);
        assertThat(schedule.endNap(230 * MILLI)).isEqualTo(20);
        assertThat(schedule.take(230 * MILLI)).isEqualTo(3);
    }

    @Test
    void aStallInANapCountsAsOneTick() {
        TickSchedule schedule = new TickSchedule(0);
        schedule.beginNap(20);
        assertThat(schedule.endNap(310 * MILLI)).isZero();
        assertThat(schedule.take(310 * MILLI)).isEqualTo(1);
    }

    @Test
    void aStallCountsAsOneTick() {
        TickSchedule schedule = new TickSchedule(0);
        assertThat(schedule.untilNext(0)).isEqualTo(10 * MILLI);
        assertThat(schedule.take(10 * MILLI - 1)).isZero();
        assertThat(schedule.take(3_000 * MILLI)).isEqualTo(1);
        assertThat(schedule.untilNext(3_000 * MILLI)).isEqualTo(10 * MILLI);
    }
}
