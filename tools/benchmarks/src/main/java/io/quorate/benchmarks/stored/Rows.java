package io.quorate.benchmarks.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.Report;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.coordination.Coordination;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The measured application: rows of random bytes, each of which begins with a counter. */
final class Rows {
    static final int BYTES = 1_000;
    static final int PER_MEGABYTE = 1_000_000 / BYTES;

    private Rows() {}

    static StateMachine<Table> machine(Store.Opener<Table> opener) {
        return StateMachine.stored(opener)
                .command(1, Fill.class)
                .command(2, Touch.class)
                .command(3, SlowTouch.class)
                .command(4, Scatter.class)
                .query(5, Scan.class)
                .command(6, Stall.class)
                .query(7, SlowGet.class)
                .with(100, Coordination.MACHINE);
    }

    private static void pause(long millis) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (System.nanoTime() - end < 0) { // A park may end early.
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    /** Generates one megabyte of rows, so that a large database needs only a small log. */
    record Fill(int megabyte) implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            table.create();
            SplittableRandom random = new SplittableRandom(megabyte);
            for (int i = 0; i < PER_MEGABYTE; i++) {
                byte[] row = new byte[BYTES];
                random.nextBytes(row);
                table.put((long) megabyte * PER_MEGABYTE + i, row);
            }
            return null;
        }
    }

    /** Reads a row, and writes it with the next value of its counter. The order of these commands does not matter. */
    record Touch(long key) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            return applyTo(table);
        }

        long applyTo(Table table) {
            ByteBuffer row = ByteBuffer.wrap(table.get(key).orElseThrow());
            long count = row.getLong(0) + 1;
            table.put(key, row.putLong(0, count).array());
            return count;
        }
    }

    /** A {@link Touch} that also waits for 2 ms, as for a disk. So the applier limits the rate, and not the shared processors. */
    record SlowTouch(long key) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            pause(2);
            return new Touch(key).applyTo(table);
        }
    }

    /** Keeps the applier waiting, and changes nothing. */
    record Stall(long millis) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            pause(millis);
            return millis;
        }
    }

    /** Reads the counter of a row, and waits like a {@link SlowTouch}. */
    record SlowGet(long key) implements Query<Table, Long> {
        @Override
        public Long ask(Table table) {
            pause(2);
            return ByteBuffer.wrap(table.get(key).orElseThrow()).getLong();
        }
    }

    /** Touches 25 random rows, so that the write-ahead log grows quickly. */
    record Scatter(long rows) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            return new SplittableRandom(context.index())
                    .longs(25, 0, rows)
                    .map(key -> new Touch(key).applyTo(table))
                    .sum();
        }
    }

    /** Reads the rows again and again for some time, and returns the number of bytes. */
    record Scan(long rows, long millis) implements Report<Table, Long> {
        @Override
        public Long ask(Table table) {
            long begin = System.nanoTime();
            long bytes = 0;
            for (long key = 0; System.nanoTime() - begin < TimeUnit.MILLISECONDS.toNanos(millis); key++) {
                bytes += table.get(key % rows).orElseThrow().length;
            }
            return bytes;
        }
    }
}
