package io.quorate.raft;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * All nodes to which a leader sends its log: the members of the newest configuration, and for a while the removed ones.
 * Removed members must learn of their removal. They are needed again if the removal is not decided in the end.
 */
final class Peers {
    private final Server server;
    private final TreeMap<NodeId, Progress> all = new TreeMap<>();
    /**
     * The removed members in {@code all}, with the tick at which the leader forgets them. NEVER until the removal is
     * decided.
     */
    private final TreeMap<NodeId, Long> dropped = new TreeMap<>();

    private static final long NEVER = Long.MAX_VALUE;

    Peers(Server server) {
        this.server = server;
    }

    /** Adopts another configuration. Another incarnation of a node is a new peer. */
    void become(Membership membership) {
        TreeSet<NodeId> leaving = new TreeSet<>(all.keySet());
        for (Member member : membership.peers()) {
            leaving.remove(member.id());
            dropped.remove(member.id());
            Progress known = all.get(member.id());
            if (known == null || !known.incarnation().equals(member.incarnation())) {
                all.put(member.id(), new Progress(member.incarnation(), server.settings, server.log, server.now()));
            }
        }
        leaving.forEach(gone -> dropped.putIfAbsent(gone, NEVER));
    }

    /** Forgets removed members after their removal is decided: once they know it, or after an election timeout. */
    void forget() {
        if (dropped.isEmpty() || server.configuring()) {
            return;
        }
        dropped.replaceAll((node, at) -> at == NEVER ? server.now() + server.settings.electionTicks() : at);
        long removal = server.log.configured();
        dropped.entrySet().removeIf(gone -> {
            boolean done = gone.getValue() <= server.now() || get(gone.getKey()).knowsDecided(removal);
            if (done) {
                all.remove(gone.getKey());
            }
            return done;
        });
    }

    /** Returns the state of a voter. Every voter except this node is a peer. */
    Progress get(NodeId peer) {
        return all.get(peer);
    }

    Optional<Progress> find(NodeId peer) {
        return Optional.ofNullable(all.get(peer));
    }

    /** Returns the other voter with the longest confirmed log. */
    Optional<NodeId> best() {
        return server.membership().otherVoters().stream()
                .max(Comparator.comparingLong(voter -> get(voter).match()));
    }

    boolean any(Predicate<Progress> test) {
        return all.values().stream().anyMatch(test);
    }

    void each(Consumer<Progress> action) {
        all.values().forEach(action);
    }

    void each(BiConsumer<NodeId, Progress> action) {
        all.forEach(action);
    }
}
