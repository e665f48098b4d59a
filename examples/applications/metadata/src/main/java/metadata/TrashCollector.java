package metadata;

import io.quorate.api.Replica;
import io.quorate.api.Role;
import java.util.function.ObjLongConsumer;
import metadata.Metadata.Purge;
import metadata.Metadata.TakeOver;
import metadata.proto.FileInfo;

/** The work of the leader: purges the files below {@code /trash/}. One thread at a time uses a collector. */
final class TrashCollector {
    private static final long NONE = 0;

    private final Replica<Table> replica;
    private final ObjLongConsumer<FileInfo> deleteContent;
    private long token = NONE;

    /**
     * The action gets a file and the fencing token. It must be idempotent, because the next leader may repeat it. It must
     * delete only the content of this version of the file, because a client may write the same path again meanwhile.
     */
    TrashCollector(Replica<Table> replica, ObjLongConsumer<FileInfo> deleteContent) {
        this.replica = replica;
        this.deleteContent = deleteContent;
    }

    /** Works until the trash is empty or another node leads. After an exception, the caller may try again. */
    void collect() {
        while (replica.status().role() == Role.LEADER) {
            if (token == NONE) {
                // The barrier: this replica applies all earlier commands before the outcome arrives.
                token = replica.propose(new TakeOver()).join().orThrow();
            }
            var next = replica.read(table -> table.first("/trash/")).join().orThrow();
            if (next.isEmpty()) {
                return;
            }
            FileInfo file = Metadata.FILE.decode(next.get());
            try {
                deleteContent.accept(file, token);
            } catch (RuntimeException e) {
                token = NONE; // The external system may have seen a higher token.
                throw e;
            }
            if (!replica.propose(new Purge(token, file)).join().orThrow()) {
                break; // Another node has taken over.
            }
        }
        token = NONE;
    }
}
