package io.quorate.benchmarks.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/** The manual's recipes in one {@link Table}. Each has its own range of keys, and a constant number of live rows. */
final class Recipes {
    /** A row lives for about this many steps. */
    private static final long LIFE = 3_000;

    private static final long RANGE = 1L << 56;
    private static final long JOBS = RANGE;
    private static final long WAITING = 2 * RANGE;
    private static final long CLAIMED = 3 * RANGE;
    private static final long EXPIRIES = 4 * RANGE;
    private static final long ROWS = 5 * RANGE;

    private Recipes() {}

    static StateMachine<Table> machine(Optional<Database> database) {
        return database.map(kind -> StateMachine.<Table>stored(directory -> new TableStore(kind, directory)))
                .orElseGet(() -> StateMachine.of(Table.InMemory::new))
                .migration((table, context) -> {
                    table.create();
                    context.after(Duration.ZERO, new Expire());
                })
                .command(1, Job.class)
                .command(2, Mail.class)
                .command(3, Release.class)
                .command(4, Insert.class)
                .command(5, Expire.class)
                .value(6, Finished.class)
                .event(Finished.class, 1 << 20)
                .with(100, Coordination.MACHINE);
    }

    /** Returns the command of a step. The recipes take turns. */
    static Command<Table, Void> step(long number) {
        return number % 3 == 0 ? new Job(number) : number % 3 == 1 ? new Mail(number) : new Insert();
    }

    private static byte[] row(long number) {
        return ByteBuffer.allocate(64).putLong(number).array();
    }

    /** Removes the first row from a key on, if it is below a limit, and returns its number. */
    private static Optional<Long> take(Table table, long from, long limit) {
        return table.ceiling(from).filter(key -> key < limit).map(key -> {
            long number = ByteBuffer.wrap(table.get(key).orElseThrow()).getLong();
            table.delete(key);
            return number;
        });
    }

    record Finished(long job, long index, long time) {}

    /** A queue: adds a job, finishes the oldest one, and emits an event. */
    record Job(long step) implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            table.put(JOBS + step, row(step));
            take(table, JOBS, JOBS + step - LIFE)
                    .ifPresent(job -> context.emit(new Finished(job, context.index(), context.time())));
            return null;
        }
    }

    /** An outbox: adds an email, claims the oldest one with a timer, and confirms the oldest claim. */
    record Mail(long step) implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            table.put(WAITING + step, row(step));
            take(table, WAITING, WAITING + step - LIFE / 2)
                    .ifPresent(
                            id -> table.put(CLAIMED + id, row(context.after(Duration.ofSeconds(30), new Release(id)))));
            take(table, CLAIMED, CLAIMED + step - LIFE).ifPresent(context::cancel);
            return null;
        }
    }

    /** Gives up a claim that was not confirmed in time. */
    record Release(long id) implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            table.delete(CLAIMED + id);
            return null;
        }
    }

    /** Adds a row with a random key. It expires by the log index, so that the live size does not depend on the speed. */
    record Insert() implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            long key = ROWS + new SplittableRandom(context.index()).nextLong(RANGE);
            table.put(key, row(0));
            table.put(EXPIRIES + context.index() + LIFE, row(key));
            return null;
        }
    }

    /** A recurring job, which removes the expired rows. */
    record Expire() implements Command<Table, Void> {
        @Override
        public Void apply(Table table, Context context) {
            long limit = EXPIRIES + context.index();
            for (var key = take(table, EXPIRIES, limit); key.isPresent(); key = take(table, EXPIRIES, limit)) {
                table.delete(key.get());
            }
            context.at(context.date().plusMillis(100), this);
            return null;
        }
    }
}
