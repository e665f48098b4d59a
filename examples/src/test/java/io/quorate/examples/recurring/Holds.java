package io.quorate.examples.recurring;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.time.Duration;
import java.time.Instant;

/** Releases each hold on money when it is due. The release of an empty hold throws. */
final class Holds {
    /** Adds a hold, or replaces it. */
    record Hold(long id, long cents, Instant due) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            cancelRelease(db, context, id);
            db.update("insert or replace into hold values(?, ?, ?, null)", id, cents, due);
            setTimer(db, context);
            return null;
        }
    }

    /** A row's timer stays after a failure, until it is cancelled. */
    private static void cancelRelease(Sql db, Context context, long id) {
        db.optional(Long.class, "select timer from hold where id = ? and timer is not null", id)
                .ifPresent(context::cancel);
    }

    private static void setTimer(Sql db, Context context) {
        db.optional(Long.class, "delete from timer returning number").ifPresent(context::cancel);
        db.optional(Instant.class, "select min(due) from hold")
                .ifPresent(due -> db.update("insert into timer values(?)", context.at(due, new FindDue())));
    }

    record FindDue() implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            Instant retry = context.date().plus(Duration.ofHours(1));
            String dueRows = "select id from hold where due <= ? order by due, id limit 1000";
            for (long id : db.list(Long.class, dueRows, context.date())) {
                cancelRelease(db, context, id);
                long timer = context.after(Duration.ZERO, new Release(id));
                db.update("update hold set due = ?, timer = ? where id = ?", retry, timer, id);
            }
            setTimer(db, context);
            return null;
        }
    }

    /** Does the work for one row. */
    record Release(long id) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("insert into released select id, cents from hold where id = ?", id);
            db.update("delete from hold where id = ?", id);
            return null;
        }
    }

    record AddCents(long id, long cents) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("update hold set cents = cents + ? where id = ?", cents, id);
            return null;
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> {
                db.update(
                        "create table hold(id integer primary key, cents integer not null, due text not null, timer integer)");
                db.update("create index by_due on hold(due)");
                db.update("create table timer(number integer primary key)");
                db.update("create table released(id integer not null, cents integer not null check (cents > 0))");
            })
            .command(1, Hold.class)
            .command(2, FindDue.class)
            .command(3, Release.class)
            .command(4, AddCents.class);

    private Holds() {}
}
