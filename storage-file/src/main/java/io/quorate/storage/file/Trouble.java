package io.quorate.storage.file;

import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.FileErrors;
import java.io.IOException;

/** Remembers the first failure of an operation on file names. From then on, the names on the disk are unknown. */
final class Trouble {
    private volatile Throwable first;

    /** An operation on files. */
    interface Task {
        void run() throws IOException;
    }

    /** Changes the name of a file and makes the change durable. */
    void change(Disk disk, Task change) throws IOException {
        try {
            change.run();
            disk.sync();
        } catch (IOException | RuntimeException | Error e) {
            note(e);
            throw e;
        }
    }

    private synchronized void note(Throwable failure) {
        first = first == null ? failure : first;
    }

    /** Throws an exception after a failure, so that no further write is acknowledged. */
    void check() throws IOException {
        Throwable failure = first;
        if (failure != null) {
            throw new IOException(
                    "files beside the log could not be renamed or removed: " + FileErrors.explain(failure), failure);
        }
    }
}
