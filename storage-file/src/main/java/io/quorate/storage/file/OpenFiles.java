package io.quorate.storage.file;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Asks Linux if a process has a file open. Unlike the mere existence of a process, this is never true for one that was
 * killed, for another program with its number, or for a copy of the file.
 */
final class OpenFiles {
    private OpenFiles() {}

    /** Returns false also if the system does not tell: for another user, in another container, or without /proc. */
    static boolean inAnotherProcess(long pid, Path file) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            // The number may also be that of a thread of this process.
            if (Files.exists(Path.of("/proc/self/task", Long.toString(pid)))) {
                return false;
            }
            for (Path descriptor : descriptors) {
                if (leadsTo(descriptor, file)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            return false;
        }
    }

    /** Compares the names first, because any other file may lie on a file system that hangs. */
    private static boolean leadsTo(Path descriptor, Path file) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(file.getFileName())
                    && Files.isSameFile(descriptor, file);
        } catch (IOException e) {
            return false; // The process has just closed it.
        }
    }
}
