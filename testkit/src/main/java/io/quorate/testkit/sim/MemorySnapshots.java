package io.quorate.testkit.sim;

import io.quorate.spi.SnapshotStore;
import io.quorate.spi.support.HeapSnapshots;
import io.quorate.spi.support.Randomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Snapshots in memory. In the simulator, a published snapshot survives a crash. Of a draft, a random first part
 * survives.
 */
public final class MemorySnapshots extends HeapSnapshots implements SnapshotStore {
    private long fetched;
    private long changes;

    /**
     * Returns a number that increases when a snapshot is published or deleted.
     *
     * @hidden
     */
    public long changes() {
        return changes;
    }

    /**
     * Returns the number of published snapshots from other nodes.
     *
     * @hidden
     */
    public long fetched() {
        return fetched;
    }

    void become(MemorySnapshots other) {
        addAll(other);
    }

    /**
     * Returns the published snapshots.
     *
     * @hidden
     */
    public List<Published> published() {
        List<Published> oldestFirst = new ArrayList<>(list());
        Collections.reverse(oldestFirst);
        return oldestFirst;
    }

    void crash(Randomness random) {
        cutDraft(length -> random.below(length + 1));
    }

    @Override
    protected void changed(boolean byFetch) {
        changes++;
        fetched += byFetch ? 1 : 0;
    }
}
