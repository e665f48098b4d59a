package io.quorate.system.stored;

import io.quorate.MonitoringServer;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The process of one replica that stores orders in SQLite. It closes the replica when its input ends. */
final class OrdersNode {
    static final StateMachine<Sql> MACHINE = StateMachine.stored(SqliteStore::open)
            .migration((db, context) -> db.update("create table orders(id integer primary key, times integer)"))
            .command(1, Order.class)
            .command(2, Later.class);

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

    /** Sets a timer for an order. */
    record Later(long id) implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            return context.after(Duration.ZERO, new Order(id));
        }
    }

    /** Takes the configuration file, whether the release is corrected, whether it calls {@code failingAlone()}, and perhaps a port for metrics. */
    public static void main(String[] args) throws IOException {
        isCorrected = Boolean.parseBoolean(args[1]);
        Replica<Sql> replica =
                Quorate.start(Path.of(args[0]), Boolean.parseBoolean(args[2]) ? MACHINE.failingAlone() : MACHINE);
        Optional<MonitoringServer> monitoring = args.length > 3
                ? Optional.of(
                        MonitoringServer.start(replica, new InetSocketAddress("127.0.0.1", Integer.parseInt(args[3]))))
                : Optional.empty();
        System.in.transferTo(OutputStream.nullOutputStream());
        monitoring.ifPresent(MonitoringServer::close);
        replica.close();
    }
}
