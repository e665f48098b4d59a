package io.quorate.internal.verdict;

import io.quorate.internal.apply.AppliedChunk;
import io.quorate.internal.component.Component;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.state.Thrown;
import io.quorate.spi.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** All that a replica knows of the agreement on entries that throw. Owned by the loop. */
public interface FailingAlone extends Component {
    /** For an application in which no entry can fail alone. */
    FailingAlone NONE = new FailingAlone() {};

    /** Call this after the work of the core, so that the log has all its entries, and before the applier is fed. */
    default void turn(EpochRun epoch, Status status) {}

    /** Returns the verdicts that count, on the entries from one index to another. Any thread may use the result. */
    default Map<Long, Verdict> verdicts(long first, long last) {
        return Map.of();
    }

    /** Notes the end of a task of the applier. */
    default void applied(long index, AppliedChunk chunk) {}

    /** Undoes an entry that has thrown on this replica, and lets the cluster judge it. */
    default void threw(Thrown thrown) {}

    /** Describes a long wait for a verdict, for the health. */
    default Optional<String> longWait() {
        return Optional.empty();
    }

    /** Describes what {@link #skip} would do, or throws its {@link IllegalStateException}. */
    default List<String> plan(long index) {
        throw Skips.notAwaited(index, Optional.empty());
    }

    /** Carries out {@code admin skip}. The result completes when this replica has passed the entry. */
    default void skip(long index, CompletableFuture<Long> result) {
        result.completeExceptionally(Skips.notAwaited(index, Optional.empty()));
    }

    /** Says goodbye before the replica closes. Returns the ticks that this message needs to leave. */
    default int leave() {
        return 0;
    }
}
