package io.quorate.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.ble.BleFactory;
import io.quorate.ble.BleSettings;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * OmniPaxos with one deliberate bug. The contract must detect every one, without the model of OmniPaxos and
 * without its own tests. So it also protects the authors of other protocols.
 */
final class PaxosContractMutantsTest {
    private static final Path ELECTION =
            Path.of(System.getProperty("tests.root", ".."), "leader-election-ble/src/main/java");
    private static final Mutant STUCK = bug(
            "never helps a follower with a higher promise",
            "BallotLeaderElection",
            "stuckRounds >= STUCK_ROUNDS",
            "false");

    /** Creates the factory of the mutated protocol. */
    static final class Making implements Supplier<ProtocolFactory> {
        @Override
        public ProtocolFactory get() {
            return new OmniPaxosFactory(OmniPaxosSettings.DEFAULTS, new BleFactory(BleSettings.DEFAULTS));
        }
    }

    static Stream<Mutant> mutants() {
        return Mutant.sample(1, all());
    }

    private static Stream<Mutant> all() {
        return Stream.of(promises(), preparation(), copies(), decisions(), reads(), snapshots(), changes())
                .flatMap(some -> some);
    }

    private static Mutant bug(String description, String file, String text, String replacement) {
        return Mutant.of(description, file + ".java", text, replacement);
    }

    private static Stream<Mutant> promises() {
        return Stream.of(
                bug(
                        "calls the tick idle in which it asks a quiet follower",
                        "Contact",
                        "% interval) - 1",
                        "% interval)"),
                bug(
                        "promises before the write",
                        "PaxosFollower",
                        "out.sendWhenDurable(from, promise)",
                        "out.send(from, promise)"),
                bug(
                        "does not save its promise",
                        "Acceptor",
                        "        promise = ballot;\n        changed = true;\n",
                        "        promise = ballot;\n"),
                bug(
                        "does not save what it has accepted",
                        "Acceptor",
                        "        accepted = promise;\n        changed = true;\n",
                        "        accepted = promise;\n"),
                bug(
                        "accepts from an old leader",
                        "PaxosFollower",
                        "return order == 0 && ballot.isOf(from);",
                        "return order <= 0 && ballot.isOf(from);"),
                bug(
                        "does not tell an old leader of the new one",
                        "PaxosFollower",
                        "out.send(from, new NotAccepted(acceptor.promise()));",
                        ""),
                bug(
                        "two leaders share a round",
                        "Voters",
                        "Math.multiplyExact(own.number(), peers.size() + 1L), rank)",
                        "Math.multiplyExact(own.number(), peers.size() + 1L), 0)"));
    }

    private static Stream<Mutant> preparation() {
        return Stream.of(
                bug(
                        "chooses the longest log",
                        "LogRank",
                        "Comparator.comparing(LogRank::accepted).thenComparingLong(LogRank::last)",
                        "Comparator.comparingLong(LogRank::last).thenComparing(LogRank::accepted)"),
                bug(
                                "prepares and counts itself before the write",
                                "PaxosLeader",
                                "out.sendWhenDurable(peer, new Prepare",
                                "out.send(peer, new Prepare")
                        .and("Preparation.java", "return durable && voters", "return voters"),
                bug(
                        "keeps its own end below a better log",
                        "Preparation",
                        "? mine.last() : acceptor.decided()",
                        "? mine.last() : Math.min(mine.last(), best.last())"),
                bug("chooses its own log", "Preparation", "if (best.compareTo(mine) <= 0) {", "if (true) {"),
                bug(
                        "leads after one promise less",
                        "Preparation",
                        "return voter.equals(voters.self()) || (",
                        "return true || ("),
                bug(
                        "waits for a dead node for ever",
                        "Preparation",
                        "if (++attempts <= MAX_ATTEMPTS || !quorum(false)) {",
                        "if (true) {"),
                bug(
                        "prepares with the accept quorum",
                        "Voters",
                        "new Quorum(voters, toPrepare)",
                        "new Quorum(voters, configuration.quorums().accept())"),
                bug(
                        "a restarted node asks for nothing",
                        "PaxosFollower",
                        "        leader().ifPresent(this::report);\n    }\n\n    /**",
                        "    }\n\n    /**"));
    }

    private static Stream<Mutant> copies() {
        return Stream.of(
                bug(
                        "confirms before the write",
                        "PaxosFollower",
                        ".ifPresent(leader -> out.sendWhenDurable(",
                        ".ifPresent(leader -> out.send("),
                bug(
                        "trusts the length of another log",
                        "PaxosLeader",
                        "promise.accepted().equals(best.accepted()) ? Math.min(promise.last(), best.last()) : 0",
                        "Math.min(promise.last(), best.last())"),
                bug(
                        "sends the whole log again",
                        "PaxosLeader",
                        "return Math.min(Math.max(sameRound, promise.decided()), syncEnd);",
                        "return acceptor.log().base().index();"),
                bug(
                        "synchronizes twice",
                        "PaxosFollower",
                        "if (acceptor.inSync()) {\n            // Never",
                        "if (false) {\n            // Never"),
                bug(
                        "does not notice a gap",
                        "PaxosFollower",
                        "if (previous > log.last()) {\n            gap = true;",
                        "if (previous > log.last()) {"),
                bug("expects whole messages", "Peer", "(answer.gap() || inFlight.splits(match))", "answer.gap()"),
                bug("never repeats lost entries", "Peer", "if (quiet < settings.retransmitTicks()) {", "if (true) {"),
                bug(
                        "keeps a wrong end of its log",
                        "Acceptor",
                        "long kept = Math.max(base, decided);",
                        "long kept = Math.min(log.last(), Math.max(base, decided) + 1);"));
    }

    private static Stream<Mutant> decisions() {
        return Stream.of(
                bug("counts its own log before the write", "PaxosLeader", "? log.durable() : 0", "? log.last() : 0"),
                bug(
                        "counts its log before it has accepted it",
                        "PaxosLeader",
                        "log.persistedBatch() >= acceptBatch ?",
                        "true ?"),
                bug(
                        "decides with a majority always",
                        "Voters",
                        "new Quorum(voters, configuration.quorums().accept())",
                        "Quorum.majority(voters)"),
                bug(
                        "decides with the prepare quorum",
                        "Voters",
                        "new Quorum(voters, configuration.quorums().accept())",
                        "new Quorum(voters, toPrepare)"),
                bug(
                        "forgets after a start what is decided",
                        "Acceptor",
                        "Math.max(learned, setup.decided())",
                        "learned"),
                bug(
                        "takes back decisions",
                        "Acceptor",
                        "learned = Math.max(learned, index);\n        decided = Math.max(decided, learned);",
                        "learned = index;\n        decided = learned;"),
                bug(
                        "never steps down",
                        "Contact",
                        "now - heard.get(voter) < (long) TIMEOUT_INTERVALS * interval",
                        "true"),
                bug(
                        "does not ask quiet followers",
                        "Contact",
                        "return quiet >= (long) QUIET * interval && quiet % interval == 0;",
                        "return false;"),
                bug("follows no transfer", "PaxosLeader", "        out.send(to, new TakeOver(ballot));\n", ""));
    }

    private static Stream<Mutant> reads() {
        return Stream.of(
                bug(
                        "answers no read as a single node",
                        "PendingReads",
                        "            ask();\n            grant();\n",
                        "            ask();\n"),
                bug(
                        "reads before it has decided its log",
                        "PaxosLeader",
                        "Math.max(acceptor.decided(), syncEnd)",
                        "acceptor.decided()"),
                bug(
                        "confirms reads with earlier answers",
                        "PendingReads",
                        "answered.merge(from, question,",
                        "answered.merge(from, number,"),
                bug("keeps the answers for the next reads", "PendingReads", "0L) >= question", "0L) > 0"),
                bug(
                        "confirms reads by itself",
                        "PendingReads",
                        "voters.confirm().reached(voter -> hasAnswered(voter, reads.peek().question))",
                        "true"),
                bug(
                        "reads with too few nodes",
                        "Voters",
                        "voters.size() - toPrepare + 1",
                        "Math.max(1, voters.size() - toPrepare)"),
                bug("forgets open reads", "OmniPaxos", "leader.ifPresent(PaxosLeader::stepDown);", ""),
                bug(
                        "refuses only the reads that it has asked for",
                        "PendingReads",
                        "reads.forEach(",
                        "reads.stream().filter(read -> read.question <= number).forEach("),
                bug(
                        "asks once for a read",
                        "PendingReads",
                        "if (!reads.isEmpty() && ++ticks >= settings.retransmitTicks()) {",
                        "if (false) {"),
                bug(
                        "an old leader's follower confirms its reads",
                        "PaxosFollower",
                        "if (promised(from, confirm.ballot())) {",
                        "if (confirm.ballot().isOf(from)) {"));
    }

    private static Stream<Mutant> snapshots() {
        return Stream.of(
                bug("leads and installs a snapshot", "OmniPaxos", "later || accepting() || mark", "later || mark"),
                bug(
                        "installs an old snapshot",
                        "OmniPaxos",
                        "mark.index() <= acceptor.decided()",
                        "mark.index() <= acceptor.log().base().index()"),
                bug(
                        "refuses a snapshot of entries that it has",
                        "OmniPaxos",
                        "mark.index() <= acceptor.decided()",
                        "mark.index() <= acceptor.log().last()"),
                bug(
                        "drops the entries after a snapshot",
                        "Acceptor",
                        "log.beginAfter(mark, configuration);",
                        "log.truncate(decided + 1);\n        log.beginAfter(mark, configuration);"),
                bug(
                        "does not go on after a snapshot",
                        "OmniPaxos",
                        "leader.ifPresentOrElse(PaxosLeader::installed, follower::installed);",
                        ""),
                bug("does not decide what a snapshot contains", "Acceptor", "        decided = mark.index();\n", ""),
                bug(
                        "reports lagging nodes once",
                        "PaxosLeader",
                        "    private void remindBehind(Peer peer) {\n        out.behind(peer.id());\n",
                        "    private void remindBehind(Peer peer) {\n"),
                bug(
                        "forgets the configuration in a snapshot",
                        "Acceptor",
                        "log.beginAfter(mark, configuration);",
                        "log.beginAfter(mark, log.configuration());"));
    }

    private static Stream<Mutant> changes() {
        return Stream.of(
                bug(
                        "takes another incarnation of a voter in place",
                        "Reconfiguration",
                        "member.incarnation(), ",
                        "new java.util.UUID(1, 1), "),
                bug(
                        "accepts requests after a stop-sign",
                        "PaxosLeader",
                        "return log.sealed() ? Optional.of(Admission.SEALED) : Optional.empty();",
                        "return Optional.empty();"),
                bug("changes an old configuration", "PaxosLeader", "next.id() != log.configuration().id()", "false"),
                bug(
                        "changes voters in place",
                        "Reconfiguration",
                        "                && alike(current.voters(), next.voters())",
                        ""),
                bug(
                        "changes quorums in place",
                        "Reconfiguration",
                        "                && next.quorums().equals(current.quorums())\n",
                        ""),
                bug("leads again after a restart", "OmniPaxosFactory", "setup.opened() && ", ""),
                bug(
                        "obeys an old transfer",
                        "OmniPaxos",
                        "ballot.isOf(from) && ballot.equals(acceptor.promise())",
                        "true"),
                bug(
                        "transfers to a node that lacks entries",
                        "PaxosLeader",
                        "if (!hasNearlyAll(peers.get(to))) {",
                        "if (false) {"),
                bug(
                        "transfers to a node that is no voter",
                        "PaxosLeader",
                        "if (!peers.containsKey(to)) {\n            return Admission.UNSUPPORTED;\n        }\n",
                        ""),
                bug(
                        "asks only once for the rest of a log",
                        "Preparation",
                        "ticks = 0;\n        asked = 0;",
                        "ticks = 0;"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Path.of("src/main/java"), "io.quorate.omnipaxos"));
        STUCK.check(ELECTION, "io.quorate.ble");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        assertThat(Verdicts.brokenClauses(contract(mutant)).findFirst())
                .as("the clause of the contract that detects a protocol that %s", mutant)
                .isNotEmpty();
    }

    /** Without exactly these clauses, the contract would miss each bug. The search for a majority shrinks to one node, too. */
    @ParameterizedTest
    @CsvSource({
        "aHealthyMajorityServes aSingleNodeAnswersReads, answers no read as a single node",
        "anotherIncarnationDoesNotReplaceAVoterInPlace, takes another incarnation of a voter in place"
    })
    @Tag("mutant")
    void onlyTheClauseDetectsTheBug(String clauses, String bug) {
        Mutant mutant =
                all().filter(some -> some.description().equals(bug)).findFirst().orElseThrow();
        assertThat(Verdicts.brokenClauses(contract(mutant))).containsExactly(clauses.split(" "));
    }

    /** The bug is in the election, because OmniPaxos leaves it to the election to find a ballot for all nodes. */
    @Test
    @Tag("mutant")
    void onlyOneClauseDetectsAFollowerThatStaysAhead() {
        ProtocolFactory wrong = STUCK.load(ELECTION, "io.quorate.ble", ProtocolFactory.class, Making.class);
        assertThat(Verdicts.brokenClauses(contract(wrong))).containsExactly("aNodeThatPromisedADeadNodeFollowsAgain");
    }

    private static ProtocolContract contract(Mutant mutant) {
        return contract(mutant.load(Path.of("src/main/java"), ProtocolFactory.class, Making.class));
    }

    private static ProtocolContract contract(ProtocolFactory wrong) {
        return new ProtocolContract() {
            @Override
            protected ProtocolFactory factory() {
                return wrong;
            }
        };
    }
}
