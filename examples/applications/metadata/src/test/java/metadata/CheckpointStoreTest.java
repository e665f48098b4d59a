package metadata;

import io.quorate.api.Store;
import io.quorate.testkit.contract.StoreContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

class CheckpointStoreTest extends StoreContract<Table> {
    @Override
    protected Store<Table> open(Path directory) throws IOException {
        return CheckpointStore.open(directory);
    }

    @Override
    protected void put(Table table, int key, byte[] value) {
        table.put("/" + key, value);
    }

    @Override
    protected void remove(Table table, int key) {
        table.delete("/" + key);
    }

    @Override
    protected Optional<byte[]> get(Table table, int key) {
        return table.get("/" + key).map(ByteBuffer::array);
    }
}
