package io.quorate.examples.storage;

import io.quorate.spi.LogStorage;
import io.quorate.spi.disk.TableStorage;
import io.quorate.testkit.contract.LogStorageContract;
import java.nio.file.Path;

class MvTablesTest extends LogStorageContract {
    @Override
    protected LogStorage open(Path directory) {
        return new TableStorage(directory, MvTables::new);
    }
}
