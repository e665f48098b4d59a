package io.quorate.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StandingQueueTest {
    private static final int DEADLINE = 500;
    private static final int PERIOD = Backlog.period(DEADLINE);
    private static final int LONG_WAIT = 450;

    private final StandingQueue queue = new StandingQueue(DEADLINE);

    @Test
    void theEndOfABurstCutsNothing() {
        assertThat(queue.cuts(0, LONG_WAIT, true)).isFalse();
        assertThat(queue.cuts(PERIOD - 1, LONG_WAIT, true)).isFalse();
        assertThat(queue.cuts(2 * DEADLINE, LONG_WAIT, true)).isFalse();
    }

    @Test
    void requestsThatKeepBeingLateShortenAllWaitsForAWhile() {
        queue.cuts(0, LONG_WAIT, true);
        queue.cuts(PERIOD, LONG_WAIT, true);
        assertThat(queue.cuts(2 * PERIOD, PERIOD + 1, false)).isTrue();
        assertThat(queue.cuts(2 * PERIOD, PERIOD, false)).isFalse();
        assertThat(queue.cuts(2 * DEADLINE, LONG_WAIT, false)).isFalse();
    }
}
