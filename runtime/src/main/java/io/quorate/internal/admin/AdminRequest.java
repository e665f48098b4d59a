package io.quorate.internal.admin;

import io.quorate.internal.change.ChangeRequest;
import io.quorate.internal.data.SystemEntry.FailedTimerOrder;
import io.quorate.spi.Mark;
import io.quorate.spi.Reception;

/** A request of an admin client. */
public sealed interface AdminRequest {
    /** Asks for the node's view of itself and of the other nodes. */
    record Status() implements AdminRequest {}

    /** Asks which releases the node and the other members run. */
    record Releases() implements AdminRequest {}

    /** Takes a snapshot of the node's state. */
    record Snapshot() implements AdminRequest {}

    /** The requests of a backup. The node keeps the snapshot until the client leaves. */
    sealed interface OfBackup extends AdminRequest {}

    /**
     * Takes a snapshot of the node's state, to copy it.
     *
     * @param local true if the state may lack acknowledged writes; then the node needs no quorum
     */
    record Backup(boolean local) implements OfBackup {}

    /**
     * Reads a part of the snapshot. The answer has {@link #MAX_BYTES}, or fewer at the end.
     *
     * @param mark the end of the snapshot
     * @param offset the position of the part in the snapshot
     */
    record Part(Mark mark, long offset) implements OfBackup {
        /** The size of a part. It fits into an answer. */
        public static final int MAX_BYTES = Reception.MAX_ANSWER_BYTES - 1024;
    }

    /**
     * Reads a part of the application's types, encoded by {@link TypesBlock}. The answer has {@link Part#MAX_BYTES}, or
     * fewer at the end. A node without types sends no bytes.
     *
     * @param offset the position of the part in the block
     */
    record Types(int offset) implements OfBackup {}

    /**
     * Releases the snapshot. The node itself makes this request when the client leaves.
     *
     * @param mark the end of the snapshot
     */
    record EndOfBackup(Mark mark) implements OfBackup {}

    /** Compares the states of all members at one index. */
    record Check() implements AdminRequest {}

    /**
     * Lets an entry fail that has no verdict yet. The answer is its index.
     *
     * @param index the entry at which the node waits
     * @param dryRun true if the answer is only a {@link io.quorate.internal.change.DryRun}
     */
    record Skip(long index, boolean dryRun) implements AdminRequest {}

    /** Retries or drops one failed timer, or all of them for the number 0. The answer is their number. */
    record OfFailedTimers(boolean drops, long number) implements AdminRequest {
        FailedTimerOrder order() {
            return new FailedTimerOrder(drops, number);
        }
    }

    /**
     * Makes a change, or only asks for its steps.
     *
     * @param request the change
     * @param dryRun true if the client only asks for the steps
     */
    record Change(ChangeRequest request, boolean dryRun) implements AdminRequest {}
}
