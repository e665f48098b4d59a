package io.quorate.benchmarks.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** The measured application: rows of random bytes, each of which begins with a counter. */
final class Rows {
    static final int BYTES = 1_000;
    static final int PER_MEGABYTE = 1_000_000 / BYTES;

    private Rows() {}

    static StateMachine<Table> machine(Store.Opener<Table> opener) {
        return StateMachine.stored(opener).command(1, Fill.class).command(2, Touch.class);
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
}
