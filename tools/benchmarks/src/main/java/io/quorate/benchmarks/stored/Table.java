package io.quorate.benchmarks.stored;

import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.sqlite.Sql;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Numbered rows in any of the databases, so that one application runs on all of them. */
public interface Table {
    /** Creates the table unless it exists. The first command must do this. */
    void create();

    Optional<byte[]> get(long key);

    void put(long key, byte[] value);

    /** A table of SQLite. */
    record InSql(Sql sql) implements Table {
        @Override
        public void create() {
            sql.update("create table if not exists item(id integer primary key, content blob not null)");
        }

        @Override
        public Optional<byte[]> get(long key) {
            return sql.optional(byte[].class, "select content from item where id = ?", key);
        }

        @Override
        public void put(long key, byte[] value) {
            sql.update(
                    "insert into item values(?, ?) on conflict(id) do update set content = excluded.content",
                    key,
                    value);
        }
    }

    /** The keys of RocksDB. They are big-endian, so they have the order of their numbers. */
    record InKeyValues(KeyValues values) implements Table {
        @Override
        public void create() {
            // Keys need no schema.
        }

        @Override
        public Optional<byte[]> get(long key) {
            return values.get(bytes(key));
        }

        @Override
        public void put(long key, byte[] value) {
            values.put(bytes(key), value);
        }

        private static byte[] bytes(long key) {
            return ByteBuffer.allocate(Long.BYTES).putLong(key).array();
        }
    }
}
