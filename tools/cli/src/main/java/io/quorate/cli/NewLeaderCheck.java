package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.Answer.Outcome;
import io.quorate.internal.admin.NodeView;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Checks the leader after a transfer. The new leader may lose its place again at once, or the status may be outdated.
 */
record NewLeaderCheck(NodeId wanted, Duration timeout) {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Reads the status of a node. */
    interface Look {
        /** Returns the current status. Throws an exception if the node does not answer. */
        NodeView now() throws IOException;
    }

    /** Reads the status until it names the wanted leader or the time is over, but at least once. */
    Answer answer(Look look) {
        long begin = System.nanoTime();
        Optional<NodeId> leader = leader(look);
        while (!leader.equals(Optional.of(wanted)) && System.nanoTime() - begin < timeout.toNanos()) {
            LockSupport.parkNanos(PAUSE_NANOS);
            leader = leader(look);
        }
        return leader.equals(Optional.of(wanted))
                ? Answer.done(wanted + " leads now", Map.of("leader", wanted.text()))
                : Answer.failed(
                        Outcome.UNKNOWN,
                        wanted + " became the leader, but now "
                                + leader.map(one -> one + " leads").orElse("no leader is known")
                                + "; check in the status that " + wanted + " is healthy, then try again");
    }

    /** Treats an unreachable node as a node without a leader. The transfer itself has already succeeded. */
    private static Optional<NodeId> leader(Look look) {
        try {
            return look.now().status().leader();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
