package metadata;

import io.quorate.api.Client;
import io.quorate.api.Session;
import io.quorate.client.Clients;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import metadata.Metadata.Import;
import metadata.proto.FileInfo;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Copies the database of the earlier service into a cluster. The arguments are its directory and the address of a node. */
public final class Importer {
    private Importer() {}

    public static void main(String[] args) throws RocksDBException {
        RocksDB.loadLibrary();
        try (Client<Table> client = Clients.to(args[1]).connect(Metadata.MACHINE);
                Session<Table> session = client.session().join();
                RocksDB old = RocksDB.openReadOnly(args[0]);
                RocksIterator keys = old.newIterator()) {
            keys.seekToFirst();
            while (keys.isValid()) {
                List<FileInfo> batch = new ArrayList<>();
                for (int bytes = 0; keys.isValid() && bytes < 16 * 1024; keys.next()) {
                    byte[] value = keys.value();
                    batch.add(Metadata.FILE.decode(ByteBuffer.wrap(value)));
                    bytes += value.length;
                }
                session.propose(new Import(batch)).join().orThrow();
            }
            keys.status(); // An iterator also ends at a damaged file.
        }
    }
}
