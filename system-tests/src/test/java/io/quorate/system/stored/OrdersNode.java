package io.quorate.system.stored;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** The process of one replica that stores orders in SQLite. It closes the replica when its input ends. */
final class OrdersNode {
    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .failingAlone()
            .migration((db, context) -> db.update("create table orders(id integer primary key, times integer)"))
            .command(1, Order.class);

    /** Stands for the code of the release that this process runs. */
    private static volatile boolean isCorrected;

    private OrdersNode() {}

    /** Writes a row. A tenth of the orders then throws: half of them in every release, the others until the correction. */
    record Order(long id) implements Command<Sql, Void> {
        @Override
        public Void apply(Sql db, Context context) {
            db.update("insert into orders values(?, 1) on conflict(id) do update set times = times + 1", id);
            if (isInvalid() || (meetsTheBug() && !isCorrected)) {
                throw new IllegalArgumentException("cannot handle order " + id);
            }
            return null;
        }

        boolean mayFail() {
            return isInvalid() || meetsTheBug();
        }

        boolean isInvalid() {
            return id % 20 == 0;
        }

        boolean meetsTheBug() {
            return id % 20 == 10;
        }
    }

    /** Takes the configuration file, and {@code true} for the corrected release. */
    public static void main(String[] args) throws IOException {
        isCorrected = Boolean.parseBoolean(args[1]);
        Replica<Sql> replica = Quorate.start(Path.of(args[0]), MACHINE);
        System.in.transferTo(OutputStream.nullOutputStream());
        replica.close();
    }
}
