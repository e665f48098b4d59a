package io.quorate.store.sqlite;

import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreContract;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

class SqliteStoreContractTest extends StoreContract<Sql> {
    private static final String SCHEMA = "create table if not exists entry(id integer primary key, value blob)";

    @Override
    protected Store<Sql> open(Path directory) throws IOException {
        return SqliteStore.open(directory);
    }

    @Override
    protected void put(Sql db, int key, byte[] value) {
        db.update(SCHEMA);
        db.update("replace into entry values(?, ?)", key, value);
    }

    @Override
    protected void remove(Sql db, int key) {
        db.update(SCHEMA);
        db.update("delete from entry where id = ?", key);
    }

    @Override
    protected Optional<byte[]> get(Sql db, int key) {
        Sql reads = db.forReads();
        return reads.optional(Long.class, "select 1 from sqlite_schema where name = 'entry'")
                .flatMap(exists -> db.optional(byte[].class, "select value from entry where id = ?", key));
    }
}
