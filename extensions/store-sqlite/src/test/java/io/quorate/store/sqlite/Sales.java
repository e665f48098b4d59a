package io.quorate.store.sqlite;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Report;
import io.quorate.api.StateMachine;
import java.util.concurrent.TimeUnit;

/** The manual's example of a report. */
final class Sales {
    private Sales() {}

    record Sell(int year, long amount) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return db.update("insert into sale values(?, ?)", year, amount);
        }
    }

    // @start region=report
    record Turnover(int year) implements Report<Sql, Long> {
        @Override
        public Long ask(Sql db) {
            return db.one(Long.class, "select coalesce(sum(amount), 0) from sale where year = ?", year);
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update("create table sale(year integer, amount integer)"))
            .command(1, Sell.class)
            .query(2, Turnover.class);

    static long turnover(Client<Sql> shop, int year) {
        return shop.query(new Turnover(year))
                .orTimeout(10, TimeUnit.MINUTES)
                .join()
                .orThrow();
    }
    // @end region=report
}
