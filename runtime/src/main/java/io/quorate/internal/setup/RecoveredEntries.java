package io.quorate.internal.setup;

import io.quorate.api.NodeId;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.snapshot.LogSizeIndex;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Recovery;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.util.function.ObjLongConsumer;

/** Counts the entries that the storage reads at a start, and reports the progress of a long start. */
final class RecoveredEntries implements ObjLongConsumer<EntryBlock> {
    private static final GuardedLogger LOG = new GuardedLogger(RecoveredEntries.class);

    /** Either amount takes a few seconds. */
    private static final long REPORT_ENTRIES = 2_000_000;

    private static final long REPORT_BYTES = 512 << 20;

    private static final int READ_BYTES = 1 << 20;

    private final NodeId self;
    private final LogSizeIndex size;
    private long entries;
    private long bytes;
    private long reportedEntries;
    private long reportedBytes;
    private long lastCheck;

    RecoveredEntries(NodeId self, LogSizeIndex size) {
        this.self = self;
        this.size = size;
    }

    /** Reads the whole log of a storage whose recovery has shown no entries. */
    void readUnlessShown(LogStorage storage, Recovery found) throws IOException {
        if (entries == 0) {
            for (long next = found.base().index() + 1; next <= found.log().last(); ) {
                EntryBlock block = storage.read(next, found.log().last(), READ_BYTES);
                accept(block, next);
                next += block.count();
            }
        }
    }

    long lastCheck() {
        return lastCheck;
    }

    @Override
    public void accept(EntryBlock block, long first) {
        long last = first + block.count() - 1;
        size.found(first, last, block.size());
        lastCheck = SystemEntry.lastCheck(first, block).orElse(lastCheck);
        entries += block.count();
        bytes += block.size();
        if (entries - reportedEntries >= REPORT_ENTRIES || bytes - reportedBytes >= REPORT_BYTES) {
            reportedEntries = entries;
            reportedBytes = bytes;
            LOG.info(
                    "{} is reading its log: {} entries ({} MiB) so far, up to index {}",
                    self,
                    entries,
                    bytes >> 20,
                    last);
        }
    }
}
