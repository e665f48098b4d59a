package io.quorate.internal.format;

import io.quorate.api.Command;
import io.quorate.api.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The facts for the migration of version 1, which runs before the cluster has a date. Timers need none: a delay counts from
 * the beginning of {@link #time}, and {@link #at} takes its date from the caller.
 */
final class FirstMigrationContext implements Context {
    private static final String NO_DATE_YET =
            "the migration of version 1 calls context.date(), but runs before the cluster has a date. If a cluster"
                    + " has already run this migration, keep its effect: write Instant.EPOCH instead of the call, and correct the"
                    + " data in a later version. Otherwise move that work into a command, and schedule it with"
                    + " context.after(Duration.ZERO, command)";

    private final Context whole;
    private Optional<IllegalStateException> refusal = Optional.empty();

    private FirstMigrationContext(Context whole) {
        this.whole = whole;
    }

    /** Returns a migration that fails if the given one asks for the date, even if it catches the exception. */
    static <S> BiConsumer<S, Context> guard(BiConsumer<S, Context> migration) {
        return (state, whole) -> {
            FirstMigrationContext context = new FirstMigrationContext(whole);
            migration.accept(state, context);
            if (context.refusal.isPresent()) {
                throw context.refusal.get();
            }
        };
    }

    @Override
    public Instant date() {
        refusal = Optional.of(new IllegalStateException(NO_DATE_YET));
        throw refusal.get();
    }

    @Override
    public long index() {
        return whole.index();
    }

    @Override
    public long time() {
        return whole.time();
    }

    @Override
    public int version() {
        return whole.version();
    }

    @Override
    public long after(Duration delay, Command<?, ?> command) {
        return whole.after(delay, command);
    }

    @Override
    public long at(Instant date, Command<?, ?> command) {
        return whole.at(date, command);
    }

    @Override
    public void cancel(long timer) {
        whole.cancel(timer);
    }

    @Override
    public void emit(Object event) {
        whole.emit(event);
    }
}
