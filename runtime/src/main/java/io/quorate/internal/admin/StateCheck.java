package io.quorate.internal.admin;

import io.quorate.api.NodeId;
import io.quorate.internal.health.StateReports;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Digests of the whole replicated state, which all members computed at one index of the log.
 *
 * @param index of the entry that asked for them
 * @param digests one for each member; empty text for a member that has not reported in time, and {@code damaged} for one that
 *     could not read its database
 */
public record StateCheck(long index, SortedMap<NodeId, String> digests) {
    /** Copies the map. */
    public StateCheck {
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }

    /**
     * True if all members have reported.
     *
     * @return false if a digest is missing
     */
    public boolean isComplete() {
        return !digests.containsValue("");
    }

    /**
     * True if no two members have reported different digests, and none has reported damage.
     *
     * @return false if states differ
     */
    public boolean isEqual() {
        return !digests.containsValue(StateReports.DAMAGED)
                && digests.values().stream()
                                .filter(digest -> !digest.isEmpty())
                                .distinct()
                                .count()
                        <= 1;
    }
}
