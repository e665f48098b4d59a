package io.quorate.omnipaxos;

import static io.quorate.omnipaxos.Servers.ballot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.EntryKind;
import io.quorate.api.NodeId;
import io.quorate.omnipaxos.PaxosModel.Rule;
import io.quorate.omnipaxos.PaxosModel.Rules;
import io.quorate.spi.Ballot;
import io.quorate.spi.support.Quorum;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Result;
import io.quorate.testsupport.model.ModelLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Explores {@link PaxosModel}. The long run visits three ballots, and takes ten million states with
 * {@code ./quorate test PaxosModelTest
 * -Dmodel.states=10000000 -Dtests.heap=8g}.
 */
class PaxosModelTest {
    private static final List<NodeId> NODES = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));
    private static final List<Ballot> BALLOTS = List.of(ballot(1, "n1"), ballot(2, "n2"), ballot(3, "n3"));

    private static PaxosModel first(Set<Rule> removed) {
        Rules rules = new Rules(Quorum.majority(NODES), Quorum.majority(NODES), removed);
        return PaxosModel.begin(rules, NODES, Ballot.BOTTOM, ModelLog.EMPTY);
    }

    private static Result explore(PaxosModel first, int rounds, int entries, int limit) {
        Result result =
                Exploration.of(new PaxosExploration(first, BALLOTS.subList(0, rounds), entries, List.of()), limit);
        System.out.println("omnipaxos without " + first.rules().removed() + ": " + result);
        return result;
    }

    @Test
    @Tag("search")
    void twoRoundsAreSafe() {
        Result result = explore(first(Set.of()), 2, 1, 1_000_000);
        assertThat(result.violation()).isEmpty();
        assertThat(result.complete()).isTrue();
    }

    @Test
    @Tag("search")
    void threeRoundsAreSafe() {
        assertThat(explore(first(Set.of()), 3, 2, Integer.getInteger("model.states", 500_000))
                        .violation())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(to = "STOP_SIGN_LAST", mode = EnumSource.Mode.INCLUDE)
    @Tag("mutant")
    void eachRuleIsNecessary(Rule rule) {
        PaxosModel first = first(Set.of(rule));
        ModelLog x = ModelLog.EMPTY.then(1, EntryKind.COMMAND);
        Ballot one = BALLOTS.get(0);
        Result result = switch (rule) {
            case BEST_LOG, COMPLETE, NO_TRUNCATION -> // n1 and n2 have decided x.
                explore(first.given(NODES.get(0), one, one, x).given(NODES.get(1), one, one, x), 3, 0, 100_000);
            case KEEP_ENTRIES, STOP_SIGN_LAST -> explore(first, 2, 2, 100_000);
            default -> explore(first, 2, 1, 100_000);
        };
        assertThat(result.violation()).isPresent();
    }

    private static PaxosModel cluster(int size, int prepare, int accept, Set<Rule> removed) {
        List<NodeId> voters =
                IntStream.rangeClosed(1, size).mapToObj(i -> NodeId.of("n" + i)).toList();
        Rules rules = new Rules(new Quorum(voters, prepare), new Quorum(voters, accept), removed);
        return led(PaxosModel.begin(rules, voters, Ballot.BOTTOM, ModelLog.EMPTY), BALLOTS.get(0), voters);
    }

    /** Lets a ballot lead with an empty log, which some voters have accepted. */
    private static PaxosModel led(PaxosModel before, Ballot ballot, List<NodeId> voters) {
        PaxosModel model = before;
        for (NodeId voter : voters) {
            model = model.promise(voter, ballot);
        }
        model = model.lead(ballot, model.nodes().get(ballot.owner().orElseThrow()), ModelLog.EMPTY);
        for (NodeId voter : voters) {
            model = model.accept(voter, ballot, ModelLog.EMPTY);
        }
        return model;
    }

    private static Result exploreEarly(PaxosModel first, int limit) {
        List<NodeId> askers = NODES.subList(2, 3);
        Result result = Exploration.of(new PaxosExploration(first, BALLOTS.subList(0, 2), 1, askers), limit);
        System.out.println(
                "omnipaxos with " + askers + " asking, without " + first.rules().removed() + ": " + result);
        return result;
    }

    @ParameterizedTest(name = "{0} voters, {1} to prepare, {2} to accept")
    @CsvSource({"3, 2, 2", "3, 1, 3", "3, 2, 3", "3, 3, 2"})
    @Tag("search")
    void earlyDecisionsAndReadsAreSafe(int size, int prepare, int accept) {
        Result result = exploreEarly(cluster(size, prepare, accept, Set.of()), 1_000_000);
        assertThat(result.violation()).isEmpty();
        assertThat(result.complete()).isTrue();
    }

    @Test
    @Tag("search")
    void twoOfFourVotersAreSafeIfThreePrepare() {
        assertThat(exploreEarly(cluster(4, 3, 2, Set.of()), Integer.getInteger("model.states", 500_000))
                        .violation())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(from = "LEADER_DISK")
    @Tag("mutant")
    void eachRuleOfTheFollowersIsNecessary(Rule rule) {
        PaxosModel first = switch (rule) {
            case PAIR_DECIDES -> cluster(3, 2, 3, Set.of(rule));
            case PAIR_CONFIRMS ->
                led(
                        cluster(5, 3, 3, Set.of(rule)),
                        BALLOTS.get(1),
                        List.of(NODES.get(1), NodeId.of("n4"), NodeId.of("n5")));
            default -> cluster(3, 2, 2, Set.of(rule));
        };
        assertThat(exploreEarly(first, 100_000).violation()).isPresent();
    }

    /** A scenario that uses the classes of a mutant. */
    static final class LongerPromise implements Supplier<Runnable> {
        @Override
        public Runnable get() {
            return new SnapshotsTest()::aFollowerPromisesALongerLog;
        }
    }

    @Test
    void aWrongStepOfACoreIsReported() {
        Mutant mutant = Mutant.of(
                "leads with the log that a follower had before its snapshot",
                "Preparation.java",
                "                && transfer.get().end() == best.last()\n",
                "");
        Runnable scenario = mutant.load(Path.of("src/main/java"), Runnable.class, LongerPromise.class);
        assertThatThrownBy(scenario::run)
                .hasMessageContainingAll("breaks the rule BEST_LOG", "before:", "after:", "model:");
    }

    @Test
    void eachRuleIsExplained() throws IOException {
        String text = Files.readString(Path.of("../docs/internals/omnipaxos.md"));
        assertThat(Rule.values()).allMatch(rule -> text.contains("<a id=\"" + rule.anchor() + "\">"));
    }
}
