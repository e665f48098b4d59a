package io.quorate.internal.snapshot;

import io.quorate.api.NodeId;
import io.quorate.internal.state.SnapshotPolicy;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides how much of the log a replica with a stored state keeps for others. Its own commits need almost none of it, but
 * a member that misses one entry needs the whole database. Owned by the loop.
 *
 * <p>Each member and each snapshot <em>claims</em> the entries after an index, even a member that is down. A claim
 * ends when these entries exceed {@code max-log-entries} or {@code max-log-bytes}. A transfer raises the limit by twice
 * the size of its snapshot. Otherwise, the receiver of a large one might need the next one as soon as it has arrived.
 */
final class LogRetention {
    private final SnapshotPolicy policy;
    private final LogSizeIndex size;

    /** The index after which each other member claims the entries. */
    private final Map<NodeId, Long> held = new TreeMap<>();

    private boolean knowsMembers;
    private long extraBytes;
    private long base;
    private long last;

    LogRetention(SnapshotPolicy policy, LogSizeIndex size) {
        this.policy = policy;
        this.size = size;
    }

    /** Notes the entry before the log, and its last one. */
    void logIs(long newBase, long newLast) {
        base = newBase;
        last = newLast;
    }

    void logBeginsAfter(long newBase) {
        logIs(newBase, Math.max(last, newBase));
    }

    /**
     * Notes the reports of the others. A member that has not reported since the start may need the whole log. So does a
     * reachable one that lags behind it, until it has a snapshot. The others keep a margin, because a restarted member
     * may no longer know that its last entries are decided, and then asks for them again.
     */
    void members(Set<NodeId> all, Map<NodeId, Long> reachable) {
        knowsMembers = true;
        held.keySet().retainAll(all);
        all.forEach(member -> held.putIfAbsent(member, base));
        reachable.forEach((member, index) -> held.put(member, Math.max(base, index - policy.margin())));
    }

    /** Notes the size of the largest snapshot that is being exported or sent; 0 if there is none. */
    void transferring(long bytes) {
        boolean isOver = bytes == 0 && !exceedsPolicy(base);
        extraBytes = isOver ? 0 : Math.max(extraBytes, 2 * bytes);
    }

    /** Returns the last entry that no other member claims. */
    long unclaimedByMembers() {
        long lowest = knowsMembers ? Long.MAX_VALUE : base;
        for (long after : held.values()) {
            lowest = Math.min(lowest, unclaimed(after));
        }
        return lowest;
    }

    /** Returns an index if the log can still keep the entries after it; otherwise the highest number. */
    long unclaimed(long after) {
        boolean isTooLong = extraBytes > 0 ? size.after(after) > policy.maxBytes() + extraBytes : exceedsPolicy(after);
        return after < base || isTooLong ? Long.MAX_VALUE : after;
    }

    private boolean exceedsPolicy(long after) {
        return last - after > policy.maxEntries() || size.after(after) > policy.maxBytes();
    }
}
