package io.quorate.storage.file;

import io.quorate.spi.LogWrite;
import io.quorate.spi.disk.DiskFile;
import io.quorate.spi.support.Invariant;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Writes frames through a reused buffer. A frame that fits into the buffer needs one call to the file. */
final class FrameWriter {
    private final ByteBuffer buffer;
    /** The body of the current frame. */
    private final List<ByteBuffer> parts = new ArrayList<>();

    private final ByteBuffer padding = ByteBuffer.allocate(FrameHeader.ALIGNMENT);
    private ByteBuffer cells = ByteBuffer.allocate(0);

    /** Creates a buffer that is not larger than a segment. */
    FrameWriter(long segmentBytes) {
        buffer = ByteBuffer.allocateDirect((int) Math.min(AlignedBuffer.FIRST_BYTES, segmentBytes));
    }

    /** Returns the size of the frame for a write. */
    static int size(LogWrite write) {
        long body = Cells.size(write.cells()) + write.bytes();
        Invariant.check(
                body <= FrameHeader.MAX_BODY,
                () -> "a write of " + body + " bytes exceeds the limit of " + FrameHeader.MAX_BODY);
        return FrameHeader.BYTES + FrameHeader.padded(body);
    }

    /** Writes a {@link LogWrite} as one frame, and makes it durable. */
    FrameHeader appendDurably(DiskFile file, SegmentHeader segment, long at, long sequence, LogWrite write)
            throws IOException {
        FrameHeader head = encode(segment, at, sequence, write);
        if (head.size() > buffer.capacity() && appendedDirectly(file, at)) {
            return head;
        }
        long rest = copyBody(file, at);
        boolean fitsInBuffer = rest == at;
        if (fitsInBuffer) {
            file.appendDurably(buffer.flip(), at);
        } else {
            flush(file, rest);
            file.force();
        }
        return head;
    }

    /** Offers a large frame to the file in its parts. After a refusal, the buffer and the parts are as before. */
    private boolean appendedDirectly(DiskFile file, long at) throws IOException {
        List<ByteBuffer> frame = new ArrayList<>(parts);
        frame.add(0, buffer.slice(0, buffer.position()));
        boolean isDone = file.appendDirectly(frame, at);
        if (isDone) {
            parts.clear();
        }
        return isDone;
    }

    /** Writes a {@link LogWrite} as one frame. Does not sync. */
    FrameHeader write(DiskFile file, SegmentHeader segment, long at, long sequence, LogWrite write) throws IOException {
        FrameHeader head = encode(segment, at, sequence, write);
        flush(file, copyBody(file, at));
        return head;
    }

    /** Writes a mark or a seal. Does not sync. */
    void note(FrameHeader.Kind kind, DiskFile file, SegmentHeader segment, long at, long sequence) throws IOException {
        FrameHeader.note(kind, sequence).encode(buffer.clear(), segment, at);
        flush(file, at);
    }

    /** Collects the parts of the body, and puts the header into the buffer. */
    private FrameHeader encode(SegmentHeader segment, long at, long sequence, LogWrite write) {
        cells = Cells.encode(write.cells(), cells);
        parts.add(cells);
        for (int i = 0; i < write.blocks().size(); i++) {
            parts.add(write.blocks().get(i).bytes());
        }
        int entryBytes = Math.toIntExact(write.bytes());
        int unpadded = cells.limit() + entryBytes;
        parts.add(padding.clear().limit(FrameHeader.padded(unpadded) - unpadded));
        FrameHeader head = new FrameHeader(
                FrameHeader.Kind.WRITE,
                sequence,
                write.truncateFrom(),
                write.base(),
                write.first(),
                new FrameHeader.Body(cells.limit(), entryBytes, write.count(), Checksum.of(parts)));
        head.encode(buffer.clear(), segment, at);
        return head;
    }

    /** Copies the body to the buffer, which it writes whenever it is full. Returns the offset for the rest. */
    private long copyBody(DiskFile file, long at) throws IOException {
        long flushed = at;
        for (ByteBuffer part : parts) {
            while (part.remaining() > buffer.remaining()) {
                int end = part.limit();
                buffer.put(part.limit(part.position() + buffer.remaining()));
                part.limit(end);
                flushed = flush(file, flushed);
            }
            buffer.put(part);
        }
        parts.clear();
        return flushed;
    }

    private long flush(DiskFile file, long at) throws IOException {
        int count = buffer.flip().limit();
        file.write(buffer, at);
        buffer.clear();
        return at + count;
    }
}
