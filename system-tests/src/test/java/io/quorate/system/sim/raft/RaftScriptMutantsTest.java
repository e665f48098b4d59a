package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.MakingRaft;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.Repository;
import io.quorate.system.sim.searches.MembershipScripts;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the change scripts detect defects in Raft. */
class RaftScriptMutantsTest {
    private static final int SEEDS = 500;

    static Stream<Mutant> mutants() {
        return Mutant.sample(1, Stream.concat(configurations(), says()));
    }

    private static Stream<Mutant> configurations() {
        return Stream.of(
                Mutant.of(
                        "decides a joint configuration by the new voters alone",
                        "Membership.java",
                        "? quorum.and(Quorum.majority(ids(configuration.leaving())))",
                        "? quorum"),
                Mutant.of(
                        "goes by a configuration only when it is decided",
                        "Server.java",
                        "log.acting(log.last());",
                        "log.acting(decided);"),
                Mutant.of(
                        "keeps a configuration that has left its log",
                        "Server.java",
                        "!newest.equals(membership.configuration())",
                        "newest.id() > membership.configuration().id()"));
    }

    private static Stream<Mutant> says() {
        return Stream.of(
                Mutant.of(
                        "takes its own vote for a majority",
                        "Tally.java",
                        "quorum.reached(granted::contains)",
                        "!granted.isEmpty()"),
                Mutant.of(
                        "takes over from a learner without writing that it takes part",
                        "Server.java",
                        "if (setup.state().isEmpty() || log.last() == setup.base().index()) {",
                        "if (false) {"),
                Mutant.of(
                        "takes a refusal for a vote",
                        "Candidate.java",
                        "? count(from, response.granted())",
                        "? count(from, true)"),
                Mutant.of(
                        "lets learners want to lead",
                        "Server.java",
                        "return membership.voter() || (configuring() && !log.sealed() && wasVoter());",
                        "return true;"),
                Mutant.of(
                        "counts what learners say",
                        "Membership.java",
                        "Quorum.majority(configuration.voterIds())",
                        "new Quorum(ids(configuration.members()), configuration.voterIds().size() / 2 + 1)"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Repository.sources("protocol-raft"), "io.quorate.raft"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        ProtocolFactory wrong =
                mutant.load(Repository.sources("protocol-raft"), ProtocolFactory.class, MakingRaft.class);
        Optional<SimFailure> failure =
                new MembershipScripts(seed -> SimSetup.swarm(wrong, seed)).firstFailure(1, SEEDS);
        assertThat(failure).as("caught within %s seeds", SEEDS).isPresent();
        System.out.println(
                mutant + ": " + failure.get().finding().lines().limit(1).toList());
    }
}
