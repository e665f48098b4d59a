package io.quorate.store.rocksdb;

import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

class RocksStoreContractTest extends StoreContract<KeyValues> {
    @Override
    protected Store<KeyValues> open(Path directory) throws IOException {
        return RocksStore.open(directory);
    }

    @Override
    protected void put(KeyValues state, int key, byte[] value) {
        state.put(bytes(key), value);
    }

    @Override
    protected void remove(KeyValues state, int key) {
        state.delete(bytes(key));
    }

    @Override
    protected Optional<byte[]> get(KeyValues state, int key) {
        return state.get(bytes(key));
    }

    private static byte[] bytes(int key) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(key).array();
    }
}
