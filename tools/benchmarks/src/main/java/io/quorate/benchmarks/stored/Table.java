package io.quorate.benchmarks.stored;

import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.sqlite.Sql;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.TreeMap;

/** Numbered rows in memory or in any of the databases, so that one application runs on all of them. */
public interface Table {
    /** Creates the table unless it exists. The first command must do this. */
    void create();

    Optional<byte[]> get(long key);

    void put(long key, byte[] value);

    void delete(long key);

    /** Returns the lowest key that is not below the given one. */
    Optional<Long> ceiling(long key);

    /** The table of a state in memory. */
    final class InMemory implements Table {
        private final TreeMap<Long, byte[]> rows = new TreeMap<>();

        @Override
        public void create() {
            // A map needs no schema.
        }

        @Override
        public Optional<byte[]> get(long key) {
            return Optional.ofNullable(rows.get(key));
        }

        @Override
        public void put(long key, byte[] value) {
            rows.put(key, value);
        }

        @Override
        public void delete(long key) {
            rows.remove(key);
        }

        @Override
        public Optional<Long> ceiling(long key) {
            return Optional.ofNullable(rows.ceilingKey(key));
        }
    }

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

        @Override
        public void delete(long key) {
            sql.update("delete from item where id = ?", key);
        }

        @Override
        public Optional<Long> ceiling(long key) {
            return sql.optional(Long.class, "select id from item where id >= ? order by id limit 1", key);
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

        @Override
        public void delete(long key) {
            values.delete(bytes(key));
        }

        @Override
        public Optional<Long> ceiling(long key) {
            Long[] found = {null};
            values.scan(bytes(key), (first, value) -> {
                found[0] = ByteBuffer.wrap(first).getLong();
                return false;
            });
            return Optional.ofNullable(found[0]);
        }

        private static byte[] bytes(long key) {
            return ByteBuffer.allocate(Long.BYTES).putLong(key).array();
        }
    }
}
