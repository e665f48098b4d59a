package io.quorate.system.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;

/** The example of the manual: two releases of a service that reserves seats. */
final class Seats {
    /** Throws if the seat is taken. */
    record Reserve(long seat, String owner) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("insert into seat(id, owner) values(?, ?)", seat, owner);
        }
    }

    record Refund(long seat, long cents) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("update seat set refund = ? where id = ?", cents, seat);
        }
    }

    // @start region=releases
    static final StateMachine<Sql> FIRST = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update("create table seat(id integer primary key, owner text)"))
            .command(1, Reserve.class);

    static final StateMachine<Sql> SECOND = FIRST.version(2)
            .migration((db, context) -> db.update("alter table seat add column refund integer"))
            .command(2, Refund.class);
    // @end region=releases

    private Seats() {}
}
