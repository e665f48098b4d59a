package io.quorate.testkit.contract;

import io.quorate.api.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The toy keeps the contract, unless {@link StoreContractBitesTest} names a flaw in a file, which other processes see. */
@Tag("mutant")
class ToyStoreContractTest extends StoreContract<ToyStore.Table> {
    static final String FLAW = "flaw";

    @Override
    protected Store<ToyStore.Table> open(Path directory) throws IOException {
        Path flaw = directory.resolveSibling(FLAW);
        return new ToyStore(
                directory,
                Files.exists(flaw) ? Optional.of(StoreFlaw.valueOf(Files.readString(flaw))) : Optional.empty());
    }

    @Override
    protected void put(ToyStore.Table state, int key, byte[] value) {
        state.put(key, value);
    }

    @Override
    protected void remove(ToyStore.Table state, int key) {
        state.remove(key);
    }

    @Override
    protected Optional<byte[]> get(ToyStore.Table state, int key) {
        return state.get(key);
    }
}
