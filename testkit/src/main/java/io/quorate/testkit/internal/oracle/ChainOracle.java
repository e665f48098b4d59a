package io.quorate.testkit.internal.oracle;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.support.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks the chain of decided configurations. The id of each one is its index. Within an epoch, consecutive
 * configurations share a set of voters. An epoch ends with one stop-sign, and only a node with the whole log up to it
 * runs a core of the next epoch.
 */
final class ChainOracle {
    /** All decided configurations that are entries of the log, in their order. */
    final List<Configuration> decided = new ArrayList<>();

    /** The index of the stop-sign before each epoch, by the number of the epoch. */
    private final Map<Long, Long> signs = new TreeMap<>();

    /** The indexes of the stop-signs that an operator has written. Only these may end a joint configuration. */
    private final TreeSet<Long> recoveries = new TreeSet<>();

    /** Forgets the chain, because a recovery has written a stop-sign at an index. The caller repeats the kept entries. */
    void recoveredAt(long index) {
        decided.clear();
        signs.clear();
        recoveries.tailSet(index).clear();
        recoveries.add(index);
    }

    void decided(long index, EntryBlock entry) {
        EntryKind kind = entry.kind(0);
        if (!kind.configures()) {
            return;
        }
        Configuration next = ConfigurationFormat.decode(entry.payload(0));
        Invariant.check(next.id() == index, () -> "configuration " + next.id() + " is at index " + index);
        if (!decided.isEmpty()) {
            checkNeighbours(decided.get(decided.size() - 1), next, kind == EntryKind.STOP_SIGN);
        }
        if (kind == EntryKind.STOP_SIGN) {
            signs.put(next.epoch(), index);
        }
        decided.add(next);
    }

    private void checkNeighbours(Configuration before, Configuration next, boolean stops) {
        Invariant.check(
                next.epoch() == before.epoch() + (stops ? 1 : 0), () -> "configuration " + next + " follows " + before);
        Invariant.check(
                !stops || !before.isJoint() || recoveries.contains(next.id()),
                () -> "a stop-sign while both sets of voters must agree: " + before);
        Invariant.check(
                stops || sets(before).stream().anyMatch(sets(next)::contains),
                () -> "configuration " + next + " shares no set of voters with " + before);
    }

    /** Returns the sets of voters without their addresses. */
    private static List<List<String>> sets(Configuration configuration) {
        return Stream.of(configuration.voters(), configuration.leaving())
                .filter(set -> !set.isEmpty())
                .map(set -> set.stream()
                        .map(member -> member.id() + "/" + member.incarnation())
                        .toList())
                .toList();
    }

    void runsCore(NodeId node, long epoch, ObservedDisk disk) {
        if (epoch > 0) {
            Long sign = signs.get(epoch);
            Invariant.check(sign != null, () -> node + " opens epoch " + epoch + " before its stop-sign is decided");
            Invariant.check(
                    disk.last() >= sign,
                    () -> node + " opens epoch " + epoch + " after index " + sign + ", but its log ends at "
                            + disk.last());
        }
    }
}
