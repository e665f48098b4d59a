package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.internal.data.ClusterTime;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.wire.RuntimeMessage.Clocks;
import io.quorate.spi.Ballot;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The node starts with 10 entries, and leads with 20. */
class TimerOrderLimitsTest {
    private static final LogTime LOG = new LogTime(new ClusterTime(0, 5_000), LeaderTime.NONE);

    private final FakeClocks clocks = new FakeClocks();
    private final ClusterClock clock = new ClusterClock(NodeId.of("n1"), clocks);
    private long leaseMillis = Long.MAX_VALUE;
    private final TimerOrder order = new TimerOrder(clock, 10, () -> leaseMillis);

    private static LeaderRound round(long number) {
        return new LeaderRound(0, new Ballot(number, 0, Optional.empty()));
    }

    private boolean holdsAfter(long millis) {
        clocks.pass(millis);
        clock.lead(round(2), 20);
        return order.holdsCommands();
    }

    private void followAnotherLeaderUpTo(long index) {
        clock.heard(NodeId.of("n2"), new Clocks(new LeaderTime(round(1), 100), 0));
        clock.applied(index, LOG);
    }

    @Test
    void aTimerIsDueFromItsOwnMillisecond() {
        followAnotherLeaderUpTo(20);
        order.firstDate(5_001);
        assertThat(holdsAfter(0)).isFalse();
        order.firstDate(5_000);
        assertThat(holdsAfter(0)).isTrue();
    }

    @Test
    void aNewLeaderWithoutTimersDoesNotWaitForItsLog() {
        followAnotherLeaderUpTo(15);
        assertThat(holdsAfter(0)).isFalse();
    }

    @Test
    void aNewLeaderThatHasSeenATimerWaitsASecondForItsLog() {
        followAnotherLeaderUpTo(15);
        order.firstDate(1);
        order.firstDate(TimerOrder.NO_DATE);
        assertThat(holdsAfter(0)).isTrue();
        assertThat(holdsAfter(999)).isTrue();
        assertThat(holdsAfter(1)).isFalse();
    }

    @Test
    void aRestartedLeaderAmongRunningNodesWaitsASecondForItsReplay() {
        followAnotherLeaderUpTo(9);
        assertThat(holdsAfter(0)).isTrue();
        assertThat(holdsAfter(1_000)).isFalse();
    }

    @Test
    void afterARestartOfAllNodesOnlyADegradedLeaderSkipsItsReplay() {
        clock.applied(15, LOG);
        assertThat(holdsAfter(0)).isTrue();
        assertThat(holdsAfter(60_000)).isTrue();
        order.degraded();
        assertThat(holdsAfter(0)).isFalse();
    }

    @Test
    void theWaitEndsForTheWholeWaveAtAThirdOfTheShortestLease() {
        followAnotherLeaderUpTo(20);
        order.firstDate(1);
        leaseMillis = 1_200;
        assertThat(holdsAfter(0)).isTrue();
        assertThat(holdsAfter(399)).isTrue();
        assertThat(holdsAfter(1)).isFalse();
        leaseMillis = Long.MAX_VALUE;
        assertThat(holdsAfter(1)).isFalse();
        assertThat(order.longWaves()).isOne();
    }
}
