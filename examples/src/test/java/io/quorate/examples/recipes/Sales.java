package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Report;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.util.List;

/** Answers a report of two statements, which see the same state. */
final class Sales {
    record Sell(String product, long cents) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("insert into sale values(?, ?)", product, cents);
            return null;
        }
    }

    record Line(String product, long cents) {}

    record Summary(long totalCents, List<Line> best) {}

    record BestSellers(int count) implements Report<Sql, Summary> {
        BestSellers {
            if (count < 1 || count > 1000) {
                throw new IllegalArgumentException("a report has 1 to 1000 lines");
            }
        }

        @Override
        public Summary ask(Sql db) {
            long total = db.one(Long.class, "select coalesce(sum(cents), 0) from sale");
            String best = "select product, sum(cents) from sale group by product order by 2 desc, product limit ?";
            return new Summary(total, db.list(Line.class, best, count));
        }
    }

    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update("create table sale(product text, cents integer)"))
            .command(1, Sell.class)
            .query(10, BestSellers.class)
            .value(20, Summary.class)
            .value(21, Line.class);

    private Sales() {}
}
