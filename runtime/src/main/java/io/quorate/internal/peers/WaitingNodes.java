package io.quorate.internal.peers;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.DirectoryId;
import io.quorate.spi.Hello;
import io.quorate.spi.support.Ticks;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes that send messages but are no members: new ones, and removed ones that still run. Several can have the same
 * name. Owned by the loop.
 */
public final class WaitingNodes {
    private static final long FORGOTTEN_TICKS = Ticks.ofMillis(10_000);
    /** A node that runs sends a message twice a second at least. */
    private static final long SILENT_TICKS = Ticks.ofMillis(1_500);

    private static final int MAX_WAITING = 64;
    /**
     * The highest number of waiting nodes that have not answered yet at their own address. This node connects to those
     * addresses, so an attacker must not be able to name many.
     */
    private static final int MAX_UNCONFIRMED = 8;

    private static final long UNCONFIRMED_TICKS = Ticks.ofMillis(1_000);

    /** The nodes in the order in which they began to wait. */
    private final Map<DirectoryId, Waiting> waiting = new LinkedHashMap<>();

    private long now;

    private static final class Waiting {
        final Hello hello;
        final long since;
        long heard;
        boolean isNew;
        boolean isConfirmed;

        Waiting(Hello hello, long since) {
            this.hello = hello;
            this.since = since;
        }

        Member member() {
            return new Member(hello.node(), hello.incarnation(), hello.address());
        }
    }

    /** Advances time by one tick. */
    void tick() {
        now++;
        if (!waiting.isEmpty()) {
            waiting.values().removeIf(one -> now - one.heard > FORGOTTEN_TICKS);
        }
    }

    /**
     * Notes a message of a node that is no member. Notes only a few nodes that have not {@linkplain #answered answered} at
     * their address. After a second, such a node may give way to the next one.
     *
     * @param isNew true if its directory has never belonged to a cluster
     * @return true if the node was not known, or has another address or start than before
     */
    public boolean heard(Hello from, boolean isNew) {
        Waiting known = waiting.get(DirectoryId.of(from));
        boolean isNews = known == null || !known.hello.equals(from);
        if (isNews) {
            if (known == null && !makeRoom()) {
                return false;
            }
            // Only one process can listen at an address.
            waiting.values()
                    .removeIf(one -> one.hello.node().equals(from.node())
                            && one.hello.address().equals(from.address()));
            known = new Waiting(from, now);
            waiting.put(DirectoryId.of(from), known);
        }
        known.heard = now;
        known.isNew = isNew;
        return isNews;
    }

    private boolean makeRoom() {
        List<Waiting> unconfirmed =
                waiting.values().stream().filter(one -> !one.isConfirmed).toList();
        if (unconfirmed.size() < MAX_UNCONFIRMED) {
            return waiting.size() < MAX_WAITING;
        }
        Optional<Waiting> oldest = unconfirmed.stream()
                .filter(one -> now - one.since > UNCONFIRMED_TICKS)
                .min(Comparator.comparingLong(one -> one.since));
        oldest.ifPresent(one -> waiting.remove(DirectoryId.of(one.hello)));
        return oldest.isPresent();
    }

    /** Notes that a node has answered at its own address. Counts for one waiting node of each address. */
    public void answered(Hello peer) {
        boolean isTaken = waiting.values().stream()
                .anyMatch(one -> one.isConfirmed && one.hello.address().equals(peer.address()));
        Waiting known = waiting.get(DirectoryId.of(peer));
        if (!isTaken && known != null && known.hello.equals(peer)) {
            known.isConfirmed = true;
        }
    }

    /** Notes that a node is a member, so that it waits no longer. */
    void joined(Member member) {
        waiting.remove(DirectoryId.of(member));
    }

    /** Returns the introduction of a directory that waits. */
    Optional<Hello> hello(DirectoryId directory) {
        return Optional.ofNullable(waiting.get(directory)).map(one -> one.hello);
    }

    /** True if a node waits with a directory that has never belonged to a cluster. */
    public boolean isNew(Member node) {
        Waiting known = waiting.get(DirectoryId.of(node));
        return known != null && known.isNew;
    }

    /** True if a node with a name runs, and its directory has never belonged to a cluster. */
    public boolean runsAnew(NodeId name) {
        return waiting.values().stream().anyMatch(one -> one.hello.node().equals(name) && rank(one) == 0);
    }

    /** True if a node waits that listens at an address. */
    public boolean hasAddress(String address) {
        return waiting.values().stream().anyMatch(one -> one.hello.address().equals(address));
    }

    /**
     * Returns the nodes that an operator can mean by a name. A running node comes before a silent one, and a new directory
     * before a removed one, because nobody starts a new node unless it is to be added.
     *
     * @return the nodes of the first rank, as future members; more than one if the name is unclear
     */
    public List<Member> meant(NodeId name) {
        List<Waiting> namesakes = waiting.values().stream()
                .filter(one -> one.hello.node().equals(name))
                .toList();
        int first = namesakes.stream().mapToInt(this::rank).min().orElse(0);
        return namesakes.stream()
                .filter(one -> rank(one) == first)
                .map(Waiting::member)
                .toList();
    }

    private int rank(Waiting node) {
        return (now - node.heard > SILENT_TICKS ? 2 : 0) + (node.isNew ? 0 : 1);
    }

    /** Returns the first node that is {@linkplain #meant meant} by each name, sorted. */
    public List<Member> oneForEachName() {
        return waiting.isEmpty()
                ? List.of()
                : waiting.keySet().stream()
                        .map(DirectoryId::node)
                        .distinct()
                        .sorted()
                        .map(name -> meant(name).get(0))
                        .toList();
    }
}
