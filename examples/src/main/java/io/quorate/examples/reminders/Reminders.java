package io.quorate.examples.reminders;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.time.Instant;
import java.util.Optional;

/** Keeps reminders until they are due, and then moves them to an outbox, from which a {@link Mailer} sends them. */
final class Reminders {
    /** A row of the outbox. It has the id of its reminder. */
    record Mail(long id, String text) {}

    /** Adds a reminder, and returns its id. */
    record Remind(Instant due, String text) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            db.update("insert into reminder values(?, ?, ?)", context.index(), due, text);
            setTimer(db, context);
            return context.index();
        }
    }

    /**
     * The command of the timer. It takes a limited number of rows, so that it does not delay the clients. No row can make it
     * throw, which would hold up all later reminders.
     */
    record MoveDueRows() implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            String dueRows = "select id, text from reminder where due <= ? order by due, id limit 1000";
            for (Mail mail : db.list(Mail.class, dueRows, context.date())) {
                db.update("delete from reminder where id = ?", mail.id());
                db.update("insert into outbox values(?, ?)", mail.id(), mail.text());
            }
            setTimer(db, context);
            return null;
        }
    }

    /** Answers with a mail that waits in the outbox. */
    record NextMail() implements Query<Sql, Optional<Mail>> {
        @Override
        public Optional<Mail> ask(Sql db) {
            return db.optional(Mail.class, "select id, text from outbox order by id limit 1");
        }
    }

    /** Removes a mail from the outbox. The result is false if it is not there. */
    record Sent(long id) implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            return db.update("delete from outbox where id = ?", id) == 1;
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> {
                db.update("create table reminder(id integer primary key, due text not null, text text not null)");
                db.update("create index by_due on reminder(due)");
                db.update("create table timer(number integer primary key)");
                db.update("create table outbox(id integer primary key, text text not null)");
            })
            .command(1, Remind.class)
            .command(2, MoveDueRows.class)
            .command(3, Sent.class)
            .query(10, NextMail.class)
            .value(20, Mail.class);

    private Reminders() {}

    private static void setTimer(Sql db, Context context) {
        db.optional(Long.class, "delete from timer returning number").ifPresent(context::cancel);
        db.optional(Instant.class, "select min(due) from reminder")
                .ifPresent(due -> db.update("insert into timer values(?)", context.at(due, new MoveDueRows())));
    }
}
