package io.quorate.internal.state;

import io.quorate.api.Store;
import io.quorate.internal.format.Application;
import io.quorate.internal.format.CopyLostException;
import io.quorate.spi.Mark;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Commits a store with its position, and no other class does. So the state of the runtime and that of the application are
 * always at the same index. Runs on the applier's lane.
 *
 * <p>The caller ensures that the log is durable up to the applied index before a commit. Each method throws an
 * {@link ApplyFailure} if the store fails, and nothing is committed after that.
 */
public final class Committer {
    private final Applier applier;
    private final ReplicatedState state;
    private final Store<?> store;
    private final PositionWriter positions;
    private long cluster;

    /** The index of the last commit. */
    private long committed;

    /** True if the position of that commit is complete. Until then, the open transaction may contain the first migration. */
    private boolean isComplete;

    /** True if this process has loaded a snapshot. */
    private boolean hasLoaded;

    /** True if the store needs a commit even without new entries. */
    private boolean mustRepeat;

    /** A step that uses the store. */
    private interface Step {
        void run() throws IOException;
    }

    /** A way to prepare the position at a mark. */
    private interface Preparation {
        PositionWriter.Prepared at(Mark mark) throws IOException;
    }

    /**
     * Creates an object for an application whose store is open.
     *
     * @param pieceBytes the size of a piece of the position, and of the largest position without pieces
     */
    public Committer(Applier applier, Application<?> application, int pieceBytes) {
        this.applier = applier;
        this.state = applier.state();
        this.store = application.stored().orElseThrow().store();
        this.positions = new PositionWriter(state, application, store, pieceBytes);
        applier.aroundMigration(this::commitAroundMigration);
    }

    /** Notes the fingerprint of the cluster, before any other call. */
    public void begin(long fingerprint) {
        cluster = fingerprint;
    }

    /** Continues from the last commit. After an interrupted load, the store begins empty. */
    public void resume() {
        guarded(() -> {
            StorePosition last = StorePosition.of(store).orElseThrow();
            Optional<Mark> mark = last.mark();
            if (mark.isPresent()) {
                positions.resume(last, mark.get());
                committed = mark.get().index();
                isComplete = true;
            } else {
                store.clear();
            }
        });
    }

    /**
     * Drops the open transaction, and returns the applier to the last commit, or to an empty state.
     *
     * @return the index of that state; empty if the applier must load the snapshot again that it has not committed yet
     */
    public OptionalLong rollBack() {
        guarded(() -> {
            if (!store.rollback()) {
                throw new IOException("this store cannot roll back");
            }
        });
        if (isComplete) {
            resume();
        } else if (hasLoaded) {
            return OptionalLong.empty();
        } else {
            guarded(() -> {
                if (store.position().isPresent()) {
                    store.clear();
                }
            });
            state.empty();
        }
        return OptionalLong.of(committed);
    }

    /** A migration has a transaction of its own, so this commit cannot wait for more heap. */
    private void commitAroundMigration() {
        if (state.applied() > committed || !isComplete) {
            commit(mark -> positions.prepare(cluster, mark));
        }
        if (state.applied() > committed || !isComplete) {
            throw ApplyFailure.ofStore(state.applied(), new OutOfMemoryError("no room for the position"));
        }
    }

    /** Replaces the content by that of a snapshot. It stays marked as incomplete until the next commit. */
    public void load(Mark mark, InputStream in) {
        guarded(() -> positions.commitIncomplete(cluster));
        isComplete = false;
        hasLoaded = true;
        applier.load(mark, in);
    }

    /**
     * Commits all applied entries, unless that is done already.
     *
     * @return false if the heap had no room for the position. The transaction then stays open
     */
    public boolean commit() {
        state.checkIsWhole();
        if (state.applied() > committed || mustRepeat) {
            commit(mark -> positions.prepare(cluster, mark));
        }
        return state.applied() <= committed;
    }

    /** Commits like {@link #commit}, but leaves no commands of parts in the position, as a snapshot in memory would. */
    public boolean commitWhole() {
        if (positions.mayKeepCommands()) {
            commitWithoutChanges();
        }
        return commit();
    }

    /** Commits a position that the next start reads without repeating any changes. */
    public void commitWithoutChanges() {
        if (positions.hasChanges() || state.applied() > committed) {
            commit(mark -> positions.prepareWhole(cluster, mark));
        }
    }

    private void commit(Preparation preparation) {
        long index = state.applied();
        guarded(() -> {
            store.check(); // The database may have failed during a read, and dropped the transaction.
            PositionWriter.Prepared position;
            try {
                position = preparation.at(new Mark(index, state.round(index).round()));
            } catch (OutOfMemoryError | CopyLostException e) {
                return;
            }
            position.commit();
            committed = index;
            mustRepeat = false;
            isComplete = true;
        });
    }

    private void guarded(Step step) {
        state.checkIsWhole();
        try {
            step.run();
        } catch (ApplyFailure e) {
            throw e;
        } catch (Throwable e) {
            throw state.failed(ApplyFailure.ofStore(state.applied(), e));
        }
    }

    /** True if the state contains entries after an index. */
    public boolean isBeyond(long index) {
        return state.applied() > index;
    }

    /** True if a view of the last commit may serve a report that must see an index. */
    public boolean covers(long index) {
        return isComplete && !mustRepeat && committed >= index;
    }

    /** Lets the last commit cover no further report, and the next one take place even without new entries. */
    public void repeat() {
        mustRepeat = true;
    }

    /** Returns the index of the last commit. */
    public long committed() {
        return committed;
    }

    /** True if the sessions, timers and parts are too large for a copy in the heap. */
    public boolean isLarge() {
        return positions.isInPieces();
    }

    /** Returns the size of the sessions, timers and parts in the last commit, and of the events if the store has no pieces. Any thread may call this. */
    public long positionBytes() {
        return positions.bytes();
    }

    /** Returns a sum that grows with the size of the emitted events. Any thread may call this. */
    public long emittedBytes() {
        return positions.emittedBytes();
    }

    /** Returns the bytes that each commit writes whatever has changed, because the store has no pieces; otherwise 0. */
    public long fixedBytes() {
        return positions.fixedBytes();
    }
}
