package io.quorate.storage.file;

import io.quorate.spi.disk.Disk;
import java.io.IOException;
import java.util.Optional;

/**
 * Reads the first frame of a segment. This frame holds all cells, and is complete as soon as the file has its name. So
 * reading it needs neither the lock of the directory nor a scan of the log.
 */
final class FirstFrame {
    private FirstFrame() {}

    /** Returns the first frame of the newest segment; empty if there is no segment, or if the frame is damaged. */
    static Optional<LogFrame> ofNewestSegment(Disk disk) throws IOException {
        long number =
                disk.list().stream().mapToLong(SegmentHeader::number).max().orElse(0);
        if (number == 0) {
            return Optional.empty();
        }
        try (SegmentReader reader = new SegmentReader(disk)) {
            String path = disk.path() + "/" + SegmentHeader.name(number);
            SegmentHeader segment = SegmentHeader.decode(reader.bytes(number, 0, SegmentHeader.BYTES), path, number);
            Optional<FrameHeader> head = reader.head(segment, SegmentHeader.BYTES);
            return head.isEmpty()
                    ? Optional.empty()
                    : reader.body(segment, SegmentHeader.BYTES, head.get())
                            .flatMap(body -> LogFrame.decode(head.get(), body));
        }
    }
}
