package io.quorate.testkit.internal.oracle;

import io.quorate.api.EntryKind;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.spi.EntryBlock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads from the decided log which processes may apply each command without a verdict. It uses no replica's state. */
public final class TrustOracle {
    /** The list that holds after an entry, by the index of that entry. */
    private final TreeMap<Long, List<Trust.NodeProcess>> lists = new TreeMap<>();

    private long decided;
    private int firstFailures;

    public void decided(long first, EntryBlock entries) {
        for (long index = Math.max(first, decided + 1); index < first + entries.count(); index++) {
            int position = (int) (index - first);
            decided = index;
            if (entries.kind(position) == EntryKind.COMMAND && entries.sequence(position) == SystemEntry.OF_LEADER) {
                SystemEntry.find(entries.payload(position)).ifPresent(this::note);
            }
        }
    }

    private void note(SystemEntry entry) {
        if (entry instanceof Trust trust) {
            lists.put(decided, trust.processes());
        } else if (entry instanceof Verdict verdict
                && verdict.failure()
                        .filter(failure -> !failure.subject().startsWith("the migration"))
                        .isPresent()
                && !at(verdict.index()).isEmpty()) {
            firstFailures++;
            lists.put(verdict.index(), List.of());
        }
    }

    /** Forgets the entries after an index, because the cluster has lost them. */
    public void forgetAfter(long index) {
        lists.tailMap(index, false).clear();
        decided = Math.min(decided, index);
    }

    /** Returns the processes that are trusted with the command at an index. */
    public List<Trust.NodeProcess> at(long index) {
        Map.Entry<Long, List<Trust.NodeProcess>> before = lists.lowerEntry(index);
        return before == null ? List.of() : before.getValue();
    }

    /** Returns the processes that are trusted with the next command. */
    public List<Trust.NodeProcess> now() {
        return at(Long.MAX_VALUE);
    }

    /** Counts the commands that have failed while processes were trusted. */
    public int firstFailures() {
        return firstFailures;
    }
}
