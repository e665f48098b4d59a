package io.quorate.internal.join;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.data.DirectoryId;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.spi.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The directories of the members and their addresses, as far as this node knows them. Owned by the loop. */
final class KnownMembers {
    private final NodeId self;
    /** The members in the settings, with their addresses. Only used while there is no cluster. */
    private final Map<NodeId, String> planned;

    private final CurrentEpoch epoch;
    /** The configurations that could be in force at the start of the admission, the newest first. */
    private List<Configuration> known = List.of();

    KnownMembers(NodeId self, Map<NodeId, String> planned, CurrentEpoch epoch) {
        this.self = self;
        this.planned = planned;
        this.epoch = epoch;
    }

    /** Returns the name of this node. */
    NodeId self() {
        return self;
    }

    /** Notes the configurations on disk that may be in force, the newest first. From now on, there is a cluster. */
    void begin(List<Configuration> newest) {
        known = newest;
    }

    /**
     * Returns the address at which a directory should listen: that of the member, or that in the settings while there
     * is no cluster. Empty if the operator has named no address yet.
     */
    Optional<String> address(Hello directory) {
        return known.isEmpty()
                ? Optional.ofNullable(planned.get(directory.node()))
                : member(DirectoryId.of(directory)).map(Member::address);
    }

    /** True if a configuration that may be in force contains the directory. Its writes must not be forgotten. */
    boolean contains(DirectoryId directory) {
        return member(directory).isPresent();
    }

    /** True if the directories include enough voters to decide something, or to elect a leader. */
    boolean canDecide(Set<DirectoryId> together) {
        List<Configuration> inForce = epoch.running().isPresent() ? running() : known;
        return inForce.stream().anyMatch(configuration -> {
            long voters = configuration.voters().stream()
                    .filter(voter -> together.contains(DirectoryId.of(voter)))
                    .count();
            Quorums quorums = configuration.quorums();
            return voters >= Math.min(quorums.prepare(), quorums.accept());
        });
    }

    private List<Configuration> running() {
        return epoch.running()
                .map(now -> List.of(now.configuration(), now.decidedConfiguration()))
                .orElse(List.of());
    }

    /**
     * Finds a member in all configurations that may be in force. The newest one may never be decided. The log may still
     * lack the one that was known at the start.
     */
    private Optional<Member> member(DirectoryId directory) {
        return member(directory, running()).or(() -> member(directory, known));
    }

    private static Optional<Member> member(DirectoryId directory, List<Configuration> configurations) {
        for (Configuration configuration : configurations) {
            if (configuration.contains(directory.node(), directory.incarnation())) {
                return configuration.member(directory.node());
            }
        }
        return Optional.empty();
    }
}
