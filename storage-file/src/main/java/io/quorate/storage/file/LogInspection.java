package io.quorate.storage.file;

import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogStorage;
import io.quorate.spi.Mark;
import io.quorate.spi.SnapshotStore.Published;
import io.quorate.spi.disk.Disk;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.plugin.StorageInspector.EntrySummary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Inspects the directory of a {@link FileLogStorage}. Takes no lock, reads everything and changes nothing. A running
 * replica may be in the middle of a write. A problem therefore counts only if the next inspection finds it again.
 */
public final class LogInspection {
    private static final GuardedLogger LOG = new GuardedLogger(LogInspection.class);
    private static final int LOOKS = 10;
    private static final Pattern UNREADABLE = Pattern.compile("[^ -~]+");

    private final Disk disk;
    private final LogState state = new LogState();
    private final List<Published> snapshots = new ArrayList<>();
    private final List<String> unusable = new ArrayList<>();
    private Optional<LogScan> scan = Optional.empty();
    private Optional<Tail> tail = Optional.empty();
    private Optional<String> problem = Optional.empty();
    private Optional<String> types = Optional.empty();
    private long newestSnapshot;
    private boolean isStateStored;

    private LogInspection(Disk disk) {
        this.disk = disk;
    }

    /**
     * Inspects a directory.
     *
     * @param disk the directory; neither locked nor closed
     * @return the result
     */
    public static LogInspection of(Disk disk) {
        LogInspection look = look(disk);
        for (int again = 1; again < LOOKS && look.problem.isPresent(); again++) {
            LogInspection next = look(disk);
            if (next.problem.equals(look.problem)) {
                return next;
            }
            look = next;
        }
        return look;
    }

    /**
     * Tells if a directory can be that of a {@link FileLogStorage}: it has a segment or a snapshot, or no file of another program.
     *
     * @param disk the directory; neither locked nor closed
     * @return true if an inspection can judge it
     * @throws IOException if this user may not read the directory or its log, which is not damage
     */
    public static boolean recognizes(Disk disk) throws IOException {
        List<String> names = disk.list();
        for (String name : names) {
            if (SegmentHeader.number(name) > 0 || SnapshotHeader.index(name) > 0 || name.equals(TypesFile.NAME)) {
                checkAccess(disk, name);
            }
        }
        return names.stream().anyMatch(name -> SegmentHeader.number(name) > 0 || SnapshotHeader.index(name) > 0)
                || names.stream().allMatch(LogScan::isHarmless);
    }

    /**
     * Returns a storage that only reads, also beside a running replica.
     *
     * @param disk the directory; neither locked nor closed
     * @return the storage, not yet recovered
     */
    public static LogStorage view(Disk disk) {
        return new LogView(disk);
    }

    private static void checkAccess(Disk disk, String name) throws AccessDeniedException {
        try {
            disk.openToRead(name).close();
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            LOG.debug("{}/{} cannot be opened; the inspection reports it", disk.path(), name, e);
        }
    }

    private static LogInspection look(Disk disk) {
        LogInspection look = new LogInspection(disk);
        look.lookAtLog();
        look.lookAtSnapshots();
        Optional<IOException> ofTypes = look.lookAtTypes();
        look.lookForGap();
        ofTypes.ifPresent(look::found); // Comes last, because its message says that the log is intact.
        return look;
    }

    private void lookAtLog() {
        try (SegmentReader reader = new SegmentReader(disk)) {
            LogScan begun = new LogScan(disk, reader, state);
            scan = Optional.of(begun);
            tail = begun.run();
            checkUse();
        } catch (IOException e) {
            found(e);
        }
    }

    /**
     * Reports a directory that was used, but has no log. Here, a start cannot know if the log was deleted, because an
     * earlier start may have failed before its first write. The other members then refuse the node.
     */
    private void checkUse() throws IOException {
        if (state.segments.isEmpty() && disk.list().contains(RealDisk.LOCK)) {
            throw new IOException(disk.path() + ": a replica has used this directory, but there is no segment of the"
                    + " log. If the node was a member, its log was deleted. Do not put back an older copy of it."
                    + " Replace the node while the other members serve clients, and otherwise see docs/disaster.md."
                    + " To replace it, run on the machine of another member: quorate admin --connect HOST:PORT reconfigure"
                    + " --replace NODE");
        }
    }

    private void lookAtSnapshots() {
        try {
            for (String name : SnapshotFiles.names(disk)) {
                lookAtSnapshot(name);
            }
        } catch (IOException e) {
            found(e);
        }
    }

    private void lookAtSnapshot(String name) {
        try (SnapshotReader reader = new SnapshotReader(disk, name)) {
            Published found = reader.verify();
            SnapshotFiles.checkName(disk, name, found.snapshot().mark());
            newestSnapshot = found.snapshot().mark().index();
            snapshots.add(found);
        } catch (IOException e) {
            unusable.add(name);
            found(e);
        }
    }

    /** A database takes the place of a snapshot. Only its application can tell where it ends. */
    private void lookForGap() {
        long base = state.base().index();
        if (problem.isEmpty() && base > newestSnapshot && !isStateStored) {
            problem = Optional.of(disk.path() + ": the log begins after index " + base + ", but "
                    + (newestSnapshot == 0 ? "there is no snapshot" : "the newest snapshot ends at " + newestSnapshot));
        }
    }

    /** Returns the reason why the types cannot be used. Types without a log do not count. */
    private Optional<IOException> lookAtTypes() {
        if (state.segments.isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<byte[]> read = TypesFile.read(disk);
            isStateStored = read.filter(TypesFile::saysStateIsStored).isPresent();
            types = read.map(content -> String.format(
                    Locale.ROOT, "%,d bytes, checksum %08x", content.length, Checksum.of(ByteBuffer.wrap(content))));
            return Optional.empty();
        } catch (IOException e) {
            types = Optional.of(TypesFile.NAME + " cannot be used");
            return Optional.of(e);
        }
    }

    private void found(IOException e) {
        problem = problem.or(() -> Optional.of(FileErrors.explain(e)));
    }

    /**
     * Returns the first problem.
     *
     * @return the problem and its place; empty if there is none
     */
    public Optional<String> problem() {
        return problem;
    }

    /**
     * Returns the content of the directory as text for operators. If there is a problem, the text covers the readable
     * part.
     *
     * @return the text, several lines
     */
    public String report() {
        List<String> lines = new ArrayList<>();
        lines.add(disk.path());
        if (state.segments.isEmpty()) {
            lines.add("  log        no segment");
        } else {
            reportLog(lines);
        }
        snapshots.forEach(snapshot -> lines.add("  snapshot   " + line(snapshot)));
        unusable.forEach(name -> lines.add("  snapshot   " + name + " cannot be used"));
        types.ifPresent(text -> lines.add("  types      " + text));
        if (isStateStored) {
            lines.add(
                    "  state      in a database, which was not checked. The node compares it with the log at its start");
        }
        lines.add("  problem    " + problem.orElse("none"));
        return String.join("\n", lines) + "\n";
    }

    /**
     * Describes single entries. If two nodes give different summaries for an index, they have different entries there.
     *
     * @param disk the directory; neither locked nor closed
     * @param from the index of the first entry
     * @param count the maximum number of entries
     * @return the existing entries
     * @throws IOException if the entries cannot be read
     */
    public static List<EntrySummary> entries(Disk disk, long from, int count) throws IOException {
        LogState state = of(disk).state;
        long first = Math.max(from, state.base().index() + 1);
        List<EntrySummary> found = new ArrayList<>();
        try (SegmentReader reader = new SegmentReader(disk)) {
            EntryReader entries = new EntryReader(state, reader);
            for (long index = first; index <= state.last() && index - first < count; index++) {
                found.add(summary(index, entries.read(index, index, Integer.MAX_VALUE)));
            }
        }
        return found;
    }

    private static EntrySummary summary(long index, EntryBlock entry) {
        ByteBuffer payload = entry.payload(0);
        return new EntrySummary(
                index, entry.kind(0), entry.round(0), entry.proposal(0), payload.remaining(), Checksum.of(payload));
    }

    /**
     * Returns the content of the directory for programs.
     *
     * @return texts, numbers, and lists and maps of them
     */
    public Map<String, ?> values() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("directory", disk.path());
        values.put("segments", state.segments.size());
        values.put(
                "bytes", state.segments.stream().mapToLong(SegmentHeader::size).sum());
        values.put("base", state.base().index());
        values.put("last", state.last());
        values.put(
                "snapshots",
                snapshots.stream()
                        .map(one -> Map.of(
                                "index", one.snapshot().mark().index(),
                                "round", one.snapshot().mark().round(),
                                "bytes", one.snapshot().length(),
                                "checksum",
                                        String.format(
                                                Locale.ROOT,
                                                "%08x",
                                                one.snapshot().checksum())))
                        .toList());
        return values;
    }

    private void reportLog(List<String> lines) {
        SegmentHeader oldest = state.segments.get(0);
        SegmentHeader newest = state.segments.get(state.segments.size() - 1);
        long bytes = state.segments.stream().mapToLong(SegmentHeader::size).sum();
        Mark base = state.base();
        lines.add(String.format(
                Locale.ROOT,
                "  segments   %d, %,d bytes: %s to %s",
                state.segments.size(),
                bytes,
                oldest.name(),
                newest.name()));
        lines.add(String.format(
                Locale.ROOT,
                "  frames     %d, the last is number %d",
                scan.map(LogScan::frames).orElse(0L),
                state.nextSequence - 1));
        lines.add(String.format(
                Locale.ROOT,
                "  log        begins after index %d of round %d, ends at index %d: %d entries",
                base.index(),
                base.round(),
                state.last(),
                state.last() - base.index()));
        state.cells()
                .forEach((cell, content) -> lines.add(String.format(
                        Locale.ROOT, "  cell       %s, %d bytes: %s", cell, content.length, readable(content))));
        tail.ifPresent(end -> lines.add(String.format(
                Locale.ROOT,
                "  end        at offset %d of %s%s",
                end.end(),
                end.segment().name(),
                end.torn() > 0 ? ", followed by an unfinished write, which the next start removes" : "")));
    }

    private static String line(Published found) {
        return String.format(
                Locale.ROOT,
                "index %d of round %d, %s, %,d bytes, checksum %08x",
                found.snapshot().mark().index(),
                found.snapshot().mark().round(),
                found.fetched() ? "fetched" : "taken",
                found.snapshot().length(),
                found.snapshot().checksum());
    }

    /** Returns the readable text in a cell, for instance the names of nodes and protocols. */
    private static String readable(byte[] content) {
        return UNREADABLE
                .splitAsStream(new String(content, StandardCharsets.ISO_8859_1))
                .filter(part -> part.length() > 1)
                .collect(Collectors.joining(" "));
    }
}
