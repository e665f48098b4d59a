package io.quorate.internal.request;

import io.quorate.api.NodeId;
import io.quorate.internal.data.LeaderRound;
import io.quorate.spi.Ballot;
import java.util.Optional;

/** A cluster clock that a test of another package can run. */
public final class LeaderClock {
    private final FakeClocks clocks = new FakeClocks();
    private final ClusterClock clock = new ClusterClock(NodeId.of("n1"), clocks);
    private final TimerOrder order = withoutTimers(clock);

    /** Returns the order for a new node without leases. */
    public static TimerOrder withoutTimers(ClusterClock clock) {
        return new TimerOrder(clock, 0, () -> Long.MAX_VALUE);
    }

    /** Returns the clock. */
    public ClusterClock clock() {
        return clock;
    }

    /** Returns the order of its timers and commands. */
    public TimerOrder order() {
        return order;
    }

    /** Lets the node lead in a round, for at most a second. */
    public void lead(long number, long millis) {
        LeaderRound round = new LeaderRound(0, new Ballot(number, 0, Optional.empty()));
        clock.lead(round, 0);
        clocks.pass(millis);
        clock.lead(round, 0);
    }

    /** Lets the node stop leading. */
    public void follow() {
        clock.rest();
    }
}
