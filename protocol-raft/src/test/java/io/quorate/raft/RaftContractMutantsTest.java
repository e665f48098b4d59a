package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.mutant.Mutant;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Raft with one deliberate bug. The contract must detect every one, without the model of Raft and without its own
 * tests. So it also protects the authors of other protocols.
 *
 * <p>The list lacks three harmless bugs, which the contract does not detect. {@link WrongRaftTest} covers them.
 *
 * <ul>
 *   <li>A candidate counts its own vote before the write. Its requests for the other votes still wait for this write.
 *   <li>A follower keeps the wrong end of its log after a snapshot. These entries do not count, and the next append
 *       replaces them.
 *   <li>A follower takes over without a check of its log. The leader asks only a follower that has confirmed these
 *       entries on disk in the same term, so the check only guards against a request that reaches the wrong directory.
 * </ul>
 */
final class RaftContractMutantsTest {
    /** Creates the factory of the mutated protocol. */
    static final class Making implements Supplier<ProtocolFactory> {
        @Override
        public ProtocolFactory get() {
            return new RaftFactory(RaftSettings.DEFAULTS);
        }
    }

    static Stream<Mutant> mutants() {
        return Mutant.sample(1, all());
    }

    private static Stream<Mutant> all() {
        return Stream.of(
                        votes(),
                        elections(),
                        copies(),
                        decisions(),
                        reads(),
                        snapshots(),
                        changes(),
                        members(),
                        repairs())
                .flatMap(some -> some);
    }

    private static Mutant bug(String description, String file, String text, String replacement) {
        return Mutant.of(description, file + ".java", text, replacement);
    }

    private static Stream<Mutant> votes() {
        return Stream.of(
                bug(
                        "votes for a node that lacks entries",
                        "Votes",
                        "return last.compareTo(server.end()) >= 0;",
                        "return true;"),
                bug(
                        "compares logs by length",
                        "Position",
                        "comparingLong(Position::term).thenComparingLong(Position::index)",
                        "comparingLong(Position::index).thenComparingLong(Position::term)"),
                bug("votes twice in a term", "Votes", "(again || free(server, from))", "true"),
                bug("votes before the write", "Votes", "sendWhenDurable(from", "send(from"),
                bug("does not save its vote", "Server", "log.state(state.encode());", ""),
                bug(
                        "forgets its vote on disk",
                        "RaftState",
                        "new RaftState(numbers.getLong(), name(bytes),",
                        "new RaftState(numbers.getLong(), Optional.<NodeId>empty(),"),
                bug("asks for votes before the write", "Candidate", "sendWhenDurable(voter", "send(voter"),
                bug(
                        "counts a refusal as a vote",
                        "Candidate",
                        "? count(from, response.granted())",
                        "? count(from, true)"),
                bug("leads unless a majority refuses", "Tally", "quorum.reached(granted::contains)", "!lost()"),
                bug(
                        "keeps its vote in the next term",
                        "RaftState",
                        "later > term ? new RaftState(later, Optional.empty(), decided)",
                        "later > term ? new RaftState(later, votedFor, decided)"));
    }

    private static Stream<Mutant> elections() {
        return Stream.of(
                bug("never steps down", "RaftLeader", "return server.now() < quorumEnd();", "return true;"),
                bug(
                        "calls the tick of its next heartbeat idle",
                        "Raft",
                        "due - server.now() - 1",
                        "due - server.now()"),
                bug(
                        "ignores a higher term of others",
                        "Raft",
                        "server.out.send(from, new HigherTerm(server.term()));",
                        ""),
                bug(
                        "all nodes wait equally long",
                        "ElectionTimer",
                        "randomness.between(electionTicks, 2L * electionTicks - 1)",
                        "electionTicks"),
                bug(
                        "does not restart its timer for a heartbeat",
                        "RaftFollower",
                        "server.heardLeader(from);\n        decide(heartbeat.decided());",
                        "decide(heartbeat.decided());"),
                bug(
                        "a returning node disturbs the leader",
                        "Votes",
                        "leading || server.heardOtherThan(candidate)",
                        "false"),
                bug("leads again after a restart", "Raft", "setup.opened()\n                && ", ""),
                bug(
                        "a failed transfer lasts for ever",
                        "RaftLeader",
                        "        transfer = transfer.filter(this::goesOn);\n",
                        ""),
                bug("accepts commands during a transfer", "RaftLeader", "if (transfer.isPresent()) {", "if (false) {"),
                bug(
                        "transfers to a node that lacks entries",
                        "RaftLeader",
                        "if (!alive(to) || peers.find(to).filter(this::caughtUp).isEmpty()) {",
                        "if (false) {"),
                bug("begins a transfer and forgets it", "RaftLeader", "transfer.ifPresent(this::tellSuccessor);", ""));
    }

    private static Stream<Mutant> copies() {
        return Stream.of(
                bug(
                        "confirms before the write",
                        "RaftFollower",
                        "sendWhenDurable(leader, accepted)",
                        "send(leader, accepted)"),
                bug(
                        "drops entries for a late message",
                        "RaftFollower",
                        ": entries.from(firstDifference(entries))",
                        ": entries"),
                bug("keeps a wrong end of its log", "RaftFollower", "log.round(index) == entries.round(index)", "true"),
                bug(
                        "does not compare the previous entry",
                        "RaftFollower",
                        "if (agrees(append.previous())) {",
                        "if (append.previous().index() <= server.log.last()) {"),
                bug(
                        "confirms its whole log",
                        "RaftFollower",
                        "match = Math.max(match, append.reach());\n    }\n\n",
                        "match = server.log.last();\n    }\n\n"),
                bug("never repeats lost entries", "Progress", "&& match < log.last()", "&& match > log.last()"),
                bug(
                        "does not step back after a rejection",
                        "Progress",
                        "Math.max(match + 1, Math.min(agreed + 1, rejected.previous()))",
                        "Math.max(match + 1, rejected.previous() + 1)"),
                bug(
                        "answers a message of an earlier leader",
                        "Raft",
                        "if (message.term() < server.term()) {",
                        "if (message.term() < server.term() && !(message instanceof RaftMessage.Append)) {"));
    }

    private static Stream<Mutant> decisions() {
        return Stream.of(
                bug("counts its own log before the write", "RaftLeader", "? log.durable()\n", "? log.last()\n"),
                bug(
                        "decides entries of earlier terms by counting",
                        "RaftLeader",
                        " && log.round(agreed) == server.term()",
                        ""),
                bug(
                        "decides more than it has compared",
                        "RaftFollower",
                        "Math.min(append.decided(), append.reach())",
                        "Math.min(append.decided(), server.log.last())"),
                bug(
                        "decides by index only",
                        "RaftFollower",
                        " && server.log.round(position.index()) == position.term()",
                        ""),
                bug(
                        "takes back decisions",
                        "Server",
                        "long known = Math.max(decided, log.sealed() ? Math.min(index, log.configured()) : index);",
                        "long known = log.sealed() ? Math.min(index, log.configured()) : index;"),
                bug(
                        "decides entries after a stop-sign",
                        "Server",
                        "log.sealed() ? Math.min(index, log.configured()) : index",
                        "index"),
                bug("forgets after a start what is decided", "Server", "        decide(setup.decided());\n", ""),
                bug(
                        "waits for a command to decide the rest",
                        "RaftLeader",
                        "        log.append(EntryRange.single(noop, server.term(), EntryKind.NOOP));\n",
                        ""));
    }

    private static Stream<Mutant> reads() {
        return Stream.of(
                bug(
                        "answers no read as a single node",
                        "RaftLeader",
                        "if (reads.isAsking()) {",
                        "if (reads.isAsking() && server.membership().configuration().voters().size() > 1) {"),
                bug(
                        "reads before it has decided anything",
                        "RaftLeader",
                        "return server.decided() >= noop;",
                        "return true;"),
                bug(
                        "confirms reads with earlier answers",
                        "ReadRounds",
                        "asked.peek().number() <= round",
                        "asked.peek().number() <= round + 1"),
                bug(
                        "confirms reads by itself",
                        "RaftLeader",
                        "reads.confirmed(server.quorum().agreed(this::answeredRound), server.out);",
                        "reads.confirmed(reads.number(), server.out);"),
                bug("forgets open reads", "RaftLeader", "reads.refuseAll(server.out);", ""),
                bug(
                        "refuses only the reads that it has asked for",
                        "ReadRounds",
                        "        waiting.forEach(read -> out.answer(ReadPermit.refused(read)));\n",
                        ""),
                bug(
                        "answers the first read of a round",
                        "ReadRounds",
                        "done.reads().forEach(",
                        "done.reads().stream().limit(1).forEach("));
    }

    private static Stream<Mutant> snapshots() {
        return Stream.of(
                bug("leads and installs a snapshot", "Raft", "role.name() == Role.LEADER || mark", "mark"),
                bug(
                        "installs an old snapshot",
                        "Raft",
                        "mark.index() <= server.decided()",
                        "mark.index() <= server.log.base().index()"),
                bug(
                        "refuses a snapshot of entries that it has",
                        "Raft",
                        "mark.index() <= server.decided()",
                        "mark.index() <= server.log.last()"),
                bug("drops the entries after a snapshot", "Server", "if (!holds) {", "if (true) {"),
                bug("does not decide what a snapshot contains", "Server", "        decide(mark.index());\n", ""),
                bug("reports no lagging node", "RaftLeader", "server.out.behind(from);", ""),
                bug("sends compacted entries", "RaftLeader", "peers.each(peer -> peer.compacted(server.now()));", ""),
                bug(
                        "forgets the configuration in a snapshot",
                        "Server",
                        "log.beginAfter(mark, configuration);",
                        "log.beginAfter(mark, log.configuration());"));
    }

    private static Stream<Mutant> changes() {
        return Stream.of(
                bug(
                                "takes another incarnation of a voter in place",
                                "Steps",
                                "member.incarnation().equals(voter.incarnation())",
                                "true")
                        .and("Steps.java", "other.incarnation().equals(member.incarnation())", "true"),
                bug(
                        "accepts commands after a stop-sign",
                        "RaftLeader",
                        "if (sealed()) {\n            return Admission.SEALED;\n        }\n        if (transfer.isPresent()) {",
                        "if (transfer.isPresent()) {"),
                bug(
                        "accepts reads after a stop-sign",
                        "RaftLeader",
                        "if (sealed()) {\n            return Admission.SEALED;\n        }\n        return reads.add",
                        "return reads.add"),
                bug("changes an old configuration", "RaftLeader", "requested.id() != now.id()", "false"),
                bug(
                        "changes twice at once",
                        "RaftLeader",
                        "!server.configuring() && server.decided() >= noop",
                        "server.decided() >= noop"),
                bug(
                        "changes before it has decided anything",
                        "RaftLeader",
                        "!server.configuring() && server.decided() >= noop",
                        "!server.configuring()"),
                bug(
                        "does not use the configuration of its log",
                        "Server",
                        "log.acting(log.last());",
                        "log.acting(decided);"),
                bug(
                        "keeps a configuration that it has dropped",
                        "RaftFollower",
                        "        server.log.append(fresh);\n        server.reconfigured();\n",
                        "        server.log.append(fresh);\n        if (!fresh.configured().isEmpty()) {\n            server.reconfigured();\n        }\n"));
    }

    private static Stream<Mutant> members() {
        return Stream.of(
                bug("changes voters in one step", "Steps", "return ends ?", "return true ?"),
                bug(
                        "asks only the new voters",
                        "Membership",
                        "? quorum.and(Quorum.majority(ids(configuration.leaving())))",
                        "? quorum"),
                bug(
                        "asks only the old voters",
                        "Membership",
                        "? quorum.and(Quorum.majority(ids(configuration.leaving())))",
                        "? Quorum.majority(ids(configuration.leaving()))"),
                bug(
                        "learners vote",
                        "Membership",
                        "Quorum.majority(configuration.voterIds())",
                        "Quorum.majority(ids(configuration.members()))"),
                bug("a learner asks for votes", "Server", "return membership.voter() || ", "return true || "),
                bug(
                        "never leaves the joint configuration",
                        "RaftLeader",
                        "            configure(Steps.leave(now));\n",
                        ""),
                bug(
                        "a removed leader goes on",
                        "RaftLeader",
                        "return !server.membership().voter() && !server.configuring();",
                        "return false;"),
                bug(
                        "a removed leader goes at once",
                        "RaftLeader",
                        "return !server.membership().voter() && !server.configuring();",
                        "return !server.membership().voter();"),
                bug(
                        "a node without entries becomes a voter",
                        "RaftLeader",
                        "return peer.match() >= noop && (lacksFew || peer.match() >= earlierEnd);",
                        "return true;"),
                bug(
                        "sends nothing to new members",
                        "RaftLeader",
                        "        server.reconfigured();\n        peers.become(server.membership());\n",
                        "        server.reconfigured();\n"),
                bug(
                        "takes a replaced node for the old one",
                        "Membership",
                        " && configuration.contains(node, incarnation)",
                        ""));
    }

    private static Stream<Mutant> repairs() {
        return Stream.of(
                bug("handles a late rejection", "Progress", "if (stale) {", "if (false) {"),
                bug("does not notice a shortened message", "Progress", "window.splits(match)", "false"),
                bug(
                        "stays in its term after a later snapshot",
                        "Server",
                        "if (mark.round() > term()) {",
                        "if (false) {"),
                bug(
                        "transfers to a node that needs a snapshot",
                        "RaftLeader",
                        "peers.get(to).match() < server.base().index()",
                        "false"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Path.of("src/main/java"), "io.quorate.raft"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        assertThat(Verdicts.brokenClauses(contract(mutant)).findFirst())
                .as("the clause of the contract that detects a protocol that %s", mutant)
                .isNotEmpty();
    }

    /** Each of these clauses detects its bug alone. The toy protocol lacks the features to break most of them. */
    @ParameterizedTest
    @CsvSource({
        "oneLossIsRepairedOnce, handles a late rejection",
        "theRestOfAShortenedMessageFollowsSoon, does not notice a shortened message",
        "aSnapshotMayComeFromALaterRound, stays in its term after a later snapshot",
        "aTransferDoesNotWaitForASnapshot, transfers to a node that needs a snapshot",
        "aReplacedLeaderGrantsNoStaleRead, refuses only the reads that it has asked for",
        "learnersDoNotVote, learners vote",
        "aLearnerReplacesAVoter, a removed leader goes on",
        "aHealthyMajorityServes, a removed leader goes on",
        "aJointDecisionNeedsBothMajorities, asks only the new voters",
        "aNodeWithoutTheLogDoesNotBecomeAVoter, a node without entries becomes a voter",
        "aNodeWithAHigherPromiseFollowsAgain, ignores a higher term of others",
        "aReplacedVoterHasNoRights, takes a replaced node for the old one",
        "aNewLeaderDecidesBeforeItChangesVoters, changes before it has decided anything"
    })
    @Tag("mutant")
    void theClauseDetectsTheBug(String clause, String bug) {
        Mutant mutant =
                all().filter(some -> some.description().equals(bug)).findFirst().orElseThrow();
        ProtocolContract contract = contract(mutant);
        assertThatThrownBy(() -> ProtocolContract.class.getMethod(clause).invoke(contract))
                .isInstanceOf(InvocationTargetException.class);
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

    private static ProtocolContract contract(Mutant mutant) {
        ProtocolFactory wrong = mutant.load(Path.of("src/main/java"), ProtocolFactory.class, Making.class);
        return new ProtocolContract() {
            @Override
            protected ProtocolFactory factory() {
                return wrong;
            }
        };
    }
}
