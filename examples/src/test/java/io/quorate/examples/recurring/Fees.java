package io.quorate.examples.recurring;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Charges a fee each night. The charge throws if the balance is too low. */
final class Fees {
    record Deposit(int cents) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("update account set cents = cents + ?", cents);
            return null;
        }
    }

    record Charge(Instant night) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("insert into fee values(?)", night);
            db.update("update account set cents = cents - 10");
            return null;
        }
    }

    record Schedule() implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            Instant midnight = context.date().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
            context.at(midnight, new Schedule());
            context.at(midnight, new Charge(midnight)); // The work, which may throw.
            return null;
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration(Fees::createTables)
            .migration((db, context) -> context.after(Duration.ZERO, new Schedule()))
            .command(1, Schedule.class)
            .command(2, Charge.class)
            .command(3, Deposit.class);

    private Fees() {}

    private static void createTables(Sql db, Context context) {
        db.update("create table fee(night text not null)");
        db.update("create table account(cents integer not null check (cents >= 0))");
        db.update("insert into account values(0)");
    }
}
