package io.quorate.testkit.contract;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.SnapshotStore.Draft;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Writes more data than the heap of its process holds. Then opens the storage again and reads the data. */
enum LargeData {
    LOG {
        @Override
        void write(LogStorage storage) throws IOException {
            for (int i = 0; i < MEBIBYTES; i++) {
                storage.write(mebibyte(i, Mark.NONE));
            }
        }

        @Override
        void read(LogStorage storage) throws IOException {
            for (long next = 1; next <= MEBIBYTES * ENTRIES; ) {
                next += storage.read(next, MEBIBYTES * ENTRIES, 1 << 20).count();
            }
        }
    },
    SNAPSHOT {
        @Override
        void write(LogStorage storage) throws IOException {
            storage.write(StorageCase.append(1, 1, "a"));
            Draft draft = storage.snapshots().begin(new Mark(1, 1));
            for (int i = 0; i < MEBIBYTES; i++) {
                draft.write(ByteBuffer.wrap(noise(i, 1 << 20)));
            }
            draft.publish();
        }

        @Override
        void read(LogStorage storage) throws IOException {
            Mark mark = storage.snapshots().list().get(0).snapshot().mark();
            for (long i = 0; i < MEBIBYTES; i++) {
                storage.snapshots().read(mark, i << 20, ByteBuffer.allocate(1 << 20));
            }
        }
    };

    /** The number of entries in one MiB. */
    static final long ENTRIES = 16;
    /** The size of the data, and of the heap. */
    private static final int MEBIBYTES = 64;

    abstract void write(LogStorage storage) throws IOException;

    abstract void read(LogStorage storage) throws IOException;

    /** Fails if the storage needs as much heap as the data. */
    void check(StorageCase test) throws Exception {
        StorageProcess.run(
                LargeData.class,
                test,
                test.root.resolve("n1"),
                0,
                "-Ddata=" + this,
                "-Xmx" + MEBIBYTES + "m",
                "-XX:+ExitOnOutOfMemoryError");
    }

    /** Returns a write that appends one MiB after so many others. */
    static LogWrite mebibyte(long others, Mark base) {
        long first = others * ENTRIES + 1;
        List<EntryBlock> blocks = new ArrayList<>();
        for (int i = 0; i < ENTRIES; i++) {
            blocks.add(StorageCase.command(1, noise(first + i, 64 << 10)));
        }
        return new LogWrite(0, base, first, blocks, Map.of());
    }

    /** Returns bytes that a database cannot compress. */
    static byte[] noise(long seed, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        new SplittableRandom(seed).longs(length / Long.BYTES).forEach(bytes::putLong);
        return bytes.array();
    }

    /**
     * Writes and reads.
     *
     * @param args the class of the test, and the directory
     */
    public static void main(String[] args) throws Exception {
        LargeData data = valueOf(System.getProperty("data"));
        try (LogStorage storage = StorageProcess.storage(args)) {
            storage.recover();
            System.out.println("writes a " + data + " of " + MEBIBYTES + " MiB");
            data.write(storage);
        }
        try (LogStorage storage = StorageProcess.storage(args)) {
            System.out.println("recovers and reads it");
            storage.recover();
            data.read(storage);
        }
        Runtime.getRuntime().halt(0);
    }
}
