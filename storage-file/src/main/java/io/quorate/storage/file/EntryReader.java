package io.quorate.storage.file;

import io.quorate.spi.EntryBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Reads entries and verifies the checksum of every frame. Keeps the last frame, because the next read may need more of
 * its entries.
 */
final class EntryReader {
    private final LogState state;
    private final SegmentReader reader;
    private long keptSegment;
    private long keptOffset;
    private long keptFirst;
    private long nextOffset;
    private EntryBlock kept = EntryBlock.EMPTY;

    EntryReader(LogState state, SegmentReader reader) {
        this.state = state;
        this.reader = reader;
    }

    /**
     * Returns the first of the requested entries: as many as fit into the limit, but at least one. All of them must be
     * in the log.
     */
    EntryBlock read(long from, long to, int maxBytes) throws IOException {
        EntryBlock wanted = ofOneFrame(from, to);
        int count = Math.max(1, fitting(wanted, maxBytes));
        EntryBlock first = wanted.slice(0, count);
        if (count < wanted.count() || from + count > to || first.size() >= maxBytes) {
            return first;
        }
        EntryBlock.Builder all = new EntryBlock.Builder().add(first);
        long next = from + count;
        boolean more = true;
        while (more && next <= to) {
            wanted = ofOneFrame(next, to);
            count = fitting(wanted, maxBytes - all.size());
            all.add(wanted.slice(0, count));
            next += count;
            more = count == wanted.count();
        }
        return all.build();
    }

    private static int fitting(EntryBlock block, int budget) {
        int count = 0;
        while (count < block.count() && block.size(0, count + 1) <= budget) {
            count++;
        }
        return count;
    }

    private EntryBlock ofOneFrame(long from, long to) throws IOException {
        FrameIndex.Span span = state.index.find(from);
        if (span.segment() != keptSegment || span.offset() != keptOffset || from < keptFirst) {
            load(state.segment(span.segment()), span.offset());
            keptSegment = span.segment();
            keptOffset = span.offset();
        }
        while (from >= keptFirst + kept.count()) {
            load(state.segment(span.segment()), nextOffset);
        }
        long end = Math.min(Math.min(span.last(), to) - keptFirst + 1, kept.count());
        return kept.slice((int) (from - keptFirst), (int) end);
    }

    private void load(SegmentHeader segment, long offset) throws IOException {
        Optional<FrameHeader> head = reader.head(segment, offset);
        Optional<ByteBuffer> body = head.isEmpty() ? Optional.empty() : reader.body(segment, offset, head.get());
        kept = body.flatMap(bytes -> LogFrame.decode(head.get(), bytes))
                .orElseThrow(() -> reader.damaged(
                        segment, offset, "the frame was whole when the storage was opened, and is damaged now"))
                .block();
        keptFirst = head.get().first();
        nextOffset = offset + head.get().size();
    }
}
