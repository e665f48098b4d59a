package io.quorate.internal.state;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.internal.format.Application;
import io.quorate.spi.Mark;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * Writes the positions of a store, and no other class does. So the state of the runtime and that of the application are
 * always at the same index. Runs on the applier's lane.
 *
 * <p>The caller ensures that the log is durable up to the applied index before a commit. Each method throws an
 * {@link ApplyFailure} if the store fails, and nothing is committed after that.
 */
public final class Committer {
    private final Applier applier;
    private final Application<?> application;
    private final Store<?> store;
    private long cluster;

    /** The index of the last commit. */
    private long committed;

    /** The size of the last position. */
    private int positionBytes;

    /** A step that uses the store. */
    private interface Step {
        void run() throws IOException;
    }

    /** Creates an object for an application whose store is open. */
    public Committer(Applier applier, Application<?> application) {
        this.applier = applier;
        this.application = application;
        this.store = application.stored().orElseThrow().store();
    }

    /** Notes the fingerprint of the cluster, before any other call. */
    public void begin(long fingerprint) {
        cluster = fingerprint;
    }

    /** Continues from the last commit. Without one, or after an interrupted load, the store begins empty. */
    public void resume(Optional<StorePosition> last) {
        Optional<Mark> mark = last.flatMap(StorePosition::mark);
        if (mark.isPresent()) {
            applier.resume(mark.get(), last.get().body());
            committed = mark.get().index();
        } else if (last.isPresent()) {
            guarded(store::clear);
        }
    }

    /** Replaces the content by that of a snapshot. It stays marked as incomplete until the next commit. */
    public void load(Mark mark, InputStream in) {
        guarded(() -> store.commit(StorePosition.encode(cluster, new byte[0])));
        applier.load(mark, in);
    }

    /** Commits all applied entries, unless that is done already. */
    public void commit() {
        long index = applier.applied();
        guarded(() -> {
            if (index > committed) {
                ByteArrayOutputStream body = new ByteArrayOutputStream();
                applier.preface(new Mark(index, applier.round(index).round())).write(body);
                application.save(body);
                store.commit(StorePosition.encode(cluster, body.toByteArray()));
                committed = index;
                positionBytes = body.size();
            }
        });
    }

    /**
     * Commits, and returns a view of the application's part of a snapshot.
     *
     * @throws IOException if the store offers no view now
     */
    public Frozen freeze() throws IOException {
        commit();
        ByteArrayOutputStream parts = new ByteArrayOutputStream();
        application.save(parts);
        Frozen content = store.freeze();
        return new Frozen() {
            @Override
            public void save(OutputStream out) throws IOException {
                parts.writeTo(out);
                content.save(out);
            }

            @Override
            public void close() {
                content.close();
            }
        };
    }

    private void guarded(Step step) {
        applier.checkIsWhole();
        try {
            step.run();
        } catch (Throwable e) {
            throw applier.failed(ApplyFailure.ofStore(applier.applied(), e));
        }
    }

    /** Returns the index of the last commit. */
    public long committed() {
        return committed;
    }

    /** Returns the size of the position that this process has committed last. */
    public int positionBytes() {
        return positionBytes;
    }
}
