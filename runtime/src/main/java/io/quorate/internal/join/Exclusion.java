package io.quorate.internal.join;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.support.Ticks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells up to which moment the voters have confirmed that a new directory is no member. Owned by the loop. */
final class Exclusion {
    /** The time in which a voter learns of a decision, and its announcement arrives here. */
    private static final int NEWS_TICKS = Ticks.ofMillis(300);

    /** The tick of the last announcement of each voter. */
    private final Map<NodeId, Long> confirmed = new TreeMap<>();

    private Optional<Configuration> newest = Optional.empty();
    private long now;

    void tick() {
        now++;
    }

    /** Notes that a node has announced a configuration without this directory. */
    void announced(NodeId by, Configuration without) {
        if (newest.filter(known -> known.id() > without.id()).isEmpty()) {
            newest = Optional.of(without);
            confirmed.put(by, now);
            confirmed.keySet().retainAll(without.voterIds());
        }
    }

    /**
     * Returns the number of ticks since the last moment at which this directory was no member for a majority of the voters;
     * {@link Long#MAX_VALUE} if there is none. A single voter may be cut off from the others.
     */
    long age() {
        int majority = newest.map(known -> known.voterIds().size() / 2 + 1).orElse(1);
        List<Long> ticks =
                confirmed.values().stream().sorted(Comparator.reverseOrder()).toList();
        return ticks.size() < majority ? Long.MAX_VALUE : now - ticks.get(majority - 1) + NEWS_TICKS;
    }
}
