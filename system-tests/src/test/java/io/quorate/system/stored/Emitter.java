package io.quorate.system.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongFunction;

/** One application in each kind of state. It emits ticks beyond their retention, and its part emits a few entries. */
enum Emitter {
    MEMORY(StateMachine.of(Counter::new).command(1, InMemory.class), InMemory::new),
    CUSTOM_FORMAT(
            StateMachine.of(Counter::new).snapshots(new CounterFormat()).command(1, InMemory.class), InMemory::new),
    SQLITE(
            StateMachine.stored(SqliteStore::open)
                    .convertingFrom(StateMachine.of(Counter::new), (counter, db) -> {})
                    .command(1, InSqlite.class),
            InSqlite::new),
    ROCKSDB(StateMachine.stored(RocksStore::open).command(1, InRocks.class), InRocks::new);

    static final int RETAINED_BYTES = 200_000;
    static final int TICK_BYTES = 2_000;

    /** Makes the ticks of this thread's next command differ, as a mistake in an application would. */
    static final ThreadLocal<Boolean> DEVIATES = ThreadLocal.withInitial(() -> false);

    final StateMachine<?> machine;
    final LongFunction<Command<?, Long>> tick;

    <S> Emitter(StateMachine<S> application, LongFunction<Command<?, Long>> tick) {
        this.machine = application
                .value(20, Tick.class)
                .event(Tick.class, RETAINED_BYTES)
                .with(100, Journal.MACHINE)
                .failingAlone();
        this.tick = tick;
    }

    record Tick(long number, String padding) {}

    record Entry(long number) {}

    static final class Counter {
        long count;
    }

    static final class Journal {
        static final StateMachine<Journal> MACHINE = StateMachine.of(Journal::new)
                .command(1, Enter.class)
                .value(20, Entry.class)
                .event(Entry.class, RETAINED_BYTES);

        long count;
    }

    record Enter() implements Command<Journal, Long> {
        @Override
        public Long apply(Journal journal, Context context) {
            context.emit(new Entry(++journal.count));
            return journal.count;
        }
    }

    /** Fails after it has emitted if the number is negative. */
    private static long emit(long number, Context context) {
        context.emit(new Tick(number, (DEVIATES.get() ? "y" : "x").repeat(TICK_BYTES)));
        DEVIATES.remove();
        if (number < 0) {
            throw new IllegalStateException("thrown by the test");
        }
        return number;
    }

    record InMemory(long number) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            counter.count++;
            return emit(number, context);
        }
    }

    record InSqlite(long number) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return emit(number, context);
        }
    }

    record InRocks(long number) implements Command<KeyValues, Long> {
        @Override
        public Long apply(KeyValues db, Context context) {
            return emit(number, context);
        }
    }

    private static final class CounterFormat implements SnapshotFormat<Counter> {
        @Override
        public void save(Counter counter, OutputStream out) throws IOException {
            new DataOutputStream(out).writeLong(counter.count);
        }

        @Override
        public Counter load(InputStream in) throws IOException {
            Counter counter = new Counter();
            counter.count = new DataInputStream(in).readLong();
            return counter;
        }
    }
}
