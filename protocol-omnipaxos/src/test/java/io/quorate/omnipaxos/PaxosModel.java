package io.quorate.omnipaxos;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryRange;
import io.quorate.spi.support.Quorum;
import io.quorate.testsupport.model.BrokenRule;
import io.quorate.testsupport.model.ModelLog;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The safety rules of OmniPaxos as a program. Read it beside the paper, or beside {@code docs/internals/omnipaxos.md},
 * to which each {@link Rule} refers.
 *
 * <p>A state consists of the disks of all nodes and of everything that was ever sent. Each action returns the next
 * state, or throws a {@link BrokenRule}. Three things need no action:
 *
 * <ul>
 *   <li>A lost or late message is one that no node uses, or uses later.
 *   <li>After a crash, a node continues with its disk. Its former leadership never acts again.
 *   <li>An entry is decided as soon as enough disks have it, even if no node knows that yet.
 * </ul>
 *
 * @param rules the quorums, and the rules that are in force
 * @param nodes the disks
 * @param sent the messages of each ballot
 * @param known what the nodes know of the decided entries
 */
record PaxosModel(Rules rules, SortedMap<NodeId, Node> nodes, SortedMap<Ballot, Sent> sent, PaxosKnowledge known) {
    /** A rule, with the anchor of its explanation. */
    enum Rule {
        PROMISE("promise"),
        NEW_BALLOT("new-ballot"),
        WHOLE_LOG("whole-log"),
        BEST_LOG("best-log"),
        PREFIX("prefix"),
        COMPLETE("complete"),
        NO_TRUNCATION("no-truncation"),
        COMPACT_DECIDED("compact-decided"),
        KEEP_ENTRIES("keep-entries"),
        STOP_SIGN_LAST("stop-sign-last"),
        DURABLE_PROMISE("durable-promise"),
        DURABLE_PREPARE("durable-prepare"),
        DURABLE_ACCEPTED("durable-accepted"),
        DECIDED("leader-disk"),
        LEARNED_INDEX("learned-index"),
        SETTLED("early-settled"),
        LEADER_DISK("both-disks"),
        FOLLOWER_DISK("both-disks"),
        PAIR_DECIDES("pair-quorum"),
        PAIR_CONFIRMS("pair-quorum"),
        WITHIN_HELD("held-ballot"),
        READER_PROMISE("reader-promise"),
        READ_DECIDED("read-index"),
        READ_HELD("read-held"),
        SYNCHRONIZED("decided-in-log");

        private final String anchor;
        private final BrokenRule broken;

        Rule(String anchor) {
            this.anchor = anchor;
            broken = new BrokenRule(this + ", see docs/internals/omnipaxos.md#" + anchor);
        }

        String anchor() {
            return anchor;
        }
    }

    /** The quorums, and the rules that a test has removed. */
    record Rules(Quorum prepare, Quorum accept, Set<Rule> removed) {
        void require(Rule rule, boolean holds) {
            if (!holds && !removed.contains(rule)) {
                throw rule.broken;
            }
        }
    }

    /**
     * The disk of a node.
     *
     * @param promise the highest promised ballot
     * @param accepted the ballot in which the log was last synchronized
     * @param log the log, including the entries that only a snapshot contains
     * @param restored the last entry that came in a snapshot of another node; later ballots never replace entries up to
     *     it
     */
    record Node(Ballot promise, Ballot accepted, ModelLog log, long restored) {
        boolean hasBetterLogThan(Node other) {
            int order = accepted.compareTo(other.accepted);
            return order > 0 || (order == 0 && log.last() > other.log.last());
        }

        /** Returns the log after this node has replaced its entries by those of another log. */
        ModelLog adopt(ModelLog other) {
            return log.upTo(restored).then(other);
        }
    }

    /**
     * Everything that was sent in one ballot.
     *
     * @param promises the disks with which nodes have promised
     * @param log the leader's log; empty before the ballot leads
     * @param begin the last index of that log when the ballot began to lead
     * @param accepted the last index that each node has accepted
     */
    record Sent(
            SortedMap<NodeId, Set<Node>> promises,
            Optional<ModelLog> log,
            long begin,
            SortedMap<NodeId, Long> accepted) {
        static final Sent NOTHING = new Sent(new TreeMap<>(), Optional.empty(), 0, new TreeMap<>());

        Sent promised(NodeId id, Node node) {
            Set<Node> all = new LinkedHashSet<>(promises.getOrDefault(id, Set.of()));
            return all.add(node) ? new Sent(with(promises, id, all), log, begin, accepted) : this;
        }

        Sent led(ModelLog by) {
            return new Sent(promises, Optional.of(by), by.last(), accepted);
        }

        Sent appended(ModelLog longer) {
            return new Sent(promises, Optional.of(longer), begin, accepted);
        }

        Sent accepted(NodeId id, long last) {
            long max = Math.max(last, accepted.getOrDefault(id, 0L));
            return new Sent(promises, log, begin, with(accepted, id, max));
        }

        /** Returns the entries that an accept quorum has accepted. */
        ModelLog decided(Quorum quorum) {
            return log.map(all -> all.upTo(quorum.agreed(node -> accepted.getOrDefault(node, 0L))))
                    .orElse(ModelLog.EMPTY);
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        nodes.forEach((id, node) -> text.append("\n    ").append(id).append(' ').append(node));
        sent.forEach((ballot, all) ->
                text.append("\n    ").append(ballot).append(' ').append(all));
        return text.append("\n    ").append(known).toString();
    }

    /** Returns the beginning of an epoch. All voters have accepted the same ballot and the same log. */
    static PaxosModel begin(Rules rules, Collection<NodeId> voters, Ballot first, ModelLog log) {
        SortedMap<NodeId, Node> nodes = new TreeMap<>();
        Sent sent = Sent.NOTHING.led(log);
        for (NodeId voter : voters) {
            nodes.put(voter, new Node(first, first, log, log.last()));
            sent = sent.accepted(voter, log.last());
        }
        return new PaxosModel(rules, nodes, with(new TreeMap<>(), first, sent), PaxosKnowledge.NONE);
    }

    /** A node promises a ballot. It promises again if its log has changed since. */
    PaxosModel promise(NodeId id, Ballot ballot) {
        Node node = nodes.get(id);
        rules.require(Rule.PROMISE, ballot.compareTo(node.promise) >= 0);
        Node after = new Node(ballot, node.accepted, node.log, node.restored);
        return with(id, after).with(ballot, sent(ballot).promised(id, after));
    }

    /**
     * The owner of a ballot begins to lead. Its log is the best one of a prepare quorum.
     *
     * @param best its own disk, or one with which a node has promised the ballot
     */
    PaxosModel lead(Ballot ballot, Node best, ModelLog log) {
        Sent before = sent(ballot);
        Node own = nodes.get(ballot.owner().orElseThrow());
        rules.require(Rule.NEW_BALLOT, before.log.isEmpty() && own.promise.equals(ballot));
        rules.require(
                Rule.BEST_LOG,
                !own.hasBetterLogThan(best)
                        && rules.prepare.reached(voter -> before.promises.getOrDefault(voter, Set.of()).stream()
                                .anyMatch(disk -> !disk.hasBetterLogThan(best))));
        rules.require(Rule.WHOLE_LOG, log.equals(own.adopt(best.log)));
        return with(ballot, before.led(log));
    }

    /** Returns the disks whose logs the owner of a ballot may use: its own one, and those in promises. */
    Stream<Node> disks(Ballot ballot) {
        return Stream.concat(
                Stream.of(nodes.get(ballot.owner().orElseThrow())),
                sent(ballot).promises.values().stream().flatMap(Set::stream));
    }

    /** The leader of a ballot makes its log longer. */
    PaxosModel append(Ballot ballot, ModelLog log) {
        Sent before = sent(ballot);
        rules.require(Rule.PREFIX, before.log.isPresent() && log.startsWith(before.log.get()));
        rules.require(Rule.STOP_SIGN_LAST, !before.log.orElseThrow().has(EntryKind.STOP_SIGN));
        return with(ballot, before.appended(log));
    }

    /** A node makes its log equal to the beginning of the leader's log, and says so. */
    PaxosModel accept(NodeId id, Ballot ballot, ModelLog log) {
        Node node = nodes.get(id);
        Sent by = sent(ballot);
        rules.require(Rule.PROMISE, ballot.equals(node.promise));
        rules.require(
                Rule.PREFIX,
                by.log.isPresent() && log.equals(node.adopt(by.log.get().upTo(log.last()))));
        rules.require(Rule.COMPLETE, log.last() >= by.begin);
        rules.require(Rule.NO_TRUNCATION, !ballot.equals(node.accepted) || log.last() >= node.log.last());
        return with(id, new Node(node.promise, ballot, log, node.restored)).with(ballot, by.accepted(id, log.last()));
    }

    /** A node replaces the beginning of its log by a snapshot of another node, which ends at an index. */
    PaxosModel restore(NodeId id, long index, ModelLog log) {
        Node node = nodes.get(id);
        rules.require(Rule.COMPACT_DECIDED, decided().startsWith(log.upTo(index)));
        rules.require(Rule.KEEP_ENTRIES, log.equals(log.upTo(index).then(node.log)));
        PaxosModel next = with(id, new Node(node.promise, node.accepted, log, index));
        return node.accepted.equals(node.promise)
                ? next.with(node.accepted, sent(node.accepted).accepted(id, log.last()))
                : next;
    }

    /** The leader of a ballot learns of a decision, and may tell any node. */
    PaxosModel announce(Ballot ballot, ModelLog log) {
        return decide(log).with(known.decidedByLeader(ballot, log));
    }

    /**
     * A follower decides entries because of a Decide. The leader may only have sent them, so the follower's log may lack them or differ.
     *
     * @param accepted the accepted round in the follower's memory
     * @param log the log in its memory, which need not be durable
     */
    PaxosModel follow(Ballot accepted, ModelLog log, Ballot ballot, long announced) {
        rules.require(Rule.SYNCHRONIZED, accepted.equals(ballot));
        return with(known.decided(log.upTo(announced)));
    }

    /** The leader of a ballot sends Held. */
    PaxosModel hold(Ballot ballot, NodeId follower, long index) {
        NodeId leader = ballot.owner().orElseThrow();
        ModelLog log = sent(ballot).log.orElseThrow();
        rules.require(Rule.LEADER_DISK, index <= sent(ballot).accepted.getOrDefault(leader, 0L));
        rules.require(Rule.PAIR_DECIDES, rules.accept.reached(List.of(leader, follower)::contains));
        boolean configures = log.entries().from(decided().last() + 1).runs().stream()
                .anyMatch(run -> run.kind() == EntryKind.CONFIGURATION);
        rules.require(Rule.SETTLED, !configures && !log.has(EntryKind.STOP_SIGN));
        return with(known.told(ballot, follower, index));
    }

    /** A follower decides entries because of a Held of the ballot that it has promised. */
    PaxosModel complete(NodeId id, Ballot promise, ModelLog log) {
        Node node = nodes.get(id);
        rules.require(Rule.WITHIN_HELD, log.last() <= known.heldFor(promise, id));
        rules.require(Rule.FOLLOWER_DISK, node.accepted.equals(promise) && node.log.startsWith(log));
        return with(known.decided(log));
    }

    /** A read begins at a follower, which notes its promise. */
    PaxosModel ask(NodeId id) {
        return with(known.asked(id, nodes.get(id).promise));
    }

    /** The leader of a ballot answers that read without asking another node. */
    PaxosModel grant(Ballot ballot, long index) {
        PaxosKnowledge.Read read = known.read().orElseThrow();
        rules.require(Rule.PROMISE, ballot.equals(nodes.get(ballot.owner().orElseThrow()).promise));
        checkEarlyRead(ballot, read.follower(), read.ballot());
        checkReadIndex(ballot, index);
        return with(known.granted(index));
    }

    void checkEarlyRead(Ballot ballot, NodeId follower, Ballot promise) {
        boolean needsFollower = rules.prepare.reached(voter -> !ballot.isOf(voter));
        rules.require(Rule.READER_PROMISE, promise.equals(ballot) || !needsFollower);
        rules.require(
                Rule.PAIR_CONFIRMS, !rules.prepare.reached(voter -> !ballot.isOf(voter) && !voter.equals(follower)));
    }

    void checkReadIndex(Ballot ballot, long index) {
        rules.require(Rule.READ_DECIDED, index >= Math.max(sent(ballot).begin, known.leaderIndex(ballot)));
        rules.require(Rule.READ_HELD, index >= known.highestHeld(ballot));
    }

    /** A test writes the disk of a node, as if the node had accepted this log in an earlier ballot. */
    PaxosModel given(NodeId id, Ballot promise, Ballot accepted, ModelLog log) {
        Sent before = sent(accepted);
        ModelLog led = before.log.filter(longer -> longer.last() > log.last()).orElse(log);
        return with(id, new Node(promise, accepted, log, 0))
                .with(promise, sent(promise))
                .with(accepted, before.appended(led).accepted(id, log.last()));
    }

    /**
     * Removes the rules that need equal decided entries on all nodes. That holds only if all nodes keep their disks. A
     * node keeps its decided entries, even if those of the leader differ.
     */
    PaxosModel withLostWrites() {
        Set<Rule> all = EnumSet.of(Rule.DECIDED, Rule.COMPACT_DECIDED, Rule.PREFIX, Rule.WHOLE_LOG);
        all.addAll(EnumSet.of(Rule.SETTLED, Rule.FOLLOWER_DISK));
        all.addAll(rules.removed);
        return new PaxosModel(new Rules(rules.prepare, rules.accept, all), nodes, sent, known);
    }

    // Claims of a node. They change nothing.

    /** A node applies entries to its state machine. */
    PaxosModel decide(ModelLog log) {
        rules.require(Rule.DECIDED, decided().startsWith(log));
        return this;
    }

    /** A node tells others that ballots up to its promise have decided entries up to an index. */
    PaxosModel learn(Ballot promise, long index) {
        rules.require(
                Rule.LEARNED_INDEX,
                sent.entrySet().stream()
                        .anyMatch(one -> one.getKey().compareTo(promise) <= 0
                                && one.getValue().decided(rules.accept).last() >= index));
        return this;
    }

    /** A node sends a Prepare of its own ballot. */
    PaxosModel prepared(NodeId id, Ballot ballot) {
        rules.require(Rule.DURABLE_PREPARE, nodes.get(id).promise.compareTo(ballot) >= 0);
        return this;
    }

    /** A node sends a Promise with the position of its log. */
    PaxosModel promised(NodeId id, Ballot ballot, Ballot accepted, long last) {
        rules.require(
                Rule.DURABLE_PROMISE,
                sent(ballot).promises.getOrDefault(id, Set.of()).stream()
                        .anyMatch(disk -> disk.accepted.equals(accepted) && disk.log.last() == last));
        return this;
    }

    /** A node sends Accepted. */
    PaxosModel accepted(NodeId id, Ballot ballot, long last) {
        rules.require(Rule.DURABLE_ACCEPTED, sent(ballot).accepted.getOrDefault(id, -1L) >= last);
        return this;
    }

    /** The leader of a ballot sends entries. */
    PaxosModel sent(Ballot ballot, EntryRange entries) {
        EntryRange own = sent(ballot).log.orElse(ModelLog.EMPTY).entries();
        rules.require(
                Rule.PREFIX, own.from(entries.first()).upTo(entries.last()).equals(entries));
        return this;
    }

    /** Returns the longest log that an accept quorum has accepted in one ballot. */
    ModelLog decided() {
        ModelLog longest = ModelLog.EMPTY;
        for (Sent one : sent.values()) {
            ModelLog decided = one.decided(rules.accept);
            longest = decided.last() > longest.last() ? decided : longest;
        }
        return longest;
    }

    /** Returns the invariant that the last step has violated, if there is one. */
    Optional<String> violation(PaxosModel before) {
        ModelLog all = decided();
        if (!all.startsWith(before.decided())) {
            return Optional.of("decided entries were replaced by " + all + ": " + before.decided());
        }
        if (all.upTo(all.last() - 1).has(EntryKind.STOP_SIGN)) {
            return Optional.of("entries after a stop-sign are decided: " + all);
        }
        for (Map.Entry<Ballot, Sent> one : sent.entrySet()) {
            ModelLog decided = one.getValue().decided(rules.accept);
            for (Map.Entry<Ballot, Sent> higher : sent.tailMap(one.getKey()).entrySet()) {
                if (higher.getValue()
                        .log
                        .filter(log -> !log.startsWith(decided))
                        .isPresent()) {
                    return Optional.of(higher.getKey() + " leads without the decided entries " + decided);
                }
            }
        }
        return nodes.values().stream()
                .map(node -> node.log.upTo(node.restored))
                .filter(snapshot -> !snapshot.agreesWith(all))
                .map(snapshot -> "a node has restored " + snapshot + ", but decided is " + all)
                .findFirst()
                .or(() -> known.violation(all));
    }

    Sent sent(Ballot ballot) {
        return sent.getOrDefault(ballot, Sent.NOTHING);
    }

    private PaxosModel with(NodeId id, Node node) {
        return new PaxosModel(rules, with(nodes, id, node), sent, known);
    }

    private PaxosModel with(Ballot ballot, Sent messages) {
        return new PaxosModel(rules, nodes, with(sent, ballot, messages), known);
    }

    private PaxosModel with(PaxosKnowledge next) {
        return new PaxosModel(rules, nodes, sent, next);
    }

    static <K, V> SortedMap<K, V> with(SortedMap<K, V> map, K key, V value) {
        SortedMap<K, V> copy = new TreeMap<>(map);
        copy.put(key, value);
        return copy;
    }
}
