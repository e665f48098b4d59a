package io.quorate.testkit.contract;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** What a cleaner, an incomplete copy or a failing disk does to a file. */
enum FileDamage {
    REMOVED,
    EMPTIED,
    CUT_IN_HALF,
    CUT_AT_A_BLOCK,
    ONE_BYTE_SHORTER,
    FIRST_BLOCK_OVERWRITTEN,
    MIDDLE_BLOCK_OVERWRITTEN,
    LAST_BLOCK_OVERWRITTEN,
    FIRST_BLOCK_ZEROED,
    MIDDLE_BLOCK_ZEROED;

    private static final int BLOCK = 4096;

    void apply(Path file) throws IOException {
        long size = Files.size(file);
        long middle = size / 2 / BLOCK * BLOCK;
        switch (this) {
            case REMOVED -> Files.delete(file);
            case EMPTIED -> cut(file, 0);
            case CUT_IN_HALF -> cut(file, size / 2);
            case CUT_AT_A_BLOCK -> cut(file, size * 3 / 4 / BLOCK * BLOCK);
            case ONE_BYTE_SHORTER -> cut(file, Math.max(0, size - 1));
            case FIRST_BLOCK_OVERWRITTEN, FIRST_BLOCK_ZEROED -> overwrite(file, 0);
            case MIDDLE_BLOCK_OVERWRITTEN, MIDDLE_BLOCK_ZEROED -> overwrite(file, middle);
            case LAST_BLOCK_OVERWRITTEN -> overwrite(file, (size - 1) / BLOCK * BLOCK);
        }
    }

    /** Returns true if the file keeps its length, and gets other bytes. */
    boolean overwrites() {
        return compareTo(FIRST_BLOCK_OVERWRITTEN) >= 0;
    }

    private static void cut(Path file, long length) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(length);
        }
    }

    private void overwrite(Path file, long from) throws IOException {
        byte[] block = this == FIRST_BLOCK_ZEROED || this == MIDDLE_BLOCK_ZEROED
                ? new byte[BLOCK]
                : StoreHistory.bytes(1, BLOCK);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(from);
            open.write(block, 0, (int) Math.min(BLOCK, open.length() - from));
        }
    }
}
