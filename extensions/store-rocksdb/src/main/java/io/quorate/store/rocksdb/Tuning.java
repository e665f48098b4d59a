package io.quorate.store.rocksdb;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.ReadOptions;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/** The options of a database. They keep its memory and the work of a restart independent of its size. */
final class Tuning implements AutoCloseable {
    private static final long MIB = 1 << 20;

    private final LRUCache cache = new LRUCache(128 * MIB, 4, false, 0.5);
    private final BloomFilter filter = new BloomFilter(10);

    final DBOptions database = new DBOptions()
            .setCreateIfMissing(true)
            // The tables always have the content and the position of the same commit, whatever happens to the log.
            .setAtomicFlush(true)
            // A restart replays about this much at most.
            .setMaxTotalWalSize(24 * MIB)
            // A damaged record ends the replay at an earlier commit. The replica repeats the rest, or refuses to start.
            .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
            // With a limit, files are opened on demand instead of at the start. RocksDB rounds it up to a multiple of
            // 64
            // tables, and also opens its logs and the outputs of compactions. All of them must stay within 512.
            .setMaxOpenFiles(448)
            .setSkipStatsUpdateOnDbOpen(true)
            // Only an interrupted import leaves data that is not in the write-ahead log, and it is repeated anyway.
            .setAvoidFlushDuringShutdown(true)
            // A sync of a whole new file would delay the syncs of the replica's log.
            .setBytesPerSync(MIB)
            .setMaxManifestFileSize(4 * MIB)
            .setMaxLogFileSize(4 * MIB)
            .setKeepLogFileNum(4);

    final ColumnFamilyOptions content =
            family().setWriteBufferSize(16 * MIB).setMaxWriteBufferNumber(3).setMaxBytesForLevelBase(64 * MIB);
    /** Each flush spans all keys. With a large first level, its compaction would rewrite most retained events, and delay commits. */
    final ColumnFamilyOptions position = family().setWriteBufferSize(8 * MIB)
            .setMaxWriteBufferNumber(2)
            .setMaxBytesForLevelBase(32 * MIB)
            .setTargetFileSizeBase(8 * MIB);

    final ReadOptions reads = new ReadOptions();
    final WriteOptions synced = new WriteOptions().setSync(true);

    /** Indexes and filters count towards the cache. They are partitioned, so that a miss reads only one block of them. */
    private ColumnFamilyOptions family() {
        return new ColumnFamilyOptions()
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setFilterPolicy(filter)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setPinTopLevelIndexAndFilter(true));
    }

    @Override
    public void close() {
        synced.close();
        reads.close();
        position.close();
        content.close();
        database.close();
        filter.close();
        cache.close();
    }
}
