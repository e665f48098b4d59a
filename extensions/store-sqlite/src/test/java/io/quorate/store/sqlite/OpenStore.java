package io.quorate.store.sqlite;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an empty store. */
abstract class OpenStore {
    static final byte[] POSITION = {1, 2, 3};

    @TempDir
    Path directory;

    SqliteStore store;
    Sql db;
    Sql reads;

    @BeforeEach
    void open() throws IOException {
        store = SqliteStore.open(directory);
        db = store.state();
        reads = store.readOnlyState();
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    void reopen() throws IOException {
        close();
        open();
    }

    static void run(Sql target, String... statements) {
        for (String sql : statements) {
            target.update(sql);
        }
    }

    static byte[] export(SqliteStore source) throws IOException {
        source.commit(POSITION);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Frozen view = source.freeze()) {
            view.save(out);
        }
        return out.toByteArray();
    }
}
