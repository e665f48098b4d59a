package io.quorate.internal.verdict;

import io.quorate.internal.state.Thrown;
import io.quorate.spi.logging.GuardedLogger;
import java.util.Optional;

/** The messages to operators about trials and skips. */
public final class VerdictMessages {
    /** The logger of the stack traces. Configurations of logging contain this name, so it must not change. */
    public static final String LOGGER = "io.quorate.internal.verdict.VerdictExchange";

    private static final GuardedLogger LOG = new GuardedLogger(LOGGER);

    private VerdictMessages() {}

    /** Logs the stack trace of an entry that has thrown. Its values may be private, so they appear only at the debug level. */
    static void log(VerdictContext replica, Thrown thrown) {
        LOG.warn(
                "{}: {} has thrown at index {}, and is undone",
                replica.me().node(),
                thrown.failure().subject(),
                thrown.index(),
                thrown.getCause());
        LOG.debug("{}: the entry at index {} is {}", replica.me().node(), thrown.index(), thrown.values());
    }

    /** Logs the undo of a trial that has worked, but whose verdict is different or has not come. */
    static void logUndo(VerdictContext replica, long first, long last) {
        LOG.info(
                "{} undoes the unconfirmed entries {} to {}, usually because the leader has changed. It answers no clients"
                        + " until it has reloaded its last snapshot or commit, and replayed the later commands",
                replica.me().node(),
                first,
                last);
    }

    /** Returns the refusal of {@code admin skip} for an entry at which this replica does not wait. */
    static IllegalStateException notAwaited(long index, Optional<Long> awaited) {
        return new IllegalStateException("this node does not wait for a verdict on index " + index
                + awaited.map(other -> ", but on index " + other + "; its status names the entry at which it waits")
                        .orElse(", nor on any other. If its status still shows a problem, follow the advice there"));
    }
}
