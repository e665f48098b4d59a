package io.quorate.storage.file;

import io.quorate.spi.LogStorage;
import io.quorate.testkit.contract.LogStorageContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class FileLogStorageContractTest extends LogStorageContract {
    @Override
    protected LogStorage open(Path directory) {
        return new FileLogStorage(new FileSettings(directory));
    }

    /** A mark follows each synced frame. Tests with crash images cover failures of the power. */
    @Override
    protected boolean writesAfterItsSync() {
        return true;
    }
}
