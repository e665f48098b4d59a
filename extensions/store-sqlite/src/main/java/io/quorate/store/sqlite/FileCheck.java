package io.quorate.store.sqlite;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** Refuses, before any change, the files of a stopped database that SQLite would accept although they lack a part. */
final class FileCheck {
    private static final int PAGE_BYTES = 4096;
    private static final int WAL_HEADER_BYTES = 32;
    private static final int FRAME_BYTES = 24 + PAGE_BYTES;

    private FileCheck() {}

    /**
     * Checks a database.
     *
     * @param checkpointed the last commit of which the file may have pages; 0 if that is unknown. See {@link FileWatch}
     */
    static void run(Path file, int checkpointed) throws IOException, SQLException {
        // A rollback journal belongs to an import, whose content is replaced anyway.
        if (Files.notExists(file) || Files.size(file) == 0 || length(FileWatch.sibling(file, "-journal")) > 0) {
            return;
        }
        // SQLite would fill the page with zeros. A full disk leaves such a page, too, but the WAL then has it.
        long size = Files.size(file);
        if (size % PAGE_BYTES != 0 && !hasPage(FileWatch.sibling(file, "-wal"), size / PAGE_BYTES + 1)) {
            throw damaged(file, "it ends within a page");
        }
        if (checkpointed != 0) {
            // A writing connection would copy the rest of the WAL into the file when it closes.
            try (Database reader = Database.reading(file)) {
                int found = FileWatch.lastCommit(reader);
                if (found != 0 && found - checkpointed < 0) {
                    throw damaged(file, "it is an older copy, or state.db-wal has lost commits of which it has a part");
                }
            }
        }
    }

    private static long length(Path file) throws IOException {
        return Files.exists(file) ? Files.size(file) : 0;
    }

    private static boolean hasPage(Path wal, long page) throws IOException {
        long length = length(wal);
        if (length == 0) {
            return false;
        }
        try (RandomAccessFile frames = new RandomAccessFile(wal.toFile(), "r")) {
            for (long at = WAL_HEADER_BYTES; at + FRAME_BYTES <= length; at += FRAME_BYTES) {
                frames.seek(at);
                if (Integer.toUnsignedLong(frames.readInt()) == page) {
                    return true;
                }
            }
            return false;
        }
    }

    private static IOException damaged(Path file, String finding) {
        return new IOException(file + " is damaged: " + finding + ". " + Database.ADVICE);
    }
}
