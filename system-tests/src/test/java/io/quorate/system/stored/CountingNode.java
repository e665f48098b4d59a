package io.quorate.system.stored;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A node with a counter in a database, for {@code tools/scripts/windows}. Each byte of its input adds one and prints the
 * count. The node closes itself when its input ends. The script compiles this file alone.
 */
final class CountingNode {
    private CountingNode() {}

    record CountInSqlite() implements Command<Sql, Long> {
        @Override
        public Long apply(Sql db, Context context) {
            db.update("create table if not exists counter(id integer primary key, n)");
            return db.one(
                    Long.class, "insert into counter values(1, 1) on conflict do update set n = n + 1 returning n");
        }
    }

    record CountInRocksDb() implements Command<KeyValues, Long> {
        @Override
        public Long apply(KeyValues db, Context context) {
            byte[] key = {1};
            long count =
                    1 + db.get(key).map(old -> ByteBuffer.wrap(old).getLong()).orElse(0L);
            db.put(key, ByteBuffer.allocate(Long.BYTES).putLong(count).array());
            return count;
        }
    }

    /** Takes {@code sqlite} or {@code rocksdb}, and the configuration file. */
    public static void main(String[] args) throws IOException {
        Path file = Path.of(args[1]);
        switch (args[0]) {
            case "sqlite" ->
                run(file, StateMachine.stored(SqliteStore::open).command(1, CountInSqlite.class), new CountInSqlite());
            case "rocksdb" ->
                run(file, StateMachine.stored(RocksStore::open).command(1, CountInRocksDb.class), new CountInRocksDb());
            default -> throw new IllegalArgumentException("the store must be sqlite or rocksdb, not " + args[0]);
        }
    }

    private static <S> void run(Path file, StateMachine<S> machine, Command<S, Long> count) throws IOException {
        try (Replica<S> replica = Quorate.start(file, machine)) {
            System.out.println("the node has started");
            // A reader would poll the input, which fails under Wine.
            while (System.in.read() >= 0) {
                System.out.println(
                        "the count is " + replica.propose(count).join().orThrow() + ".");
            }
        }
    }
}
