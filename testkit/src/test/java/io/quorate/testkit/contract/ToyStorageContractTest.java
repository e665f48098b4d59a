package io.quorate.testkit.contract;

import io.quorate.spi.LogStorage;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** A storage without a flaw passes. */
@Tag("slow")
final class ToyStorageContractTest extends LogStorageContract {
    @Override
    protected LogStorage open(Path directory) {
        return new ToyStorage(directory, Optional.empty());
    }

    /** Not a test here: the toy keeps all data in memory, and {@link StorageFlaw} expects the failure. */
    @Override
    public void aLogMayBeLargerThanTheHeap() {}

    /** Not a test here: the toy keeps all data in memory, and {@link StorageFlaw} expects the failure. */
    @Override
    public void aSnapshotMayBeLargerThanTheHeap() {}
}
