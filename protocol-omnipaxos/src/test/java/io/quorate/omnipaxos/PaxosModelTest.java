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
import io.quorate.testkit.model.Exploration;
import io.quorate.testkit.model.Exploration.Result;
import io.quorate.testkit.model.ModelLog;
import io.quorate.testkit.mutant.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
        Result result = Exploration.of(new PaxosExploration(first, BALLOTS.subList(0, rounds), entries), limit);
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
        String text = Files.readString(Path.of("../docs/omnipaxos.md"));
        assertThat(Rule.values()).allMatch(rule -> text.contains("<a id=\"" + rule.anchor() + "\">"));
    }
}
