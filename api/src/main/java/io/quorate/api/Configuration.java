package io.quorate.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A cluster's replicated settings: its members, its protocol and its quorums. Immutable; members are sorted by id.
 *
 * <p>To change the cluster, take the current configuration from {@link Replica#status} and derive a new one, for instance
 * {@code current.withVoters("n1", "n2", "n4")}. Then pass it to {@code replica.reconfigure}. The derived configuration keeps
 * the original's {@link #id}. A request is refused if that configuration is no longer in force.
 *
 * @param id index of the log entry that made this configuration; 0 for the genesis
 * @param epoch number of hand-overs so far; 0 for the genesis
 * @param protocol name of the consensus protocol that runs this epoch, for instance {@code omnipaxos}
 * @param voters members whose promises, votes and acknowledgements count; at least one
 * @param leaving the old voters during a change in place (joint consensus): a majority of them must agree, too. Empty
 *     otherwise
 * @param learners members that receive the log but do not vote; may be empty
 * @param retain true if removed voters stay as learners
 * @param leader the node that leads the epoch's first round without an election; empty to elect one
 * @param quorums the number of voters that must answer
 * @param metadata text that the application stores with the configuration
 */
public record Configuration(
        long id,
        long epoch,
        String protocol,
        List<Member> voters,
        List<Member> leaving,
        List<Member> learners,
        boolean retain,
        Optional<NodeId> leader,
        Quorums quorums,
        Map<String, String> metadata) {

    /**
     * Sorts the members and checks the configuration.
     *
     * @throws IllegalArgumentException if there is no voter, a node is listed twice, or the quorums do not
     *     {@linkplain Quorums#fit fit}
     */
    public Configuration {
        Objects.requireNonNull(protocol, "protocol");
        Objects.requireNonNull(leader, "leader");
        voters = sorted(voters);
        leaving = sorted(leaving);
        learners = sorted(learners);
        metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a configuration needs at least one voter");
        }
        checkOnce(List.of(voters, learners));
        checkOnce(List.of(leaving, learners));
        checkAlike(voters, leaving);
        if (!quorums.fit(voters.size())) {
            throw new IllegalArgumentException("quorums of " + quorums.prepare() + " to prepare and " + quorums.accept()
                    + " to accept need not meet among " + voters.size()
                    + " voters; their sum must exceed the number of voters");
        }
    }

    private static void checkOnce(List<List<Member>> lists) {
        Map<NodeId, Member> seen = new TreeMap<>();
        for (List<Member> list : lists) {
            for (Member member : list) {
                if (seen.put(member.id(), member) != null) {
                    throw new IllegalArgumentException("node " + member.id() + " is listed twice");
                }
            }
        }
    }

    /**
     * Prevents two disjoint majorities. With {1, 2, 3A} and {1, 2, 3B}, both {1, 3A} and {2, 3B} would be majorities.
     */
    private static void checkAlike(List<Member> voters, List<Member> leaving) {
        for (Member member : leaving) {
            for (Member other : voters) {
                if (member.id().equals(other.id()) && !member.incarnation().equals(other.incarnation())) {
                    throw new IllegalArgumentException(
                            "node " + member.id() + " cannot be replaced under its own name in one step");
                }
            }
        }
    }

    /**
     * Creates a cluster's first configuration, with majority quorums, no learners and no metadata.
     *
     * @param protocol protocol name
     * @param voters the first members
     * @return the genesis configuration
     */
    public static Configuration genesis(String protocol, Collection<Member> voters) {
        return genesis(protocol, voters, Quorums.majority(voters.size()));
    }

    /**
     * Creates a cluster's first configuration, with the given quorums.
     *
     * @param protocol protocol name
     * @param voters the first members
     * @param quorums the number of voters that must agree
     * @return the genesis configuration
     */
    public static Configuration genesis(String protocol, Collection<Member> voters, Quorums quorums) {
        return new Configuration(
                0, 0, protocol, List.copyOf(voters), List.of(), List.of(), false, Optional.empty(), quorums, Map.of());
    }

    /**
     * Returns all members: voters, leaving voters and learners, each once, sorted by id.
     *
     * @return an unmodifiable list
     */
    public List<Member> members() {
        if (leaving.isEmpty() && learners.isEmpty()) {
            return voters;
        }
        List<Member> all = new ArrayList<>(voters.size() + leaving.size() + learners.size());
        all.addAll(voters);
        all.addAll(learners);
        for (Member member : leaving) {
            if (find(voters, member.id()) == null) {
                all.add(member);
            }
        }
        Collections.sort(all);
        return Collections.unmodifiableList(all);
    }

    /**
     * Returns the voters' ids, sorted.
     *
     * @return an unmodifiable list
     */
    public List<NodeId> voterIds() {
        return voters.stream().map(Member::id).toList();
    }

    /**
     * Finds a member by its id.
     *
     * @param id the member's id
     * @return the member, voter or learner; empty if there is none
     */
    public Optional<Member> member(NodeId id) {
        Member found = find(voters, id);
        found = found == null ? find(leaving, id) : found;
        return Optional.ofNullable(found == null ? find(learners, id) : found);
    }

    /** Returns null if no member has the name. Each tick of a replica asks several times, so this allocates nothing. */
    private static Member find(List<Member> members, NodeId id) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).id().equals(id)) {
                return members.get(i);
            }
        }
        return null;
    }

    /**
     * Returns whether a directory belongs to a member. A node with a member's name but another directory is not that member.
     *
     * @param id the node's name
     * @param incarnation the incarnation of its directory
     * @return true if it is a voter, a leaving voter or a learner
     */
    public boolean contains(NodeId id, UUID incarnation) {
        return member(id)
                .filter(member -> member.incarnation().equals(incarnation))
                .isPresent();
    }

    /**
     * Returns whether a node votes.
     *
     * @param id the node's id
     * @return true if it is a voter or a leaving voter
     */
    public boolean isVoter(NodeId id) {
        return has(voters, id) || has(leaving, id);
    }

    /**
     * Returns whether an in-place voter change is in progress.
     *
     * @return true while both the old and the new voters must agree
     */
    public boolean isJoint() {
        return !leaving.isEmpty();
    }

    // Derived by applications, to request a change

    /**
     * Returns a copy with the given voters. Members keep their incarnation and address. Any other name stands for a node of
     * that name that is waiting to join. Named learners become voters, and quorums become majorities. The first leader is
     * cleared if it is not among the voters.
     *
     * @param ids the names of all future voters
     * @return the requested configuration
     */
    public Configuration withVoters(String... ids) {
        List<Member> wanted = resolved(ids);
        List<Member> rest = new ArrayList<>(learners);
        rest.removeIf(learner -> wanted.stream().anyMatch(voter -> voter.id().equals(learner.id())));
        return withMembers(wanted, rest, Quorums.majority(wanted.size()))
                .withLeader(leader.filter(named -> has(wanted, named)));
    }

    /**
     * Returns a copy with the given learners.
     *
     * @param ids the names of all future learners; may be none
     * @return the requested configuration
     */
    public Configuration withLearners(String... ids) {
        return new Configuration(
                id, epoch, protocol, voters, leaving, resolved(ids), retain, leader, quorums, metadata);
    }

    /**
     * Returns a copy that keeps removed voters as learners, or does not.
     *
     * @param retain true to keep them
     * @return the requested configuration
     */
    public Configuration retaining(boolean retain) {
        return new Configuration(id, epoch, protocol, voters, leaving, learners, retain, leader, quorums, metadata);
    }

    /**
     * Returns a copy with another protocol.
     *
     * @param name the protocol name
     * @return the requested configuration
     */
    public Configuration withProtocol(String name) {
        return new Configuration(id, epoch, name, voters, leaving, learners, retain, leader, quorums, metadata);
    }

    /**
     * Returns a copy that names the next epoch's first leader. The name matters only if the change begins a new epoch and
     * the current epoch began with another leader. Otherwise the current leader continues if it remains a voter. If it does
     * not, another voter leads.
     *
     * @param name one of the future voters
     * @return the requested configuration
     */
    public Configuration withLeader(String name) {
        return withLeader(Optional.of(NodeId.of(name)));
    }

    /**
     * Returns a copy with the given quorums.
     *
     * @param wanted the number of voters that must answer
     * @return the requested configuration
     */
    public Configuration withQuorums(Quorums wanted) {
        return new Configuration(id, epoch, protocol, voters, leaving, learners, retain, leader, wanted, metadata);
    }

    /**
     * Returns a copy with the given metadata. Keep it small: a change is refused if the whole configuration exceeds 32 KiB.
     *
     * @param text keys and values
     * @return the requested configuration
     */
    public Configuration withMetadata(Map<String, String> text) {
        return new Configuration(id, epoch, protocol, voters, leaving, learners, retain, leader, quorums, text);
    }

    /**
     * Returns a copy that replaces a member's address or incarnation.
     *
     * @param known the member from now on; a member of that name must exist
     * @return the requested configuration
     */
    public Configuration withMember(Member known) {
        return new Configuration(
                id,
                epoch,
                protocol,
                replaced(voters, known),
                replaced(leaving, known),
                replaced(learners, known),
                retain,
                leader,
                quorums,
                metadata);
    }

    /**
     * Returns a copy in which a new node takes the place and the name of a member that has lost its directory. The new
     * node waits to join with an empty directory.
     *
     * @param name the member's name
     * @return the requested configuration
     * @throws IllegalArgumentException if there is no member of that name
     */
    public Configuration withReplaced(String name) {
        NodeId node = NodeId.of(name);
        if (member(node).isEmpty()) {
            throw new IllegalArgumentException(name + " is not a member, so no node can replace it");
        }
        return withMember(Member.unknown(node));
    }

    private List<Member> resolved(String... ids) {
        return Arrays.stream(ids)
                .map(NodeId::of)
                .map(node -> member(node).orElseGet(() -> Member.unknown(node)))
                .toList();
    }

    // Derived by the framework, to carry out a change

    /**
     * Returns a copy with the id of the log entry that holds it.
     *
     * @param index the index of the entry
     * @return the configuration with that id
     */
    public Configuration at(long index) {
        return new Configuration(index, epoch, protocol, voters, leaving, learners, retain, leader, quorums, metadata);
    }

    /**
     * Returns a copy with another first leader for the epoch, or with none.
     *
     * @param first the leader; empty to elect one
     * @return the configuration with that leader
     */
    public Configuration withLeader(Optional<NodeId> first) {
        return new Configuration(id, epoch, protocol, voters, leaving, learners, retain, first, quorums, metadata);
    }

    /**
     * Returns a copy with other members and without leaving voters.
     *
     * @param voting the voters
     * @param learning the learners
     * @param wanted the number of voters that must answer
     * @return the configuration with these members
     */
    public Configuration withMembers(List<Member> voting, List<Member> learning, Quorums wanted) {
        return new Configuration(id, epoch, protocol, voting, List.of(), learning, retain, leader, wanted, metadata);
    }

    /**
     * Returns a copy that begins the next epoch.
     *
     * @return the configuration with the next epoch number and without leaving voters
     */
    public Configuration nextEpoch() {
        return new Configuration(
                id, epoch + 1, protocol, voters, List.of(), learners, retain, leader, quorums, metadata);
    }

    /**
     * Returns the joint configuration on the way to this one: both sets of voters must agree.
     *
     * @param before the voters that are being replaced
     * @return the joint configuration
     */
    public Configuration joint(List<Member> before) {
        return new Configuration(id, epoch, protocol, voters, before, learners, retain, leader, quorums, metadata);
    }

    private static boolean has(List<Member> members, NodeId id) {
        return members.stream().anyMatch(member -> member.id().equals(id));
    }

    private static List<Member> replaced(List<Member> members, Member known) {
        return members.stream()
                .map(member -> member.id().equals(known.id()) ? known : member)
                .toList();
    }

    private static List<Member> sorted(Collection<Member> members) {
        return members.stream().sorted().toList();
    }
}
