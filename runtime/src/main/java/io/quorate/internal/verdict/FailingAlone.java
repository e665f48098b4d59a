package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.apply.AppliedChunk;
import io.quorate.internal.apply.ApplyPipeline;
import io.quorate.internal.apply.Feeder;
import io.quorate.internal.component.Component;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.state.Thrown;
import io.quorate.spi.Status;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** All that a replica knows of the agreement on entries that throw. Owned by the loop. */
public interface FailingAlone extends Component {
    /** For an application in which no entry can fail alone. */
    FailingAlone NONE = new FailingAlone() {};

    /** Lets a leader append what must precede the commands of a turn. */
    default void beforeCommands(EpochRun epoch, Status status) {}

    /** Call this after the work of the core, so that the log has all its entries, and before the applier is fed. */
    default void turn(EpochRun epoch, Status status) {}

    /** True if this replica leads, and is about to append a verdict. */
    default boolean awaitsOwnVerdict() {
        return false;
    }

    /** True if the leader may have a trial open, and would have to reload a state in memory to undo it. */
    default boolean risksSlowUndo() {
        return false;
    }

    /** True if this replica has waited for a verdict or for the marker for long. */
    default boolean lacksVerdict() {
        return false;
    }

    /** False while the leader must not remove some members yet. It asks again in each tick. */
    default boolean mayRemove(Set<NodeId> nodes) {
        return true;
    }

    /** Passes a chunk from the feeder to the pipeline, as a trial if it needs one. */
    default void apply(Feeder.Chunk chunk, ApplyPipeline pipeline) {
        pipeline.apply(chunk);
    }

    /** Returns what the log says about the entries from one index to another. */
    default Rulings rulings(long first, long last) {
        return Rulings.NONE;
    }

    /** Notes the end of a task of the applier. */
    default void applied(long index, AppliedChunk chunk) {}

    /** Undoes a trial in which an entry has thrown. */
    default void threw(Thrown thrown) {}

    /** Returns notes with the last commands of timers that have thrown here, including their values. */
    default List<String> failedTimers() {
        return List.of();
    }

    /**
     * Ranks the successors of a leader, the lowest first. If the oldest process leads, a rolling upgrade reaches the leader
     * last, and so no command works there that still throws on its followers.
     */
    default long runningSince(Member voter) {
        return 0;
    }

    /** Returns why this replica applies nothing, for the health. {@code busy} describes a state machine that does not return. */
    default Optional<String> explain(Optional<String> busy) {
        return busy;
    }

    /** Describes a long wait for a verdict, for the status. */
    default Optional<String> statusNote() {
        return Optional.empty();
    }

    /** Describes what {@link #skip} would do, or throws its {@link IllegalStateException}. */
    default List<String> plan(long index) {
        throw VerdictMessages.notAwaited(index, Optional.empty());
    }

    /** Carries out {@code admin skip}. The result completes when the entry has failed. */
    default void skip(long index, CompletableFuture<Long> result) {
        result.completeExceptionally(VerdictMessages.notAwaited(index, Optional.empty()));
    }
}
