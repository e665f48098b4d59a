package io.quorate.store.rocksdb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** Loads the native library. RocksDB itself would leave a copy of 17 MB in the temporary directory after each kill. */
final class NativeLibrary {
    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private static boolean loaded;

    private NativeLibrary() {}

    static synchronized void load() throws IOException {
        try {
            if (!loaded && System.getenv(DIRECTORY_VARIABLE) == null) {
                loadTemporaryCopy();
            }
            RocksDB.loadLibrary();
            loaded = true;
        } catch (UnsatisfiedLinkError | RuntimeException e) {
            throw new IOException(
                    "the native library of RocksDB cannot be loaded: " + e.getMessage() + ". If programs may not run from"
                            + " the temporary directory, name another one in the environment variable "
                            + DIRECTORY_VARIABLE,
                    e);
        }
    }

    private static void loadTemporaryCopy() throws IOException {
        File directory = Files.createTempDirectory("quorate-rocksdb").toFile();
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.getPath());
        } finally {
            // A loaded library needs no file. Only Windows refuses to delete it.
            for (File copy : Objects.requireNonNullElse(directory.listFiles(), new File[0])) {
                copy.delete();
            }
            directory.delete();
        }
    }
}
