package io.quorate.system.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.Semaphore;

/**
 * Stops the first node that gets halfway through an export or an import, so that a test can kill it there. A trap is a
 * file in the directory of the cluster, which the caught node renames.
 */
enum Trap {
    EXPORT,
    IMPORT;

    private static final long HALFWAY = (long) Bank.ACCOUNTS * Bank.ROW_BYTES / 2;

    void set(Path directory) throws IOException {
        Files.createFile(directory.resolve(name()));
    }

    void remove(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(name()));
    }

    /** Returns true, once, if this node is caught. */
    boolean hasCaught(Path directory, String node) throws IOException {
        return Files.deleteIfExists(mark(directory, node));
    }

    /** Notes each byte of a node. Never returns if the node is caught. */
    void pass(Path directory, String node, long bytes) throws IOException {
        if (bytes == HALFWAY && spring(directory, node)) {
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    private boolean spring(Path directory, String node) throws IOException {
        try {
            Files.move(directory.resolve(name()), mark(directory, node), StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private Path mark(Path directory, String node) {
        return directory.resolve(name() + "." + node);
    }
}
