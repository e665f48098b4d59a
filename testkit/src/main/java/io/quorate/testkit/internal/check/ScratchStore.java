package io.quorate.testkit.internal.check;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.internal.format.StoredState;
import io.quorate.testkit.internal.platform.TemporaryDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The store of a {@link MachineCopy}, in a temporary directory. It gets its calls in the same order as in a replica. */
final class ScratchStore implements AutoCloseable {
    /** A store does not interpret its position. */
    private static final byte[] POSITION = {1};

    private final StoredState<?> stored;
    private final Path directory = TemporaryDirectory.create();

    ScratchStore(StoredState<?> stored) {
        this.stored = stored;
        try {
            stored.open(directory);
        } catch (IOException e) {
            TemporaryDirectory.remove(directory);
            throw new UncheckedIOException("the store cannot be opened in " + directory, e);
        }
    }

    /** Throws a failure that the last command has caught. */
    void check() {
        try {
            stored.store().check();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void commit() throws IOException {
        stored.store().commit(POSITION.clone());
    }

    /** Writes the content, as it appears in a snapshot, or as replicas compare it. */
    void export(OutputStream out, boolean isCompared) throws IOException {
        commit();
        try (Frozen view =
                isCompared ? stored.store().inspect() : stored.store().freeze()) {
            view.save(out);
        }
    }

    /** Commits and opens the store again, so that it loses what it keeps only in memory. */
    void reopen() throws IOException {
        commit();
        stored.close();
        stored.open(directory);
    }

    /** True for the object through which commands use the database. */
    boolean isState(Object value) {
        return value == stored.store().state();
    }

    @Override
    public void close() {
        try {
            stored.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            TemporaryDirectory.remove(directory);
        }
    }
}
