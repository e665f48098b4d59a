package etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.ResponseHeader;
import io.quorate.api.AfterLoad;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The replicated state: every version of every key since the last compaction, and the leases.
 *
 * <p>Snapshots contain only the history. The indexes are transient, and may share its messages because those are immutable.
 */
final class Keys {
    /** Stands for a key that does not exist. etcd treats its revisions and its version as 0. */
    static final KeyValue ABSENT = KeyValue.getDefaultInstance();

    /** The approximate memory of a lease, or of a version without its key and value. */
    static final int OVERHEAD = 400;

    /** A place in the history. All changes of one transaction have the same revision. */
    record Position(long revision, long number) implements Comparable<Position> {
        static Position startOf(long revision) {
            return new Position(revision, 0);
        }

        @Override
        public int compareTo(Position other) {
            return revision != other.revision
                    ? Long.compare(revision, other.revision)
                    : Long.compare(number, other.number);
        }
    }

    long revision = 1;
    Compaction.Progress compaction = Compaction.Progress.NONE;
    Announce.Origin origin = Announce.Origin.NONE;
    final TreeMap<Long, Leases.Lease> leases = new TreeMap<>();
    final TreeMap<String, String> clientUrls = new TreeMap<>();
    private final TreeMap<Position, KeyValue> history = new TreeMap<>();

    private final transient TreeMap<ByteString, TreeMap<Position, KeyValue>> byKey = new TreeMap<>(KeyRange.ORDER);
    private final transient TreeMap<Long, TreeSet<ByteString>> byLease = new TreeMap<>();
    private transient long historyBytes;

    @AfterLoad
    void rebuildIndexes() {
        history.forEach(this::index);
    }

    static boolean isDeletion(KeyValue version) {
        return version.getVersion() == 0;
    }

    static long bytesOf(KeyValue version) {
        return OVERHEAD + version.getKey().size() + version.getValue().size();
    }

    /** Returns the memory that counts against the quota. Deletions are free, so that a full store can always be emptied. */
    long usedBytes() {
        return historyBytes + (long) OVERHEAD * leases.size();
    }

    /** Returns the number of keys, including deleted ones that still have a history. */
    int size() {
        return byKey.size();
    }

    ResponseHeader header() {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    KeyValue get(ByteString key, long atRevision) {
        return byKey.containsKey(key) ? versionAt(byKey.get(key), atRevision) : ABSENT;
    }

    /** Returns a range in the order of its keys, with {@link #ABSENT} for each key that exists only at other revisions. */
    Stream<KeyValue> scan(KeyRange range, long atRevision) {
        return range.of(byKey).values().stream().map(versions -> versionAt(versions, atRevision));
    }

    List<KeyValue> list(KeyRange range, long atRevision) {
        return scan(range, atRevision).filter(version -> !isDeletion(version)).toList();
    }

    private static KeyValue versionAt(TreeMap<Position, KeyValue> versions, long atRevision) {
        Map.Entry<Position, KeyValue> found = versions.lowerEntry(Position.startOf(atRevision + 1));
        return found == null || isDeletion(found.getValue()) ? ABSENT : found.getValue();
    }

    List<ByteString> keysOf(long lease) {
        return byLease.containsKey(lease) ? List.copyOf(byLease.get(lease)) : List.of();
    }

    NavigableMap<Position, KeyValue> historyFrom(Position first) {
        return Collections.unmodifiableNavigableMap(history.tailMap(first, true));
    }

    void write(KeyValue version) {
        revision = version.getModRevision();
        Position position = new Position(revision, history.size());
        history.put(position, version);
        index(position, version);
    }

    void delete(ByteString key, long atRevision) {
        write(KeyValue.newBuilder().setKey(key).setModRevision(atRevision).build());
    }

    private void index(Position position, KeyValue version) {
        ByteString key = version.getKey();
        long oldLease = get(key, revision).getLease();
        if (oldLease != 0) {
            byLease.get(oldLease).remove(key);
            byLease.remove(oldLease, Set.of()); // A rebuilt index has no empty sets.
        }
        if (version.getLease() != 0) {
            byLease.computeIfAbsent(version.getLease(), any -> new TreeSet<>(KeyRange.ORDER))
                    .add(key);
        }
        byKey.computeIfAbsent(key, any -> new TreeMap<>()).put(position, version);
        historyBytes += isDeletion(version) ? 0 : bytesOf(version);
    }

    /** Returns the position of the version that the given one has replaced, unless that is forgotten. */
    Optional<Position> predecessorOf(Position position) {
        return Optional.ofNullable(byKey.get(history.get(position).getKey()).lowerKey(position));
    }

    void forget(Position position) {
        KeyValue version = history.remove(position);
        byKey.get(version.getKey()).remove(position);
        byKey.remove(version.getKey(), Map.of());
        historyBytes -= isDeletion(version) ? 0 : bytesOf(version);
    }
}
