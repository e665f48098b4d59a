package io.quorate.internal.replica;

import io.quorate.api.NodeId;
import io.quorate.internal.component.Component;
import io.quorate.internal.component.Routes;
import io.quorate.internal.wire.RuntimeMessage.Suspicion;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.Optional;

/**
 * Decides when a voter pings its silent leader, and when it suspects it. A dead machine closes no connection, so this is its only sign.
 * {@link QuickFailover} then looks for a quorum of witnesses. Owned by the loop.
 *
 * <p>The time is counted in ticks, so a pause of this process does not count. Any frame is an answer, even after an election. A slow
 * answer lengthens the timeout. An answer from a leader that this voter has helped to replace proves a false alarm, and suspends the rule.
 */
final class LeaderSilence implements Component {
    /** Longer than Raft's heartbeat interval, so that a healthy leader of Raft gets no pings. */
    private static final int PING_TICKS = Ticks.ofMillis(120);

    private static final int SHORTEST_TIMEOUT_TICKS = Ticks.ofMillis(250);

    /** A later answer proves no false alarm, because the election timeouts would have replaced that leader, too. */
    private static final int LATEST_ANSWER_TICKS = Ticks.ofMillis(1_500);

    /** The time over which a slow answer is forgotten, and for which a false alarm suspends the rule. */
    private static final int MEMORY_TICKS = Ticks.ofMillis(600_000);

    /** The actions of the voter. */
    interface Failover {
        /** Pings the leader. Returns its process; empty if this replica must not or cannot ask it. */
        Optional<Hello> ping(NodeId leader);

        /** Pings the leader again, and tells the other voters, so that they ping it, too. */
        void doubt(Hello leader);

        void suspect(Hello leader);

        /** Returns the number of elections that this replica has hurried. */
        long hurried();
    }

    /** A ping without an answer. The process may no longer lead. */
    private record Ping(Hello process, long at, long timeout, long hurriedBefore) {}

    private final Failover failover;
    private Optional<NodeId> leader = Optional.empty();
    private Optional<Ping> open = Optional.empty();
    private long now;
    private long silentSince;
    private long last;
    private long suspendedUntil;
    private double slowestTicks;

    /** True if the log has grown since the last ping, or another voter has had no answer. */
    private boolean hasReason;

    private boolean hasRequests;

    LeaderSilence(Failover failover) {
        this.failover = failover;
    }

    @Override
    public void register(Routes routes) {
        routes.frames.on(this::heard);
        routes.fromPeers.on(Suspicion.class, (from, told) -> doubted(told.leader()));
    }

    /**
     * Notes the state at the end of a turn. A request that arrives during a nap must not count for the ticks of that nap.
     *
     * @param watched the leader; empty if there is none, if this replica leads, if the user has chosen the timeouts, or if a false
     *     alarm could make the leader reload its state
     * @param lastIndex the end of the log
     */
    void follow(Optional<NodeId> watched, long lastIndex, boolean requestsWait) {
        if (!watched.equals(leader)) {
            leader = watched;
            silentSince = now;
        }
        hasReason |= lastIndex != last;
        last = lastIndex;
        hasRequests = requestsWait;
    }

    private void heard(Hello from) {
        if (open.isPresent() && open.get().process.isSameStart(from)) {
            slowestTicks = Math.max(slowestTicks, (double) (now - open.get().at));
            if (failover.hurried() > open.get().hurriedBefore) {
                suspendedUntil = now + MEMORY_TICKS;
            }
            open = Optional.empty();
        }
        if (leads(from.node())) {
            silentSince = now;
        }
    }

    private void doubted(NodeId node) {
        if (leads(node)) {
            hasReason = true;
            silentSince = Math.min(silentSince, now - PING_TICKS);
        }
    }

    private boolean leads(NodeId node) {
        return leader.isPresent() && leader.get().equals(node);
    }

    @Override
    public void tick() {
        // A young replica forgets sooner. Otherwise, the slow answers of a cold start would count for ten minutes.
        slowestTicks -= slowestTicks / Math.min(++now, MEMORY_TICKS);
        if (open.isPresent()) {
            await(open.get());
        } else if (!needsPing()) {
            silentSince = now; // A quiet leader owes nothing yet.
        } else if (now - silentSince >= PING_TICKS) {
            long timeout = Math.max(SHORTEST_TIMEOUT_TICKS, Math.round(2 * slowestTicks));
            open = leader.flatMap(failover::ping).map(process -> new Ping(process, now, timeout, failover.hurried()));
            hasReason = false;
            silentSince = now;
        }
    }

    /** An idle group sends no pings. */
    private boolean needsPing() {
        return leader.isPresent() && now >= suspendedUntil && (hasReason || hasRequests);
    }

    private void await(Ping ping) {
        long waited = now - ping.at;
        if (waited > LATEST_ANSWER_TICKS) {
            open = Optional.empty();
        } else if (leads(ping.process.node()) && waited == ping.timeout) {
            failover.suspect(ping.process);
        } else if (leads(ping.process.node()) && waited % PING_TICKS == 0) {
            failover.doubt(ping.process);
        }
    }

    /** Returns the number of ticks that the loop may sleep. A ping that left late would have less time for its answer. */
    int idleTicks() {
        if (open.isPresent()) {
            return 0;
        }
        return needsPing() ? (int) Math.max(0, silentSince + PING_TICKS - now - 1) : Integer.MAX_VALUE;
    }
}
