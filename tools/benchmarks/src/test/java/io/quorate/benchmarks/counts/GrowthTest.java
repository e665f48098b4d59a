package io.quorate.benchmarks.counts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.Mark;
import io.quorate.spi.ProposalId;
import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.storage.file.FileSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the cost of an append does not depend on the length of the log. */
@Tag("slow")
class GrowthTest {
    private static final long FEW = 10_000;
    private static final long MANY = 10_000_000;
    private static final int LARGE_WRITE = 250;
    /** Long enough to run all code paths, and short enough that no index grows during the measurement. */
    private static final int WARMUP = 2_100;

    private static final int COUNTED = 1_000;

    /** A disk that counts calls and stores nothing. */
    private static final class Nowhere implements Disk {
        private long writes;
        private long syncs;

        private final class Hole implements DiskFile {
            private long size;

            @Override
            public void write(ByteBuffer bytes, long at) {
                writes++;
                size = Math.max(size, at + bytes.remaining());
                bytes.position(bytes.limit());
            }

            @Override
            public int read(ByteBuffer into, long at) {
                return -1;
            }

            @Override
            public void force() {
                syncs++;
            }

            @Override
            public long size() {
                return size;
            }

            @Override
            public void close() {}
        }

        @Override
        public void acquire() {}

        @Override
        public List<String> list() {
            return List.of();
        }

        @Override
        public DiskFile create(String name) {
            return new Hole();
        }

        @Override
        public DiskFile open(String name) {
            return new Hole();
        }

        @Override
        public DiskFile openToRead(String name) {
            return new Hole();
        }

        @Override
        public void rename(String from, String to) {}

        @Override
        public void replace(String from, String to) {}

        @Override
        public void delete(String name) {}

        @Override
        public void sync() {}

        @Override
        public String path() {
            return "nowhere";
        }

        @Override
        public void close() {}
    }

    /** The average cost of an append. */
    private record Cost(double writes, double syncs, double allocated) {}

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Nowhere disk = new Nowhere();
    private long last;

    private static EntryBlock block(int entries) {
        EntryBlock.Builder block = new EntryBlock.Builder();
        for (int i = 0; i < entries; i++) {
            block.add(EntryKind.COMMAND, Optional.of(new ProposalId(NodeId.of("n1"), 1, i + 1L)), new byte[128]);
        }
        EntryBlock built = block.build();
        built.stamp(1);
        return built;
    }

    private void append(FileLogStorage log, EntryBlock block) throws IOException {
        log.write(new LogWrite(0, Mark.NONE, last + 1, List.of(block), Map.of()));
        last += block.count();
    }

    private Cost costBehind(FileLogStorage log, long entries) throws IOException {
        EntryBlock large = block(LARGE_WRITE);
        while (last < entries) {
            append(log, large);
        }
        EntryBlock one = block(1);
        for (int i = 0; i < WARMUP; i++) {
            append(log, one);
        }
        long writes = disk.writes;
        long syncs = disk.syncs;
        long allocated = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < COUNTED; i++) {
            append(log, one);
        }
        return new Cost(
                (double) (disk.writes - writes) / COUNTED,
                (double) (disk.syncs - syncs) / COUNTED,
                (double) (threads.getCurrentThreadAllocatedBytes() - allocated) / COUNTED);
    }

    @Test
    void anAppendBehindTenMillionEntriesCostsWhatItCostsBehindTenThousand() throws IOException {
        try (FileLogStorage log =
                new FileLogStorage(disk, FileSettings.SEGMENT, FileSettings.SPARES, () -> 7, Runnable::run)) {
            log.recover();
            Cost few = costBehind(log, FEW);
            long before = threads.getCurrentThreadAllocatedBytes();
            Cost many = costBehind(log, MANY);
            // Each append writes a frame and the mark after it. The first segments are small, so some of them begin
            // during the measurement.
            assertThat(few.writes).isBetween(2.0, 2.05);
            assertThat(few.syncs).isBetween(1.0, 1.01);
            assertThat(many.writes).isBetween(2.0, few.writes);
            assertThat(many.syncs).isBetween(1.0, few.syncs);
            // Measured: 1,702 and 1,384 to 1,704, because the compiler optimizes more code in the meantime.
            assertThat(many.allocated).isLessThan(few.allocated * 1.05);
            // Includes the index of frames, which is all that stays in memory. Measured: 6.
            assertThat((threads.getCurrentThreadAllocatedBytes() - before) / MANY)
                    .isLessThan(12);
        }
    }
}
