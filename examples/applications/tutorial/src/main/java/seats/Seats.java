package seats;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.util.Optional;

/** The commands and queries of a state in SQLite. */
public final class Seats {
    record Mail(int seat, String owner) {}

    // @start region=reserve
    record Reserve(int seat, String owner) implements Command<Sql, Boolean> {
        Reserve {
            if (seat < 1 || seat > 10_000 || !owner.matches("\\p{L}[\\p{L}\\p{M}\\p{P}0-9 ]{0,99}")) {
                throw new IllegalArgumentException("seats are 1 to 10000, and an owner is a name of up to 100 letters");
            }
        }

        @Override
        public Boolean apply(Sql db, Context context) {
            boolean closed = context.version() >= 2 && seat > 9_000;
            if (!closed) {
                db.update("insert or ignore into seat(id, owner) values(?, ?)", seat, owner);
            }
            return db.one(Boolean.class, "select count(*) from seat where id = ? and owner = ?", seat, owner);
        }
    }
    // @end region=reserve

    record Mailed(int seat) implements Command<Sql, Boolean> {
        @Override
        public Boolean apply(Sql db, Context context) {
            return db.update("update seat set mailed = true where id = ? and not mailed", seat) == 1;
        }
    }

    record Owner(int seat) implements Query<Sql, Optional<String>> {
        @Override
        public Optional<String> ask(Sql db) {
            return db.optional(String.class, "select owner from seat where id = ?", seat);
        }
    }

    record NextMail() implements Query<Sql, Optional<Mail>> {
        @Override
        public Optional<Mail> ask(Sql db) {
            return db.optional(Mail.class, "select id, owner from seat where not mailed order by id limit 1");
        }
    }

    private static void createTables(Sql db, Context context) {
        db.update("create table seat(id integer primary key, owner text not null, mailed integer default false)");
        db.update("create index unmailed on seat(id) where not mailed");
    }

    // @start region=machine
    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration(Seats::createTables)
            .command(1, Reserve.class)
            .command(2, Mailed.class)
            .query(3, Owner.class)
            .query(4, NextMail.class)
            .value(5, Mail.class)
            .version(2)
            .migration((db, context) -> db.update("alter table seat add column arrived text"))
            .command(6, Door.CheckIn.class);
    // @end region=machine
}
