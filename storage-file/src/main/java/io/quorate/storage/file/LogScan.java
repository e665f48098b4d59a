package io.quorate.storage.file;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.ForeignData;
import io.quorate.spi.logging.ForeignText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/**
 * Reads a directory from its oldest segment to its end, and changes nothing. A crash can leave an unfinished last frame
 * in the newest segment. It can also leave spare files, and old segments that the log no longer needs. Any other
 * deviation is damage, and the scan refuses it.
 */
final class LogScan {
    private final Disk disk;
    private final SegmentReader reader;
    private final LogState state;
    private final ObjLongConsumer<EntryBlock> entries;
    private final RunList runs = new RunList();
    private SegmentHeader segment;
    /** The last bytes of the newest segment. They are read before its frames, because a running replica may add more. */
    private Optional<FrameHeader> mark = Optional.empty();

    private boolean snapshots;
    private long frames;
    private long lastFrame;
    private long end;

    LogScan(Disk disk, SegmentReader reader, LogState state) {
        this(disk, reader, state, (block, first) -> {});
    }

    /** Creates a scan that also shows the entries of each frame. */
    LogScan(Disk disk, SegmentReader reader, LogState state, ObjLongConsumer<EntryBlock> entries) {
        this.entries = entries;
        this.disk = disk;
        this.reader = reader;
        this.state = state;
    }

    /** Returns the entries of the log. Valid after {@link #run}. */
    RunList runs() {
        return runs;
    }

    /** Returns the number of frames read. */
    long frames() {
        return frames;
    }

    /** Fills the state. Returns the end of the log; empty if nothing was ever written. */
    Optional<Tail> run() throws IOException {
        return readSegments() ? Optional.of(judgeTail()) : Optional.empty();
    }

    /** Fills the state while a replica may write. What it adds after the scan has reached the end is not damage. */
    void runBesideWriter() throws IOException {
        if (!readSegments()) {
            return;
        }
        try {
            judgeTail();
        } catch (DamagedLogException e) {
            long before = frames;
            reader.forget();
            readFrames();
            if (frames == before && segmentNumbers().stream().noneMatch(number -> number > segment.number())) {
                throw e;
            }
        }
    }

    /** Returns false if there is no segment. */
    private boolean readSegments() throws IOException {
        List<Long> numbers = segmentNumbers();
        for (long number : numbers) {
            begin(number);
            if (number == numbers.get(numbers.size() - 1)) {
                mark = reader.head(segment, segment.markOffset());
            }
            readFrames();
            if (end == SegmentHeader.BYTES) {
                throw damaged(end, "the first frame of the segment is damaged");
            }
        }
        checkBeginning();
        return !numbers.isEmpty();
    }

    private List<Long> segmentNumbers() throws IOException {
        List<Long> segments = new ArrayList<>();
        for (String name : disk.list()) {
            long number = SegmentHeader.number(name);
            snapshots |= SnapshotHeader.index(name) > 0;
            if (number > 0) {
                segments.add(number);
            } else if (!isHarmless(name)) {
                throw foreign(disk, name, hasSegments(disk.list()));
            }
        }
        return segments;
    }

    /** Refuses the directory of another storage before a lock file is created there. */
    static void refuseOtherStorage(Disk disk) throws IOException {
        List<String> names;
        try {
            names = disk.list();
        } catch (IOException e) {
            return; // Disk.acquire creates the directory, or explains the failure.
        }
        Optional<String> other =
                names.stream().filter(name -> !isHarmless(name)).findFirst();
        if (other.isPresent() && !names.contains(RealDisk.LOCK) && !hasSegments(names)) {
            throw foreign(disk, other.get(), false);
        }
    }

    /** Includes segments with {@link LocalizedNames}. */
    private static boolean hasSegments(List<String> names) {
        return names.stream().anyMatch(name -> name.startsWith("segment-"));
    }

    private static IOException foreign(Disk disk, String name, boolean isBesideLog) {
        return new IOException(disk.path() + "/" + ForeignText.line(name) + " does not belong to a Quorate log"
                + (isBesideLog
                        ? ". The directory must hold nothing else: name another directory, or move the file away if you know its origin."
                        : " of the storage file, whose directory must hold nothing else. If this node is new, name"
                                + " another directory. Otherwise, it may have used another storage. "
                                + ForeignData.ADVICE));
    }

    /** True for the files that may lie beside the segments. */
    static boolean isHarmless(String name) {
        return name.equals(RealDisk.LOCK)
                || Spares.isName(name)
                || name.equals(SnapshotFiles.DRAFT)
                || SnapshotHeader.index(name) > 0
                || name.equals("state") // The directory of a stored state, as Quorate.start names it.
                || name.equals("lost+found")
                || name.startsWith(".")
                || name.endsWith("~");
    }

    private void begin(long number) throws IOException {
        long size = reader.size(number);
        String where = disk.path() + "/" + SegmentHeader.name(number);
        if (size < SegmentHeader.BYTES) {
            throw new DamagedLogException(where, "the file has " + size + " bytes, which is less than a header");
        }
        SegmentHeader header = SegmentHeader.decode(reader.bytes(number, 0, SegmentHeader.BYTES), where, number);
        if (header.size() != size) {
            throw new DamagedLogException(where, "the file has " + size + " bytes, not " + header.size());
        }
        if (segment == null) {
            state.begin(header);
            runs.begin(state.last());
        }
        checkFollows(header, where);
        state.segments.add(header);
        segment = header;
        end = SegmentHeader.BYTES;
    }

    private void checkFollows(SegmentHeader header, String where) throws IOException {
        if (segment == null) {
            return;
        }
        long expected = segment.number() + 1;
        if (header.number() != expected) {
            throw new DamagedLogException(
                    where, "segment " + expected + " is missing before segment " + header.number());
        }
        if (header.previousSalt() != segment.salt()) {
            throw new DamagedLogException(
                    where, "this segment belongs to another log: it does not continue the previous segment");
        }
        if (header.firstSequence() != state.nextSequence) {
            throw damaged(
                    end,
                    "frame " + state.nextSequence + ", after index " + state.last()
                            + ", is damaged or missing: the next segment begins with frame "
                            + header.firstSequence());
        }
        if (header.firstIndex() != state.last() + 1) {
            throw new DamagedLogException(
                    where,
                    "the segment begins at index " + header.firstIndex() + ", but the log ends at index "
                            + state.last());
        }
    }

    private void readFrames() throws IOException {
        boolean whole = true;
        while (whole) {
            Optional<FrameHeader> head = reader.head(segment, end);
            Optional<ByteBuffer> body =
                    head.isPresent() && isNext(head.get()) ? reader.body(segment, end, head.get()) : Optional.empty();
            whole = body.isPresent();
            if (whole) {
                take(head.get(), body.get());
            }
        }
    }

    private boolean isNext(FrameHeader head) {
        return head.kind() == FrameHeader.Kind.WRITE && head.sequence() == state.nextSequence;
    }

    private void take(FrameHeader head, ByteBuffer body) throws IOException {
        LogFrame frame = LogFrame.decode(head, body).orElseThrow(() -> misfit(head, "has unknown content"));
        if (!state.continues(
                head.truncateFrom(), head.base(), head.first(), head.body().count())) {
            throw misfit(
                    head,
                    "truncates from " + head.truncateFrom() + " and begins at index " + head.first()
                            + ", but the log begins after " + state.base() + " and ends at index " + state.last());
        }
        runs.keepUpTo(state.lastAfter(head.truncateFrom()));
        runs.keepBehind(head.base().index());
        runs.add(frame.block());
        if (frame.block().count() > 0) {
            entries.accept(frame.block(), head.first());
        }
        state.add(head, segment, end, frame.cells());
        frames++;
        lastFrame = end;
        end += head.size();
    }

    /** Checks that the missing older segments held no entry that is still in the log. */
    private void checkBeginning() throws IOException {
        if (segment == null && snapshots) {
            throw new DamagedLogException(disk.path(), "there are snapshots, but no segment of the log");
        }
        if (runs.first() > state.base().index() + 1) {
            throw new DamagedLogException(
                    disk.path() + "/" + state.segments.get(0).name(),
                    "the log begins after index " + state.base().index()
                            + ", but the segments before this one are missing," + " and with them entries "
                            + (state.base().index() + 1) + " to " + (runs.first() - 1));
        }
    }

    private DamagedLogException misfit(FrameHeader head, String message) {
        return damaged(end, "frame " + head.sequence() + " " + message);
    }

    /**
     * Checks the bytes after the last complete frame of the newest segment. Bytes from an earlier use of the file are
     * ignored. A header without its body is an unfinished write, unless a later frame or mark exists. A write only
     * begins when the previous one is durable, so a later frame proves damage.
     */
    private Tail judgeTail() throws IOException {
        long step = SegmentReader.CHUNK - FrameHeader.BYTES + FrameHeader.ALIGNMENT;
        for (long at = end; at + FrameHeader.BYTES <= segment.size(); at += step) {
            int count = (int) Math.min(SegmentReader.CHUNK, segment.size() - at);
            judgeHeads(reader.view(segment.number(), at, count), at);
        }
        long torn = reader.head(segment, end)
                .filter(this::isNext)
                .map(head -> (long) head.size())
                .orElse(0L);
        return new Tail(segment, lastFrame, end, torn);
    }

    private void judgeHeads(ByteBuffer bytes, long start) throws IOException {
        for (int i = 0; i + FrameHeader.BYTES <= bytes.limit(); i += FrameHeader.ALIGNMENT) {
            long at = start + i;
            Optional<FrameHeader> head =
                    at == segment.markOffset() ? mark : FrameHeader.decode(bytes.position(i), segment, at);
            if (head.isPresent() && isOfThisLog(head.get(), at)) {
                judgeHead(head.get(), at);
            }
        }
    }

    /**
     * Tells if a header can belong to this log. An earlier use of the file left millions of positions, and a 32-bit
     * checksum may match at one of them by chance.
     */
    private boolean isOfThisLog(FrameHeader head, long at) {
        long left = segment.size() - end;
        long ahead = head.sequence() - state.nextSequence;
        boolean note = head.equals(FrameHeader.note(head.kind(), head.sequence()));
        boolean fits = head.body().fits(segment.size() - at - FrameHeader.BYTES);
        return ahead >= 0 && ahead <= left / FrameHeader.BYTES && (head.kind() == FrameHeader.Kind.WRITE ? fits : note);
    }

    private void judgeHead(FrameHeader head, long at) throws IOException {
        if (head.kind() == FrameHeader.Kind.SEAL) {
            throw damaged(
                    at, "the log continues in " + SegmentHeader.name(segment.number() + 1) + ", which is missing");
        }
        boolean isInPlace = at == end || at == segment.markOffset();
        if (!isInPlace || head.sequence() != state.nextSequence) {
            throw damaged(
                    end,
                    "frame " + state.nextSequence + ", after index " + state.last()
                            + ", is damaged, but later data exists at offset " + at + " (sequence "
                            + head.sequence() + ")");
        }
    }

    private DamagedLogException damaged(long at, String message) {
        return reader.damaged(segment, at, message);
    }
}
