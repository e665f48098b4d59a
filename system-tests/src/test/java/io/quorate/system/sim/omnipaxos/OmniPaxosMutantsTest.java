package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.Repository;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testkit.sim.SimFailure;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the simulator detects defects in OmniPaxos. */
class OmniPaxosMutantsTest {
    /** From this seed on, all mutants are soon found. */
    private static final long FROM = Long.getLong("quorate.seed", 2_001);

    private static final int SEEDS = 200;

    static Stream<Mutant> mutants() {
        return Mutant.sample(
                1, Stream.of(durability(), elections(), replication()).flatMap(some -> some));
    }

    private static Stream<Mutant> durability() {
        return Stream.of(
                Mutant.of(
                        "counts itself before its disk has it",
                        "PaxosLeader.java",
                        "log.persistedBatch() >= acceptBatch ? log.durable() : 0",
                        "log.last()"),
                Mutant.of(
                        "acknowledges before the disk has it",
                        "PaxosFollower.java",
                        ".ifPresent(leader -> out.sendWhenDurable(",
                        ".ifPresent(leader -> out.send("),
                Mutant.of(
                        "forgets its promise",
                        "Acceptor.java",
                        "new PaxosState(promise, accepted, learned)",
                        "new PaxosState(accepted, accepted, learned)"),
                Mutant.of(
                        "forgets in which round it accepted",
                        "Acceptor.java",
                        "new PaxosState(promise, accepted, learned)",
                        "new PaxosState(promise, Ballot.BOTTOM, learned)"));
    }

    private static Stream<Mutant> elections() {
        return Stream.of(
                Mutant.of(
                        "accepts lower ballots",
                        "PaxosFollower.java",
                        "return order == 0 && ballot.isOf(from);",
                        "return order <= 0 && ballot.isOf(from);"),
                Mutant.of(
                        "takes the longest log instead of that of the highest round",
                        "LogRank.java",
                        "ORDER.compare(this, other)",
                        "Long.compare(last, other.last)"),
                Mutant.of(
                        "decides with half",
                        "Voters.java",
                        "new Quorum(voters, configuration.quorums().accept())",
                        "new Quorum(voters, configuration.quorums().accept() - 1)"),
                Mutant.of(
                        "leads with half",
                        "Voters.java",
                        "new Quorum(voters, toPrepare),",
                        "new Quorum(voters, toPrepare - 1),"));
    }

    private static Stream<Mutant> replication() {
        return Stream.of(
                Mutant.of(
                        "decides past its log",
                        "PaxosFollower.java",
                        "acceptor.decide(Math.min(decided, log.last()));\n        answerDue = true;",
                        "acceptor.decide(decided);\n        answerDue = true;"),
                Mutant.of(
                        "counts answers to earlier ballots",
                        "OmniPaxos.java",
                        "message.ballot().equals(leader.get().ballot())",
                        "message.ballot().isOf(voters.self())"),
                Mutant.of(
                        "takes any two logs for beginnings of one",
                        "PaxosLeader.java",
                        "promise.accepted().equals(best.accepted()) ?",
                        "promise.last() >= promise.decided() ?"),
                Mutant.of(
                        "reads without asking whether it still leads",
                        "PendingReads.java",
                        "return answered.getOrDefault(voter, 0L)",
                        "return answered.getOrDefault(voters.self(), 0L)"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Repository.sources("protocol-omnipaxos"), "io.quorate.omnipaxos"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        ProtocolFactory wrong =
                mutant.load(Repository.sources("protocol-omnipaxos"), ProtocolFactory.class, MakingOmniPaxos.class);
        Optional<SimFailure> failure = Seeds.firstFailure(wrong, FROM, SEEDS);
        assertThat(failure).as("caught within %s seeds", SEEDS).isPresent();
        System.out.println(
                mutant + ": " + failure.get().finding().lines().limit(2).toList());
    }
}
