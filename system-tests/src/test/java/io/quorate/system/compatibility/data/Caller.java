package io.quorate.system.compatibility.data;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A node or a remote client, through which a test uses a cluster. */
interface Caller {
    /** Runs an operation of the program, and waits for its answer. */
    String ask(String operation, Object... args);

    default long number(String operation, Object... args) {
        return Long.parseLong(ask(operation, args));
    }

    /** Returns the ledger after a linearizable read. */
    default List<Line> lines() {
        return Line.parseAll(ask("lines"));
    }

    /** Returns the commands that were applied up to an index, with their results if the release keeps them. */
    default List<String> trace(long last) {
        return List.of(ask("trace", last).split("\t"));
    }

    default ConditionFactory await(String what) {
        return Awaitility.await(this + " " + what)
                .atMost(HostProcess.TIMEOUT)
                .pollDelay(Duration.ZERO)
                // With a backoff, because the polls of many clusters would slow down a busy machine further.
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(20L * count, 200)))
                .dontCatchUncaughtExceptions();
    }
}
