package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EntryKind;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.Recovery;
import io.quorate.testkit.internal.platform.Child;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to a storage until its process is killed. Write number n replaces the last entry, adds others, and sets two
 * cells to n. So the content shows if a write is complete.
 */
final class KilledWriter implements AutoCloseable {
    private static final int CELL_BYTES = 1_000;

    /** The entries by which each write extends the log. */
    enum Shape {
        /** The process is often killed between two syncs. */
        SMALL(1, Long.BYTES),
        /** The process is often killed between two entries. */
        MANY(2_000, Long.BYTES),
        /** More than a database usually buffers. */
        LARGE(6_000, 4 << 10);

        private final int growth;
        private final int entryBytes;

        Shape(int growth, int entryBytes) {
            this.growth = growth;
            this.entryBytes = entryBytes;
        }
    }

    private final Child process;
    private final BufferedReader lines;
    private final StringBuilder others = new StringBuilder();
    private long last;
    private boolean ended;

    /** Starts the process. It writes so many times, and then waits. */
    KilledWriter(StorageCase test, Shape shape, int writes) throws IOException {
        this(KilledWriter.class, test, shape, writes);
    }

    /** Starts another program that calls {@link #acknowledge}. */
    KilledWriter(Class<?> program, StorageCase test, Shape shape, int writes) throws IOException {
        process = StorageProcess.command(program, test, test.root.resolve(shape.name()), writes, "-Dshape=" + shape)
                .converse();
        lines = process.answers();
    }

    /** Waits until the process has acknowledged more writes, or until it ends. Returns the number of the last one. */
    long await(int writes) throws IOException {
        int count = 0;
        for (String line = ""; line != null && count < writes; ) {
            line = lines.readLine();
            if (line != null && line.startsWith("written ")) {
                last = Long.parseLong(line.substring(8));
                count++;
            } else if (line == null) {
                ended = true;
            } else {
                others.append(line).append('\n');
            }
        }
        assertThat(last)
                .as("the process of the test writes:%n%s", StorageProcess.excerpt(others))
                .isPositive();
        return last;
    }

    /** Fails if the process has ended by itself. */
    void assertAlive() throws IOException {
        if (ended || !process.isAlive()) {
            await(Integer.MAX_VALUE);
            throw new AssertionError("the storage has failed in another process:\n" + StorageProcess.excerpt(others));
        }
    }

    /** Lets writes beyond an offset of a file fail, as on a full disk. Returns false if this system cannot do that. */
    boolean fillDisk(long offset) throws InterruptedException {
        try (Child limit = Child.command("prlimit", "--pid", Long.toString(process.pid()), "--fsize=" + offset)
                .converse()) {
            return limit.exitCode() == 0;
        } catch (IOException e) {
            return false; // There is no such program.
        }
    }

    /** Lets the waiting process write once more. */
    void writeAgain() throws IOException {
        process.tell("1");
    }

    /** Lets the waiting process write once more. Returns when its files have grown by so many bytes, or when the write ends. */
    void writePartly(File directory, long bytes) throws IOException {
        long enough = ResourceStorageContract.size(directory) + bytes;
        writeAgain();
        while (ResourceStorageContract.size(directory) < enough
                && process.isAlive()
                && !lines.ready()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Kills the process. */
    @Override
    public void close() throws IOException {
        process.kill();
        lines.close();
    }

    /**
     * Writes until the process ends.
     *
     * @param args the class of the test, the directory, and the number of writes
     */
    public static void main(String[] args) throws Exception {
        write(StorageProcess.storage(args), Integer.parseInt(args[2]), () -> {});
    }

    /** Tells the test that a step has returned. */
    static void acknowledge(long number) {
        System.out.println("written " + number);
    }

    /** Recovers the storage, writes so many times, and then once for each byte of the input. Ends the process. */
    static void write(LogStorage storage, int writes, Runnable afterFirstWrite) {
        try {
            Shape shape = Shape.valueOf(System.getProperty("shape"));
            long first = check(storage, shape) + 1;
            for (long number = first; number < first + writes || System.in.read() >= 0; number++) {
                write(storage, shape, number);
                acknowledge(number);
                if (number == first) {
                    afterFirstWrite.run();
                }
            }
            Runtime.getRuntime().halt(0);
        } catch (IOException e) {
            System.out.println(e);
            Runtime.getRuntime().halt(1);
        }
    }

    private static void write(LogStorage storage, Shape shape, long number) throws IOException {
        byte[] content = content(number);
        EntryBlock.Builder entries = new EntryBlock.Builder();
        for (int i = 0; i <= shape.growth; i++) {
            entries.add(
                    EntryKind.COMMAND,
                    Optional.empty(),
                    ByteBuffer.wrap(LargeData.noise(i, shape.entryBytes))
                            .putLong(number)
                            .array());
        }
        long from = shape.growth * (number - 1) + 1;
        storage.write(new LogWrite(
                number == 1 ? 0 : from,
                Mark.NONE,
                from,
                List.of(entries.build()),
                Map.of(Cell.PROTOCOL, content, Cell.EPOCH, content)));
    }

    private static byte[] content(long number) {
        return ByteBuffer.allocate(CELL_BYTES).putLong(number).array();
    }

    /** Recovers a storage. Returns the number of the last write, or 0. Fails if a part of it is missing. */
    static long check(LogStorage storage, Shape shape) throws IOException {
        Recovery found = storage.recover();
        long last = number(found, Cell.PROTOCOL);
        assertThat(number(found, Cell.EPOCH))
                .as("each write sets two cells to its number, atomically: EPOCH, compared with PROTOCOL")
                .isEqualTo(last);
        assertThat(found.log().last())
                .as("a write is atomic, and the cells are of write %d: the index of the last entry", last)
                .isEqualTo(last == 0 ? 0 : shape.growth * last + 1);
        for (long index = Math.max(1, shape.growth * (last - 1));
                index <= found.log().last(); ) {
            EntryBlock block = storage.read(index, found.log().last(), 1 << 20);
            for (int i = 0; i < block.count(); i++, index++) {
                assertThat(block.payload(i).getLong())
                        .as("a write is atomic, and the cells are of write %d: the write of entry %d", last, index)
                        .isEqualTo(Math.min(last, (index - 1) / shape.growth + 1));
            }
        }
        return last;
    }

    private static long number(Recovery found, Cell cell) {
        return found.cell(cell)
                .map(content -> ByteBuffer.wrap(content).getLong())
                .orElse(0L);
    }
}
