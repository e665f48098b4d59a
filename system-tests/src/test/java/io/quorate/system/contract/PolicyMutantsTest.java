package io.quorate.system.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.policy.FloorPolicy;
import io.quorate.spi.ReconfigurationPolicy;
import io.quorate.spi.support.BuiltInPolicy;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.system.Repository;
import io.quorate.testkit.contract.ReconfigurationPolicyContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Policies with one deliberate bug. The contract must detect every one. The list contains no bug that makes another
 * valid policy, for instance one with another number of voters. Only the policy's own test can know its purpose.
 */
@Tag("contract")
final class PolicyMutantsTest {
    private static final String FLOOR = "FloorPolicy.java";
    private static final String EXAMPLE = FloorPolicy.class.getPackageName();

    /** Creates the mutated policies. */
    static final class Making implements Supplier<List<Supplier<ReconfigurationPolicy>>> {
        @Override
        public List<Supplier<ReconfigurationPolicy>> get() {
            return List.of(
                    () -> new FloorPolicy(3, new BuiltInPolicy(Voters.AUTOMATIC)),
                    () -> new BuiltInPolicy(Voters.JOINT),
                    () -> new BuiltInPolicy(Voters.STOP_SIGN));
        }
    }

    static Stream<Mutant> mutants() {
        return Stream.of(epochs(), quorums(), voters(), answers(), floor(), floors(), texts(), settings())
                .flatMap(some -> some);
    }

    private static Mutant bug(String description, String text, String replacement) {
        return Mutant.of(description, "BuiltInPolicy.java", text, replacement);
    }

    private static Stream<Mutant> epochs() {
        String other = "!next.protocol().equals(current.protocol())";
        return Stream.of(
                bug("ignores another protocol", other, "false"),
                bug("trusts the protocol with its own end", other, other + " && !capabilities.changesVoters()"),
                bug("refuses in two lines", "in place, and \"", "in place,\\n\""));
    }

    private static Stream<Mutant> quorums() {
        String both = "isOfMajorities(current) && isOfMajorities(next)";
        String same = "next.quorums().equals(current.quorums())";
        return Stream.of(
                bug("ignores other quorums", "sameVoters && " + same, "sameVoters"),
                bug("compares prepare quorums", same, "next.quorums().prepare() == current.quorums().prepare()"),
                bug("compares accept quorums", same, "next.quorums().accept() == current.quorums().accept()"),
                bug("checks the new quorums only", both, "isOfMajorities(next)"),
                bug("checks the old quorums only", both, "isOfMajorities(current)"),
                bug("needs majorities on one side", both, both.replace("&&", "||")),
                bug("counts one voter too many", "configuration.voters().size()", "configuration.voters().size() + 2"));
    }

    private static Stream<Mutant> voters() {
        String names = "next.voterIds().equals(current.voterIds())";
        String same = names + " && sameIncarnations(current, next)";
        return Stream.of(
                bug("compares names only", same, names),
                bug("compares the number of voters", same, "next.voters().size() == current.voters().size()"),
                bug("finds no removed voter", same, "current.voterIds().containsAll(next.voterIds())"),
                bug("finds no added voter", same, "next.voterIds().containsAll(current.voterIds())"),
                bug("compares one directory", "current.voters().stream()", "current.voters().stream().limit(1)")
                        .and("BuiltInPolicy.java", "next.voters().stream()", "next.voters().stream().limit(1)"),
                bug("takes a new address for a new voter", same, "next.voters().equals(current.voters())"),
                bug("takes a learner for a voter", same, "next.members().equals(current.members())"),
                bug("trusts every protocol", "capabilities.changesVoters()", "true"),
                bug(
                        "reads the ability the wrong way",
                        "capabilities.changesVoters()",
                        "!capabilities.changesVoters()"));
    }

    /** Bugs in the runtime's own policies that depend on more than one configuration. */
    private static Stream<Mutant> answers() {
        String start = "        if (!next.protocol().equals(current.protocol())) {\n";
        String incarnations = "member -> member.incarnation()).toList();\n        return";
        return Stream.of(
                bug(
                                "takes a node at the same address for the same",
                                incarnations,
                                incarnations.replace("incarnation", "address"))
                        .and(
                                "BuiltInPolicy.java",
                                "next.voters().stream().map(member -> member.incarnation())",
                                "next.voters().stream().map(member -> member.address())"),
                bug(
                        "compares the sizes of the quorums",
                        "next.quorums().equals(current.quorums())",
                        "next.quorums().prepare() + next.quorums().accept() == current.quorums().prepare() + current.quorums().accept()"),
                bug(
                                "remembers its first answer",
                                start,
                                "        if (FIRST.isEmpty()) {\n            FIRST.add(capabilities);\n        }\n        capabilities = FIRST.get(0);\n"
                                        + start)
                        .and(
                                "BuiltInPolicy.java",
                                "    /** Checks the values. */\n",
                                "    private static final List<Capabilities> FIRST = new java.util.ArrayList<>();\n\n"),
                bug(
                        "knows only the protocols of this release",
                        start,
                        "        List.of(\"raft\", \"omnipaxos\").get(List.of(\"raft\", \"omnipaxos\").indexOf(capabilities.protocol()));\n"
                                + start),
                bug(
                        "promotes no learner",
                        start,
                        "        if (current.learners().stream().anyMatch(learner -> next.isVoter(learner.id()))) {\n            return new Plan.Refuse(\"a learner cannot become a voter in this cluster\");\n        }\n"
                                + start),
                bug(
                        "needs a voter that stays first",
                        start,
                        "        if (!next.voterIds().get(0).equals(current.voterIds().get(0))) {\n            throw new IllegalStateException(\"the first voter must stay\");\n        }\n"
                                + start));
    }

    private static Stream<Mutant> floors() {
        String small = "after < fewest && after < before";
        String floor = "? new Plan.Refuse(";
        return Stream.of(
                Mutant.of("lets no small cluster grow", FLOOR, small, "before < fewest && after != before"),
                Mutant.of("refuses each change of a small cluster", FLOOR, small, "after < fewest || after < before"),
                Mutant.of(
                        "counts only the voters that stay",
                        FLOOR,
                        "int after = next.voters().size()",
                        "int after = (int) next.voters().stream().filter(current.voters()::contains).count()"),
                Mutant.of(
                        "refuses by an exception",
                        FLOOR,
                        "rest.plan(current, next, capabilities)",
                        "rest.plan(current, next, new Capabilities(capabilities.protocol().substring(4), true))"),
                Mutant.of(
                        "claims that the protocol can do everything",
                        FLOOR,
                        "rest.plan(current, next, capabilities)",
                        "rest.plan(current, next, new Capabilities(capabilities.protocol(), true))"),
                Mutant.of(
                        "asks about the old configuration",
                        FLOOR,
                        "rest.plan(current, next, capabilities)",
                        "rest.plan(current, current, capabilities)"));
    }

    private static Stream<Mutant> texts() {
        return Stream.of(
                Mutant.of("prints the hash of an array", FLOOR, "next.voterIds()\n", "next.voterIds().toArray()\n"),
                Mutant.of("prints a whole configuration", FLOOR, "next.voterIds()\n", "next\n"),
                Mutant.of("prints its own fields", FLOOR, "\"policy floor: of \"", "this + \": of \""),
                Mutant.of(
                        "leaves a place holder in its text",
                        FLOOR,
                        "name at least \" + fewest)",
                        "name at least %d\")"),
                Mutant.of(
                        "ends in the middle of a sentence", FLOOR, "name at least \" + fewest)", "name at least \")"));
    }

    private static Stream<Mutant> settings() {
        return Stream.of(
                Mutant.of(
                        "has another lag on each replica",
                        FLOOR,
                        "rest.lag()",
                        "rest.lag() + System.identityHashCode(this) % 1_000"),
                Mutant.of("takes its lag from the clock", FLOOR, "rest.lag()", "System.nanoTime() >>> 1"),
                Mutant.of(
                        "has a negative retention", FLOOR, "rest.retentionMillis()", "rest.retentionMillis() - 20_000"),
                Mutant.of(
                        "requires learners on some replicas",
                        FLOOR,
                        "rest.requireLearners()",
                        "System.identityHashCode(this) % 2 == 0"));
    }

    private static Stream<Mutant> floor() {
        String rest = "rest.plan(current, next, capabilities)";
        return Stream.of(
                Mutant.of("blocks small clusters", FLOOR, "after < fewest && after < before", "after < fewest"),
                Mutant.of("plans nothing", FLOOR, rest, "null"),
                Mutant.of("plans everything in place", FLOOR, rest, "new Plan.InPlace()"),
                Mutant.of("has no donors", FLOOR, "rest.donors()", "null"),
                Mutant.of("has a negative lag", FLOOR, "rest.lag()", "-rest.lag()"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants()).isNotEmpty().allSatisfy(mutant -> mutant.check(sources(mutant), mutated(mutant)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        List<?> wrong = mutant.load(sources(mutant), mutated(mutant), List.class, Making.class, EXAMPLE);
        assertThat(wrong)
                .as("the contract detects a policy that %s", mutant)
                .anyMatch(policy -> brokenClause((Supplier<?>) policy).isPresent());
    }

    private static boolean isInExample(Mutant mutant) {
        return mutant.patches().get(0).file().equals(FLOOR);
    }

    private static Path sources(Mutant mutant) {
        return Repository.sources(isInExample(mutant) ? "examples" : "spi");
    }

    private static String mutated(Mutant mutant) {
        return isInExample(mutant) ? EXAMPLE : "io.quorate.spi.support";
    }

    /** Returns the first clause that the policies break; empty if they break none. */
    private static Optional<String> brokenClause(Supplier<?> wrong) {
        ReconfigurationPolicyContract contract = new ReconfigurationPolicyContract() {
            @Override
            protected ReconfigurationPolicy policy() {
                return (ReconfigurationPolicy) wrong.get();
            }
        };
        return Verdicts.brokenClauses(contract).findFirst();
    }
}
