package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.raft.RaftModel.Node;
import io.quorate.raft.RaftModel.Rule;
import io.quorate.raft.RaftModel.Voters;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Result;
import io.quorate.testsupport.model.ModelLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Explores {@link RaftModel}. The long run visits three terms, and takes ten million states with
 * {@code ./quorate test RaftModelTest
 * -Dmodel.states=10000000 -Dtests.heap=8g}.
 */
class RaftModelTest {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final NodeId N3 = NodeId.of("n3");
    private static final List<NodeId> NODES = List.of(N1, N2, N3);
    private static final List<List<NodeId>> TWO_LEADERS = List.of(List.of(N1), List.of(N2));
    private static final List<List<NodeId>> LATER_LEADERS = List.of(List.of(), List.of(), List.of(N1), List.of(N2));

    /** A joint configuration and the one after it. */
    private static final List<Voters> CHANGES =
            List.of(new Voters(List.of(N3), NODES), new Voters(List.of(N3), List.of()));

    private static RaftModel first(Set<Rule> removed) {
        Node disk = new Node(0, Optional.empty(), ModelLog.EMPTY);
        return RaftModel.begin(removed, NODES, new Voters(NODES, List.of()), disk);
    }

    private static Result explore(RaftModel first, List<List<NodeId>> candidates, int entries, int limit) {
        Result result = Exploration.of(new RaftExploration(first, candidates, entries, CHANGES, List.of()), limit);
        System.out.println("raft without " + first.removed() + ": " + result);
        return result;
    }

    @Test
    @Tag("search")
    void twoTermsAreSafe() {
        List<Result> results = List.of(
                explore(first(Set.of()), List.of(List.of(N1, N3), List.of(N2)), 0, 1_000_000),
                explore(first(Set.of()), List.of(List.of(N1), List.of(N2)), 1, 1_000_000));
        assertThat(results)
                .allMatch(result -> result.complete() && result.violation().isEmpty());
    }

    @Test
    @Tag("search")
    void threeTermsAreSafe() {
        List<List<NodeId>> candidates = List.of(List.of(N1), List.of(N2, N3), List.of(N1, N3));
        assertThat(explore(first(Set.of()), candidates, 4, Integer.getInteger("model.states", 500_000))
                        .violation())
                .isEmpty();
    }

    /** The rule after these needs five nodes: see {@code docs/internals/raft.md}. */
    @ParameterizedTest
    @EnumSource(to = "ONE_CHANGE", mode = EnumSource.Mode.INCLUDE)
    @Tag("mutant")
    void eachRuleIsNecessary(Rule rule) {
        RaftModel first = first(Set.of(rule));
        Result result = switch (rule) {
            case HIGHER_TERM, ONE_VOTE, MAJORITY -> explore(first, List.of(List.of(N1, N3)), 0, 100_000);
            case LOG_MATCHING -> explore(first, List.of(List.of(N1), List.of(N2), List.of(N1)), 0, 100_000);
            case OWN_TERM -> explore(figureEight(Set.of(rule)), LATER_LEADERS, 0, 100_000);
            default -> explore(first, List.of(List.of(N1), List.of(N2)), 2, 100_000);
        };
        assertThat(result.violation()).isPresent();
    }

    private static Result exploreEarly(
            RaftModel first, List<List<NodeId>> candidates, int entries, List<NodeId> askers) {
        // After the first change, n1 and n3 are no longer a quorum.
        List<Voters> changes = List.of(new Voters(List.of(N2), NODES), new Voters(List.of(N2), List.of()));
        Result result = Exploration.of(
                new RaftExploration(first, candidates, entries, changes, askers),
                Integer.getInteger("model.states", 500_000));
        System.out.println("raft with " + askers + " asking, without " + first.removed() + ": " + result);
        return result;
    }

    /** Lets the first of some nodes lead with the votes of all of them, and append its empty entry. */
    private static RaftModel led(RaftModel before, long term, List<NodeId> voters) {
        NodeId leader = voters.get(0);
        RaftModel model = before.campaign(leader, term);
        for (NodeId voter : voters.subList(1, voters.size())) {
            model = model.enter(voter, term).vote(voter, term, leader);
        }
        ModelLog log = model.nodes().get(leader).log();
        return model.lead(leader, term, log).append(term, log.then(term, EntryKind.NOOP));
    }

    private static RaftModel accepted(RaftModel before, long term, List<NodeId> nodes) {
        RaftModel model = before;
        ModelLog log = model.term(term).log();
        for (NodeId node : nodes) {
            model = model.write(node, term, log).accept(node, term, log.last());
        }
        return model;
    }

    @Test
    @Tag("search")
    void earlyDecisionsAndReadsAreSafeDuringChanges() {
        RaftModel working = accepted(led(first(Set.of()), 1, NODES), 1, NODES);
        ModelLog command = working.decided().then(1, EntryKind.COMMAND);
        RaftModel held = accepted(working.announce(1, working.decided()).append(1, command), 1, List.of(N1))
                .hold(1, N3, 2);
        RaftModel joint = held.configure(1, command.then(1, EntryKind.CONFIGURATION), new Voters(List.of(N2), NODES));
        assertThat(exploreEarly(joint, TWO_LEADERS, 0, List.of(N3)))
                .matches(result -> result.complete() && result.violation().isEmpty());
        assertThat(exploreEarly(held, TWO_LEADERS, 3, List.of(N3)).violation()).isEmpty();
    }

    @Test
    @Tag("search")
    void earlyDecisionsAndReadsAreSafe() {
        List<Result> results = List.of(
                exploreEarly(first(Set.of()), TWO_LEADERS, 0, List.of(N3)),
                exploreEarly(figureEight(Set.of()), LATER_LEADERS, 0, List.of(N3)));
        assertThat(results)
                .allMatch(result -> result.complete() && result.violation().isEmpty());
    }

    @ParameterizedTest
    @EnumSource(from = "LEADER_DISK")
    @Tag("mutant")
    void eachRuleOfTheFollowersIsNecessary(Rule rule) {
        assertThat(exploreFor(rule, Set.of(rule)).violation()).isPresent();
    }

    @ParameterizedTest
    @EnumSource(names = {"PAIR_DECIDES", "PAIR_CONFIRMS", "NAMED_DIRECTORY"})
    @Tag("search")
    void moreNodesAreSafeWithTheRule(Rule rule) {
        assertThat(exploreFor(rule, Set.of()).violation()).isEmpty();
    }

    /** Explores a cluster in which a rule matters. */
    private static Result exploreFor(Rule rule, Set<Rule> removed) {
        Node empty = new Node(0, Optional.empty(), ModelLog.EMPTY);
        List<NodeId> five = List.of(N1, N3, N2, NodeId.of("n4"), NodeId.of("n5"));
        List<NodeId> others = five.subList(2, 5);
        RaftModel ofFive = led(RaftModel.begin(removed, five, new Voters(five, List.of()), empty), 1, five);
        RaftModel ofThree = led(first(removed), 1, NODES);
        NodeId twin = NodeId.of("n3-new");
        return switch (rule) {
            case PAIR_DECIDES -> exploreEarly(led(ofFive, 2, others), TWO_LEADERS, 0, List.of(N3));
            case PAIR_CONFIRMS -> exploreEarly(led(accepted(ofFive, 1, five), 2, others), TWO_LEADERS, 0, List.of(N3));
            case NAMED_DIRECTORY -> exploreEarly(ofThree.given(twin, empty), TWO_LEADERS, 0, List.of(N3, twin));
            case PRESENT_TERM -> exploreEarly(figureEight(removed), LATER_LEADERS, 0, List.of(N3));
            case READ_HELD -> exploreEarly(accepted(ofThree, 1, NODES), List.of(List.of(N1)), 1, List.of(N3));
            default -> exploreEarly(ofThree, TWO_LEADERS, 0, List.of(N3));
        };
    }

    /** Both leaders have an entry that no other node has (figure 8 of the paper). */
    private static RaftModel figureEight(Set<Rule> removed) {
        return first(removed)
                .given(N1, new Node(1, Optional.of(N1), ModelLog.EMPTY.then(1, EntryKind.NOOP)))
                .given(N2, new Node(2, Optional.of(N2), ModelLog.EMPTY.then(2, EntryKind.NOOP)));
    }

    /** A scenario that uses the classes of a mutant. */
    static final class FigureEight implements Supplier<Runnable> {
        @Override
        public Runnable get() {
            return new ReplicationTest()::figureEight;
        }
    }

    @Test
    void aWrongStepOfACoreIsReported() {
        Mutant mutant = Mutant.of(
                "decides entries of earlier terms", "RaftLeader.java", " && log.round(agreed) == server.term()", "");
        Runnable scenario = mutant.load(Path.of("src/main/java"), Runnable.class, FigureEight.class);
        assertThatThrownBy(scenario::run)
                .hasMessageContainingAll("breaks the rule DECIDED", "before:", "after:", "model:");
    }

    @Test
    void eachRuleIsExplained() throws IOException {
        String titles = Files.readString(Path.of("../docs/internals/raft.md"))
                .toLowerCase(Locale.ROOT)
                .replace(' ', '-');
        assertThat(Rule.values()).allMatch(rule -> titles.contains("\n###-" + rule.anchor() + "\n"));
    }
}
