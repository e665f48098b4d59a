package io.quorate.testkit.internal.oracle;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.spi.EntryBlock;
import io.quorate.testkit.model.VoterQuorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All directories that ever existed. A lost directory still counts with its last contents, because its node may have
 * acknowledged them. A new directory of the same node is another incarnation. A directory and its older copies count
 * as one.
 */
public final class Directories {
    private final Map<NodeId, ObservedDisk> present = new TreeMap<>();
    private final List<ObservedDisk> all = new ArrayList<>();

    /** Adds the directory at a place. It may replace a lost one. */
    public void add(NodeId place, ObservedDisk content) {
        present.put(place, content);
        all.add(content);
    }

    /** Returns the current directory at a place. */
    ObservedDisk of(NodeId place) {
        return present.get(place);
    }

    /** True if this is the current directory at a place. */
    public boolean isPresent(NodeId place, ObservedDisk content) {
        return of(place) == content;
    }

    /** Returns the entry that an accept quorum of a configuration holds. */
    public Optional<EntryBlock> onAcceptQuorum(long index, Configuration configuration) {
        return all.stream()
                .filter(directory -> directory.holds(index))
                .map(directory -> directory.entry(index))
                .filter(candidate -> isHeld(index, candidate, configuration))
                .findFirst();
    }

    private boolean isHeld(long index, EntryBlock candidate, Configuration configuration) {
        return VoterQuorum.passes(
                configuration,
                configuration.quorums().accept(),
                voter -> all.stream()
                        .filter(directory -> directory.incarnation().equals(Optional.of(voter.incarnation())))
                        .anyMatch(directory -> directory.holds(index, candidate)));
    }
}
