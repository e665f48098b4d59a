package io.quorate.internal.health;

import io.quorate.api.NodeId;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;

/**
 * Notices that voters hear each other but elect no lasting leader, and names the setting that long links need. The runtime
 * does not know the round-trip time, so the advice is conditional. Owned by the loop.
 */
final class ElectionWatch {
    private static final GuardedLogger LOG = new GuardedLogger(ElectionWatch.class);

    /** Longer than an election with the default settings, even if it needs several attempts. */
    private static final long TIMEOUT_TICKS = Ticks.ofMillis(10_000);

    private final NodeId self;
    /** Rises in each tick without a leader, and falls in all others. So leaders that come and go count, too. */
    private long leaderless;

    private String advice = "";

    ElectionWatch(NodeId self) {
        this.self = self;
    }

    /**
     * Advances time by one tick.
     *
     * @param isLeaderless true if this replica hears a quorum, but none of these voters has a leader
     */
    void tick(boolean isLeaderless, String protocol) {
        leaderless = isLeaderless ? Math.min(leaderless + 1, TIMEOUT_TICKS) : Math.max(leaderless - 1, 0);
        if (leaderless == 0) {
            advice = "";
        } else if (leaderless == TIMEOUT_TICKS && advice.isEmpty()) {
            advice = "; the voters hear each other, but have had no lasting leader for "
                    + TIMEOUT_TICKS * Ticks.MILLIS / 1000 + " s. If their links are long, set " + setting(protocol)
                    + " on all nodes to at least three round trips"
                    + (protocol.equals("omnipaxos") ? ". Another election has its timeout in its own section" : "");
            LOG.warn("{} cannot serve clients{}", self, advice);
        }
    }

    private static String setting(String protocol) {
        return switch (protocol) {
            case "raft" -> "protocol-raft.election-timeout";
            case "omnipaxos" -> "leader-election-ble.heartbeat-timeout";
            default -> "the election timeout of " + protocol;
        };
    }

    /** Returns the end of a sentence about the missing leader; empty while the election may just take its time. */
    String advice() {
        return advice;
    }
}
