package io.quorate.raft;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.spi.EntryRange;
import io.quorate.spi.EntryRange.Run;
import io.quorate.spi.support.Quorum;
import io.quorate.testsupport.model.BrokenRule;
import io.quorate.testsupport.model.ModelLog;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The safety rules of Raft as a program. Read it beside the paper, or beside {@code docs/internals/raft.md}, to which
 * each {@link Rule} refers.
 *
 * <p>A state consists of the disks of all nodes and of everything that was ever sent. Each action returns the next
 * state, or throws a {@link BrokenRule}. A lost or late message is one that no node uses, or uses later. After a crash, a
 * node continues with its disk.
 *
 * @param removed the rules that a test has removed
 * @param nodes the disks
 * @param terms the elections and messages of each term
 * @param voters the voters by the position of the entry that configured them
 * @param decided the decided entries, even if no node knows that yet
 * @param known what the nodes know of these entries
 */
record RaftModel(
        Set<Rule> removed,
        SortedMap<NodeId, Node> nodes,
        SortedMap<Long, Term> terms,
        SortedMap<Position, Voters> voters,
        ModelLog decided,
        RaftKnowledge known) {
    /** A rule, with the anchor of its explanation. */
    enum Rule {
        HIGHER_TERM("the-higher-term-wins"),
        ONE_VOTE("one-vote-per-term"),
        NEWER_LOG("vote-for-newer-logs"),
        MAJORITY("one-leader-per-term"),
        LEADER_APPENDS("a-leader-only-appends"),
        LOG_MATCHING("log-matching"),
        FIRST_DIFFERENCE("replace-from-the-first-difference"),
        OWN_TERM("decide-only-your-own-term"),
        MATCHING_SNAPSHOT("keep-only-a-matching-log"),
        STOP_SIGN("nothing-after-a-stop-sign"),
        BOTH_MAJORITIES("both-majorities"),
        ONE_CHANGE("one-change-at-a-time"),
        CHANGE_IN_OWN_TERM("own-term-before-a-change"),
        DURABLE_VOTE("promise-after-the-disk"),
        DURABLE_ENTRIES("count-durable-entries"),
        DECIDED("decide-only-what-agrees"),
        SETTLED("no-early-decision-during-a-change"),
        LEADER_DISK("both-disks"),
        FOLLOWER_DISK("both-disks"),
        PAIR_DECIDES("the-two-are-a-quorum"),
        PAIR_CONFIRMS("the-two-are-a-quorum"),
        WITHIN_HELD("early-only-in-the-present-term"),
        PRESENT_TERM("early-only-in-the-present-term"),
        NAMED_DIRECTORY("early-only-at-a-voter"),
        READER_TERM("the-request-names-the-term"),
        READ_DECIDED("own-term-before-reads"),
        READ_HELD("reads-cover-early-decisions"),
        SAME_ENTRY("decide-only-what-agrees");

        private final String anchor;
        private final BrokenRule broken;

        Rule(String anchor) {
            this.anchor = anchor;
            broken = new BrokenRule(this + ", see docs/internals/raft.md#" + anchor);
        }

        String anchor() {
            return anchor;
        }
    }

    /** The disk of a node. */
    record Node(long term, Optional<NodeId> vote, ModelLog log) {}

    /** The voters of a configuration. In a joint one, a majority of the leaving voters must also agree. */
    record Voters(List<NodeId> now, List<NodeId> leaving) {
        Quorum quorum() {
            Quorum quorum = Quorum.majority(now);
            return leaving.isEmpty() ? quorum : quorum.and(Quorum.majority(leaving));
        }

        /** True if both configurations need a majority of the same set. */
        boolean overlaps(Voters other) {
            return now.equals(other.now) || now.equals(other.leaving) || leaving.equals(other.now);
        }
    }

    /** A node that asks for votes with its log, and the nodes that voted for it. */
    record Candidacy(ModelLog log, Set<NodeId> votes) {}

    /**
     * The election and the messages of a term.
     *
     * @param leader the elected leader; empty before
     * @param log the leader's log
     * @param accepted the last index that each node has accepted
     */
    record Term(
            SortedMap<NodeId, Candidacy> candidates,
            Optional<NodeId> leader,
            ModelLog log,
            SortedMap<NodeId, Long> accepted) {
        static final Term NEW = new Term(new TreeMap<>(), Optional.empty(), ModelLog.EMPTY, new TreeMap<>());

        Term voted(NodeId voter, NodeId candidate, ModelLog log) {
            Candidacy known = candidates.getOrDefault(candidate, new Candidacy(log, Set.of()));
            Set<NodeId> votes = new TreeSet<>(known.votes);
            votes.add(voter);
            return new Term(with(candidates, candidate, new Candidacy(known.log, votes)), leader, this.log, accepted);
        }

        Term led(NodeId by, ModelLog longer) {
            return new Term(candidates, Optional.of(by), longer, accepted);
        }

        Term accepted(NodeId id, long last) {
            return new Term(candidates, leader, log, with(accepted, id, Math.max(last, accepted.getOrDefault(id, 0L))));
        }

        /** Returns the log with which a node asks for votes. */
        ModelLog log(NodeId candidate) {
            return candidates.containsKey(candidate) ? candidates.get(candidate).log : ModelLog.EMPTY;
        }

        boolean hasVote(NodeId voter, NodeId candidate) {
            return candidates.containsKey(candidate)
                    && candidates.get(candidate).votes.contains(voter);
        }
    }

    /** Returns the beginning of an epoch. If it names its first leader, all voters have voted for that node. */
    static RaftModel begin(Set<Rule> removed, Collection<NodeId> nodes, Voters voters, Node disk) {
        RaftModel model = new RaftModel(
                        removed, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), disk.log, RaftKnowledge.NONE)
                .with(new Position(0, 0), voters);
        for (NodeId node : nodes) {
            model = model.given(node, disk);
        }
        return model;
    }

    /** Sets the disk of a new node, or of one that a test has prepared. */
    RaftModel given(NodeId id, Node disk) {
        RaftModel next = with(id, disk);
        return disk.vote
                .map(vote -> next.with(disk.term, term(disk.term).voted(id, vote, disk.log)))
                .orElse(next);
    }

    /** Removes the rules about decided entries. They hold only if all nodes keep their disks. */
    RaftModel withLostWrites() {
        Set<Rule> all = EnumSet.of(Rule.DECIDED, Rule.MATCHING_SNAPSHOT, Rule.ONE_CHANGE, Rule.CHANGE_IN_OWN_TERM);
        all.addAll(EnumSet.of(Rule.SETTLED, Rule.LEADER_DISK, Rule.FOLLOWER_DISK, Rule.SAME_ENTRY));
        all.addAll(removed);
        return new RaftModel(all, nodes, terms, voters, decided, known);
    }

    /** Notes the voters in an entry. */
    RaftModel with(Position entry, Voters configured) {
        return new RaftModel(removed, nodes, terms, with(voters, entry, configured), decided, known);
    }

    private void require(Rule rule, boolean holds) {
        if (!holds && !removed.contains(rule)) {
            throw rule.broken;
        }
    }

    /** A node enters a higher term. */
    RaftModel enter(NodeId id, long term) {
        Node node = nodes.get(id);
        require(Rule.HIGHER_TERM, term > node.term);
        return with(id, new Node(term, Optional.empty(), node.log));
    }

    /** A node enters a higher term, votes for itself, and then asks the others with its log. */
    RaftModel campaign(NodeId id, long term) {
        ModelLog log = nodes.get(id).log;
        return enter(id, term)
                .with(id, new Node(term, Optional.of(id), log))
                .with(term, term(term).voted(id, id, log));
    }

    /** A node votes for a candidate. */
    RaftModel vote(NodeId id, long term, NodeId candidate) {
        Node node = nodes.get(id);
        Term before = term(term);
        require(Rule.HIGHER_TERM, term == node.term);
        require(Rule.ONE_VOTE, node.vote.isEmpty() || node.vote.get().equals(candidate));
        require(Rule.NEWER_LOG, end(before.log(candidate)).compareTo(end(node.log)) >= 0);
        return with(id, new Node(node.term, Optional.of(candidate), node.log))
                .with(term, before.voted(id, candidate, ModelLog.EMPTY));
    }

    /** A candidate begins to lead with the log that its voters know. */
    RaftModel lead(NodeId id, long term, ModelLog log) {
        Term before = term(term);
        require(Rule.MAJORITY, voters(log).quorum().reached(voter -> before.hasVote(voter, id)));
        require(Rule.LEADER_APPENDS, !before.leader.equals(Optional.of(id)) && log.equals(before.log(id)));
        return with(term, before.led(id, log));
    }

    /** The leader of a term makes its log longer. */
    RaftModel append(long term, ModelLog log) {
        Term before = term(term);
        List<Run> runs = log.entries().from(before.log.last() + 1).runs();
        require(Rule.LEADER_APPENDS, log.startsWith(before.log) && runs.stream().allMatch(run -> run.round() == term));
        require(
                Rule.STOP_SIGN,
                !before.log.has(EntryKind.STOP_SIGN) || runs.stream().allMatch(run -> run.kind() == EntryKind.NOOP));
        return with(term, before.led(before.leader.orElseThrow(), log));
    }

    /** The leader of a term appends an entry that changes the voters. */
    RaftModel configure(long term, ModelLog log, Voters next) {
        ModelLog before = term(term).log;
        require(Rule.BOTH_MAJORITIES, voters(before).overlaps(next));
        require(
                Rule.ONE_CHANGE,
                decided.startsWith(before.upTo(configured(before).index())));
        require(Rule.CHANGE_IN_OWN_TERM, decided.count(term) > 0);
        return append(term, log).with(end(log), next).counted(term);
    }

    /** A node makes its log equal to the beginning of the leader's log. */
    RaftModel write(NodeId id, long term, ModelLog log) {
        Node node = nodes.get(id);
        require(Rule.HIGHER_TERM, term == node.term);
        require(Rule.LOG_MATCHING, term(term).log.startsWith(log));
        require(Rule.FIRST_DIFFERENCE, log.last() >= node.log.last() || !node.log.startsWith(log));
        return with(id, new Node(node.term, node.vote, log));
    }

    /** A node tells the leader that both logs agree up to an index. This may decide entries. */
    RaftModel accept(NodeId id, long term, long last) {
        Node node = nodes.get(id);
        Term after = term(term).accepted(id, last);
        require(Rule.HIGHER_TERM, term == node.term);
        require(Rule.DURABLE_ENTRIES, last <= node.log.last());
        require(Rule.LOG_MATCHING, after.log.startsWith(node.log.upTo(last)));
        return with(term, after).counted(term);
    }

    /** Decides the entries that enough nodes have accepted. */
    private RaftModel counted(long number) {
        return chosen(agreed(number));
    }

    /** Returns the entries that the leader of a term can decide from the answers. */
    ModelLog agreed(long number) {
        Term term = term(number);
        long agreed = voters(term.log).quorum().agreed(voter -> term.accepted.getOrDefault(voter, 0L));
        ModelLog all = term.log.upTo(agreed);
        boolean counts = removed.contains(Rule.OWN_TERM) || end(all).term() == number;
        ModelLog now = removed.contains(Rule.STOP_SIGN) ? all : all.upToStopSign();
        return counts ? now : ModelLog.EMPTY;
    }

    private RaftModel chosen(ModelLog log) {
        return decided.startsWith(log) ? this : new RaftModel(removed, nodes, terms, voters, log, known);
    }

    /** The leader of a term learns of a decision, and may tell any node. */
    RaftModel announce(long term, ModelLog log) {
        return decide(log).with(known.decidedByLeader(term, log));
    }

    /**
     * A follower decides entries because of a Decide. The leader may only have sent them, so the follower's log may lack them or differ.
     *
     * @param log the log in the follower's memory, which need not be durable
     */
    RaftModel follow(ModelLog log, Position announced) {
        ModelLog prefix = log.upTo(announced.index());
        require(Rule.SAME_ENTRY, end(prefix).equals(announced));
        return with(known.decided(prefix));
    }

    /** The leader of a term sends Held. Each directory with the name of the follower may receive it. */
    RaftModel hold(long term, NodeId follower, long index) {
        ModelLog log = term(term).log;
        Node leader = nodes.get(term(term).leader.orElseThrow());
        require(Rule.HIGHER_TERM, term == leader.term);
        require(Rule.LEADER_DISK, leader.log.startsWith(log.upTo(index)));
        require(Rule.PAIR_DECIDES, isQuorumWith(term, follower));
        require(Rule.SETTLED, configured(log).index() <= decided.last() && !log.has(EntryKind.STOP_SIGN));
        return with(known.told(term, address(follower), index));
    }

    /**
     * A follower decides entries because of a Held. The leader may use other voters by now.
     *
     * @param log the log in the follower's memory
     */
    RaftModel complete(NodeId id, ModelLog log, long index) {
        Node node = nodes.get(id);
        ModelLog early = log.upTo(index);
        require(Rule.WITHIN_HELD, index <= known.heldFor(node.term, address(id)));
        require(Rule.FOLLOWER_DISK, node.log.startsWith(early));
        require(Rule.PRESENT_TERM, end(early).term() == node.term);
        require(Rule.SETTLED, configured(log).index() <= decided.last());
        require(
                Rule.NAMED_DIRECTORY,
                voters(log).now.contains(id) || voters(log).leaving.contains(id));
        return chosen(early.upToStopSign()).with(known.decided(early.upToStopSign()));
    }

    /** A read begins at a follower, which notes its term. */
    RaftModel ask(NodeId id) {
        return with(known.asked(id, nodes.get(id).term));
    }

    /** The leader of a term answers that read without asking another node. */
    RaftModel grant(long term, long index) {
        RaftKnowledge.Read read = known.read().orElseThrow();
        require(Rule.HIGHER_TERM, term == nodes.get(term(term).leader.orElseThrow()).term);
        checkEarlyRead(term, read.follower(), read.term());
        checkReadIndex(term, index);
        return with(known.granted(index));
    }

    void checkEarlyRead(long term, NodeId follower, long followerTerm) {
        require(Rule.READER_TERM, followerTerm == term);
        require(Rule.PAIR_CONFIRMS, isQuorumWith(term, follower));
    }

    void checkReadIndex(long term, long index) {
        require(
                Rule.READ_DECIDED,
                index >= known.leaderIndex(term) && term(term).log.upTo(index).count(term) > 0);
        require(Rule.READ_HELD, index >= known.highestHeld(term));
    }

    private boolean isQuorumWith(long term, NodeId follower) {
        return voters(term(term).log).quorum().reached(List.of(term(term).leader.orElseThrow(), follower)::contains);
    }

    /** Returns the name to which messages go. The part after the last hyphen tells its directories apart. */
    private static NodeId address(NodeId directory) {
        int hyphen = directory.text().lastIndexOf('-');
        return hyphen < 0 ? directory : NodeId.of(directory.text().substring(0, hyphen));
    }

    /** A node replaces the beginning of its log by a snapshot of another node, which ends at an index. */
    RaftModel restore(NodeId id, long index, ModelLog log) {
        Node node = nodes.get(id);
        ModelLog snapshot = decided.upTo(index);
        require(Rule.DECIDED, snapshot.last() == index);
        require(Rule.MATCHING_SNAPSHOT, log.equals(node.log.startsWith(snapshot) ? node.log : snapshot));
        return with(id, new Node(node.term, node.vote, log));
    }

    // Claims of a node. They change nothing.

    /** A node applies entries to its state machine. */
    RaftModel decide(ModelLog log) {
        require(Rule.DECIDED, decided.startsWith(log));
        return this;
    }

    /** A node asks for votes, or grants its vote. */
    RaftModel voted(NodeId id, long term, NodeId candidate) {
        require(Rule.DURABLE_VOTE, term(term).hasVote(id, candidate));
        return this;
    }

    /** The leader of a term sends entries that follow a position. */
    RaftModel sent(long term, Position previous, EntryRange entries) {
        ModelLog log = term(term).log;
        require(Rule.LOG_MATCHING, end(log.upTo(previous.index())).equals(previous));
        require(
                Rule.LEADER_APPENDS,
                log.entries().from(entries.first()).upTo(entries.last()).equals(entries));
        return this;
    }

    /** The leader of a term sends Decide. */
    RaftModel sentDecision(long term, Position announced) {
        ModelLog log = term(term).log.upTo(announced.index());
        require(Rule.LOG_MATCHING, end(log).equals(announced));
        return decide(log);
    }

    /** Returns the invariant that the last step has violated, if there is one. */
    Optional<String> violation(RaftModel before) {
        if (!decided.startsWith(before.decided)) {
            return Optional.of("decided entries were replaced by " + decided + ": " + before.decided);
        }
        if (decided.last() > decided.upToStopSign().last()) {
            return Optional.of("entries after a stop-sign are decided: " + decided);
        }
        for (SortedMap.Entry<Long, Term> one : terms.entrySet()) {
            Optional<NodeId> leader = before.term(one.getKey()).leader;
            if (leader.isPresent() && !leader.equals(one.getValue().leader)) {
                return Optional.of("term " + one.getKey() + " has two leaders");
            }
        }
        return terms.values().stream()
                .filter(term -> term.leader.isPresent())
                .reduce((lower, higher) -> higher)
                .filter(newest -> !newest.log.startsWith(decided))
                .map(newest -> "the newest leader lacks decided entries of " + decided + ": " + newest.log)
                .or(() -> known.violation(decided));
    }

    Term term(long term) {
        return terms.getOrDefault(term, Term.NEW);
    }

    static Position end(ModelLog log) {
        return new Position(log.last() == 0 ? 0 : log.entries().round(log.last()), log.last());
    }

    /** Returns the voters that a node with this log uses. */
    private Voters voters(ModelLog log) {
        return voters.get(configured(log));
    }

    /** Returns the newest entry that configures voters. */
    private Position configured(ModelLog log) {
        long last = log.last();
        List<Run> runs = log.entries().runs();
        for (int i = runs.size() - 1; i >= 0; i--) {
            Position entry = new Position(runs.get(i).round(), last);
            if (runs.get(i).kind() == EntryKind.CONFIGURATION) {
                return entry;
            }
            last -= runs.get(i).count();
        }
        return new Position(0, 0);
    }

    private RaftModel with(NodeId id, Node node) {
        return new RaftModel(removed, with(nodes, id, node), terms, voters, decided, known);
    }

    private RaftModel with(long number, Term term) {
        return new RaftModel(removed, nodes, with(terms, number, term), voters, decided, known);
    }

    private RaftModel with(RaftKnowledge next) {
        return new RaftModel(removed, nodes, terms, voters, decided, next);
    }

    static <K, V> SortedMap<K, V> with(SortedMap<K, V> map, K key, V value) {
        SortedMap<K, V> copy = new TreeMap<>(map);
        copy.put(key, value);
        return copy;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("decided " + decided);
        nodes.forEach((id, node) -> text.append("\n    ").append(id).append(' ').append(node));
        terms.forEach(
                (term, all) -> text.append("\n    ").append(term).append(' ').append(all));
        return text.append("\n    ").append(known).toString();
    }
}
