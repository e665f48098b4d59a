package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.time.Duration;
import java.util.List;

/** Deletes a channel at once for its users, and its messages in steps. */
final class Channels {
    /** Returns the id of the new channel. No later channel gets the same id. */
    record Create() implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            db.update("insert into channel values(?)", context.index());
            return context.index();
        }
    }

    /** Returns false if the channel does not exist. */
    record Post(long channel, List<String> texts) implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            if (db.optional(Long.class, "select id from channel where id = ?", channel)
                    .isEmpty()) {
                return false;
            }
            texts.forEach(text -> db.update("insert into message(channel, text) values(?, ?)", channel, text));
            return true;
        }
    }

    record Count(long channel) implements Query<Sql, Long> {
        @Override
        public Long ask(Sql db) {
            return db.one(
                    Long.class,
                    "select count(*) from channel c join message on channel = c.id where c.id = ?",
                    channel);
        }
    }

    record Delete(long channel) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            if (db.update("delete from channel where id = ?", channel) == 1) {
                context.after(Duration.ZERO, new Purge(channel));
            }
            return null;
        }
    }

    record Purge(long channel) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            String batch = "select id from message where channel = ? order by id limit 1000";
            if (db.update("delete from message where id in (" + batch + ")", channel) > 0) {
                context.after(Duration.ofMillis(100), this);
            }
            return null;
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> {
                db.update("create table channel(id integer primary key)");
                db.update("create table message(id integer primary key, channel integer not null, text text)");
                db.update("create index by_channel on message(channel)");
            })
            .command(1, Create.class)
            .command(2, Post.class)
            .command(3, Delete.class)
            .command(4, Purge.class)
            .query(10, Count.class);

    private Channels() {}
}
