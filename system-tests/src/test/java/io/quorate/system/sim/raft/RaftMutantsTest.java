package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.MakingRaft;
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

/** Shows that the simulator detects defects in Raft. */
class RaftMutantsTest {
    /** From this seed on, all mutants are soon found. */
    private static final long FROM = Long.getLong("quorate.seed", 2_001);

    private static final int SEEDS = 200;

    static Stream<Mutant> mutants() {
        return Mutant.sample(
                1, Stream.of(durability(), elections(), replication()).flatMap(some -> some));
    }

    private static Stream<Mutant> durability() {
        return Stream.of(
                Mutant.of("counts itself before its disk has it", "RaftLeader.java", "? log.durable()", "? log.last()"),
                Mutant.of(
                        "forgets term and vote",
                        "Server.java",
                        "log.state(state.encode());",
                        "log.state(RaftState.INITIAL.encode());"),
                Mutant.of(
                        "acknowledges before the disk has it",
                        "RaftFollower.java",
                        "server.out.sendWhenDurable(leader, accepted)",
                        "server.out.send(leader, accepted)"));
    }

    private static Stream<Mutant> elections() {
        return Stream.of(
                Mutant.of(
                                "votes twice in a term",
                                "Votes.java",
                                "return server.votedFor().filter(voted -> !voted.equals(candidate)).isEmpty()\n"
                                        + "                && server.leader().isEmpty();",
                                "return true;")
                        .and("Server.java", "votedFor().isEmpty() || votedFor().get().equals(candidate)", "true"),
                Mutant.of(
                        "votes without a look at the log",
                        "Votes.java",
                        "return last.compareTo(server.end()) >= 0;",
                        "return true;"),
                Mutant.of(
                        "truncates what it has acknowledged",
                        "RaftFollower.java",
                        "        ReplicaLog log = server.log;\n        long index",
                        "        ReplicaLog log = server.log;\n"
                                + "        log.truncate(Math.max(entries.last(), server.decided()) + 1);\n        long index"));
    }

    private static Stream<Mutant> replication() {
        return Stream.of(
                Mutant.of(
                        "listens to leaders of lower terms",
                        "Raft.java",
                        "if (message.term() < server.term()) {",
                        "if (message.term() < server.term() - 1) {"),
                Mutant.of(
                        "decides and elects with half",
                        "Membership.java",
                        "Quorum.majority(configuration.voterIds())",
                        "new Quorum(configuration.voterIds(), configuration.voterIds().size() / 2)"),
                Mutant.of(
                        "confirms reads with any answer, however old",
                        "Progress.java",
                        "round = Math.max(round, answeredRound);",
                        "round = Long.MAX_VALUE;"),
                Mutant.of(
                        "reads before it knows what is decided",
                        "RaftLeader.java",
                        "return server.decided() >= noop;",
                        "return true;"));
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
        Optional<SimFailure> failure = Seeds.firstFailure(wrong, FROM, SEEDS);
        assertThat(failure).as("caught within %s seeds", SEEDS).isPresent();
        System.out.println(
                mutant + ": " + failure.get().finding().lines().limit(2).toList());
    }
}
