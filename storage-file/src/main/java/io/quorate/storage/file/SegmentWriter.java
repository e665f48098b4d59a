package io.quorate.storage.file;

import io.quorate.spi.LogWrite;
import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.DiskFile;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/** Writes frames at the end of the newest segment, and begins a new segment when it is full. */
final class SegmentWriter implements AutoCloseable {
    /** The size of the first segment. Each segment doubles the size until the configured size is reached. */
    private static final long FIRST_SIZE = 1 << 20;
    /** The space after the last frame for a mark or a seal. */
    private static final int NOTE = FrameHeader.BYTES;

    private final Disk disk;
    private final long fullSize;
    private final LongSupplier salts;
    private final Spares spares;
    private final FrameWriter frames;
    private SegmentHeader segment = new SegmentHeader(0, 0, 0, 0, 0, 0);
    private DiskFile file;
    private long end;

    SegmentWriter(Disk disk, long fullSize, LongSupplier salts, Spares spares) {
        this.disk = disk;
        this.fullSize = fullSize / FrameHeader.ALIGNMENT * FrameHeader.ALIGNMENT;
        this.frames = new FrameWriter(fullSize);
        this.salts = salts;
        this.spares = spares;
    }

    /** Returns the segment that takes the next frame; its number is 0 if there is none. */
    SegmentHeader segment() {
        return segment;
    }

    /**
     * Continues the log of an earlier process. That process may have left data only in the cache of the operating
     * system. After a failed sync, the system may treat such data as written. The last frame is therefore written again
     * and synced. A mark then replaces any unfinished write.
     */
    void resume(Tail tail, SegmentReader reader, long sequence) throws IOException {
        segment = tail.segment();
        end = tail.end();
        file = disk.open(segment.name());
        for (long at = tail.lastFrame(); at < end; at += SegmentReader.CHUNK) {
            int count = (int) Math.min(SegmentReader.CHUNK, end - at);
            file.write(reader.view(segment.number(), at, count), at);
        }
        file.force();
        disk.sync();
        reader.forget();
        frames.note(FrameHeader.Kind.MARK, file, segment, end, sequence);
        file.force();
    }

    /** Tells if a frame still fits into the segment. */
    boolean fits(int frame) {
        return end + frame + NOTE <= segment.size();
    }

    /** Writes a frame and makes it durable. The frame begins at the previous {@link #end}. Returns its header. */
    FrameHeader append(long sequence, LogWrite write) throws IOException {
        FrameHeader head = frames.appendDurably(file, segment, end, sequence, write);
        end += head.size();
        mark(sequence + 1);
        prepareNext();
        return head;
    }

    /**
     * Prepares the next segment while the second half of this one is written. Before that time, an old segment might
     * still become available for reuse.
     */
    private void prepareNext() {
        double done = 2.0 * end / segment.size() - 1;
        if (done > 0) {
            long next = sizeOf(segment.number() + 1);
            spares.prepare(next, (long) (done * next) + Spares.STEP);
        }
    }

    /** Returns the offset of the next frame. */
    long end() {
        return end;
    }

    /**
     * Begins a new segment with a frame that holds a write and all cells. The order matters: make header and frame
     * durable, name the file, make the name durable, seal the old segment. After a crash at any point, either the old
     * segments or the new one are complete.
     */
    FrameHeader appendToNew(long sequence, long nextIndex, LogWrite write) throws IOException {
        long number = segment.number() + 1;
        long needed = SegmentHeader.BYTES + (long) FrameWriter.size(write) + NOTE;
        Spares.Spare spare = spares.take(sizeOf(number), needed);
        SegmentHeader next =
                new SegmentHeader(number, salts.getAsLong(), segment.salt(), sequence, nextIndex, spare.size);
        FrameHeader head;
        try (DiskFile fresh = disk.open(spare.name)) {
            fresh.write(next.encode(), 0);
            head = frames.write(fresh, next, SegmentHeader.BYTES, sequence, write);
            fresh.force();
        }
        disk.rename(spare.name, next.name());
        disk.sync();
        seal(sequence);
        segment = next;
        file = disk.open(next.name());
        end = (long) SegmentHeader.BYTES + head.size();
        mark(sequence + 1);
        return head;
    }

    /** Begins to remove the oldest segments. */
    void retire(List<SegmentHeader> oldest) {
        spares.retire(oldest, sizeOf(segment.number() + 1));
    }

    private void seal(long sequence) throws IOException {
        if (file != null) {
            frames.note(FrameHeader.Kind.SEAL, file, segment, end, sequence);
            file.force();
            close();
        }
    }

    /**
     * Writes a mark without a sync. It states that the earlier frames are durable. A cached write into the page of the
     * next frame doubles the time of a direct write. So the mark then goes to the end of the segment.
     */
    private void mark(long sequence) throws IOException {
        long at = file.appendsDirectly() ? segment.markOffset() : end;
        frames.note(FrameHeader.Kind.MARK, file, segment, at, sequence);
    }

    private long sizeOf(long number) {
        long doublings = Math.min(number - 1, Long.numberOfTrailingZeros(FileSettings.MAX_SEGMENT));
        return Math.min(fullSize, FIRST_SIZE << doublings);
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            DiskFile closing = file;
            file = null;
            closing.close();
        }
    }
}
