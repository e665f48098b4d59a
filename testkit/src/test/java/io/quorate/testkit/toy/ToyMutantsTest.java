package io.quorate.testkit.toy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.contract.ProtocolContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The toy protocol with one deliberate bug of its author. The contract must detect every one.
 *
 * <p>The list lacks a harmless bug: a follower accepts entries after some that it has not compared. The leader skips
 * only entries that this follower has confirmed in the same round.
 */
@Tag("contract")
final class ToyMutantsTest {
    static Stream<Mutant> mutants() {
        return Mutant.sample(1, all());
    }

    private static Stream<Mutant> all() {
        return Stream.of(rounds(), copies(), decisions(), reads(), snapshots(), changes())
                .flatMap(some -> some);
    }

    private static Mutant bug(String description, String text, String replacement) {
        return Mutant.of(description, "ToyProtocol.java", text, replacement);
    }

    private static Stream<Mutant> rounds() {
        return Stream.of(
                bug("leads its old round again", "enter(round + 1)", "enter(Math.max(round, 1))"),
                bug("does not save its round", "log.state(ByteBuffer", "ByteBuffer.wrap(ByteBuffer"),
                bug(
                                "leads before its round is on disk",
                                "return isBoss()\n                && log.persistedBatch() >= roundBatch",
                                "return isBoss()")
                        .and(
                                "ToyProtocol.java",
                                "now % RESEND_TICKS == 0 && log.persistedBatch() >= roundBatch",
                                "now % RESEND_TICKS == 0"),
                bug("follows an old leader", "append.round() < round || isBoss()", "isBoss()"),
                bug("counts answers of earlier rounds", " && ack.round() == round", ""),
                bug(
                        "leads while it hears one node of five",
                        "return isBoss()\n                && log.persistedBatch() >= roundBatch\n                && quorum.reached(",
                        "return isBoss()\n                && log.persistedBatch() >= roundBatch\n                && voters.stream().anyMatch("),
                bug(
                        "never notices silence",
                        "now - heard.getOrDefault(voter, -999L) < SILENCE_TICKS",
                        "heard.containsKey(voter)"));
    }

    private static Stream<Mutant> copies() {
        String same = "            equal = decided;\n        }";
        return Stream.of(
                bug("trusts its log in a new round", same, "        }"),
                bug(
                        "drops undecided entries in a new round",
                        same,
                        "            equal = decided;\n            log.truncate(decided + 1);\n        }"),
                bug("compares no rounds", " && log.round(next) == entries.round(next)", ""),
                bug(
                        "drops entries for a late message",
                        "if (next <= entries.last()) {",
                        "if (next <= log.last() || next <= entries.last()) {"),
                bug("sends the wrong entries", "log.range(has + 1, log.last())", "log.range(has + 2, log.last())"),
                bug(
                        "sends only the last entry",
                        "log.range(has + 1, log.last())",
                        "log.range(Math.max(has + 1, log.last()), log.last())"),
                bug(
                        "confirms before the write",
                        "sendWhenDurable.add(new Outgoing(from, new Ack",
                        "send.add(new Outgoing(from, new Ack"),
                bug(
                        "confirms one entry too many",
                        "new Ack(round, equal, append.probe())",
                        "new Ack(round, equal + 1, append.probe())"),
                bug(
                        "confirms its whole log",
                        "new Ack(round, equal, append.probe())",
                        "new Ack(round, log.last(), append.probe())"),
                bug("never repeats a message", "now % RESEND_TICKS == 0", "now == RESEND_TICKS"),
                bug(
                        "never sends entries again",
                        "acked.put(from, ack.durable());",
                        "acked.merge(from, ack.durable(), Math::max);"));
    }

    private static Stream<Mutant> decisions() {
        return Stream.of(
                bug("decides what it does not have", "Math.min(append.decided(), equal)", "append.decided()"),
                bug(
                        "decides what it has not compared",
                        "Math.min(append.decided(), equal)",
                        "Math.min(append.decided(), log.last())"),
                bug(
                        "takes back decisions of the leader",
                        "decided = Math.max(decided, Math.min(append.decided(), equal));",
                        "decided = Math.min(append.decided(), equal);"),
                bug(
                        "takes back its own decisions",
                        "decided = Math.max(decided, Math.min(log.durable()",
                        "decided = Math.max(0, Math.min(log.durable()"),
                bug(
                                "counts its own log before the write",
                                "acked.put(self, log.durable())",
                                "acked.put(self, log.last())")
                        .and(
                                "ToyProtocol.java",
                                "Math.min(log.durable(), quorum.agreed(voter -> acked.getOrDefault(voter, 0L)))",
                                "quorum.agreed(voter -> acked.getOrDefault(voter, 0L))"),
                bug(
                        "decides with one node less",
                        "quorum = new Quorum(voters, setup.configuration().quorums().accept())",
                        "quorum = new Quorum(voters, Math.max(1, setup.configuration().quorums().accept() - 1))"),
                bug(
                        "decides with all nodes only",
                        "quorum = new Quorum(voters, setup.configuration().quorums().accept())",
                        "quorum = new Quorum(voters, voters.size())"),
                bug(
                        "decides with three nodes of five",
                        "setup.configuration().quorums().accept()",
                        "Math.min(2, setup.configuration().quorums().accept())"),
                bug(
                        "forgets after a start what is decided",
                        "decided = setup.decided();",
                        "decided = setup.base().index();"));
    }

    private static Stream<Mutant> reads() {
        return Stream.of(
                bug(
                        "answers no read as a single node",
                        "read.getValue() <= back && ",
                        "voters.size() > 1 && read.getValue() <= back && "),
                bug(
                        "confirms reads with earlier answers",
                        "reads.put(request, probe + 1)",
                        "reads.put(request, probe)"),
                bug("reads before the decisions of its last process", " || decided < inherited", ""),
                bug(
                        "forgets open reads",
                        "reads.keySet().forEach(request -> permits.add(ReadPermit.refused(request)));",
                        ""),
                bug("keeps open reads", "            reads.clear();\n", ""),
                bug(
                        "answers one read",
                        "reads.put(request, probe + 1);",
                        "reads.clear();\n        reads.put(request, probe + 1);"));
    }

    private static Stream<Mutant> snapshots() {
        return Stream.of(
                bug("leads and installs a snapshot", "isBoss() || mark.index() <= decided", "mark.index() <= decided"),
                bug(
                        "installs an old snapshot",
                        "isBoss() || mark.index() <= decided",
                        "isBoss() || mark.index() <= log.base().index()"),
                bug("does not decide what a snapshot contains", "        decided = mark.index();\n", ""),
                bug(
                        "refuses a snapshot of entries that it has",
                        "isBoss() || mark.index() <= decided",
                        "isBoss() || mark.index() <= log.last()"),
                bug(
                        "drops the entries after a snapshot",
                        "log.beginAfter(mark, configuration);",
                        "log.truncate(decided + 1);\n        log.beginAfter(mark, configuration);"),
                bug(
                        "reports nodes that need no snapshot",
                        "acked.get(from) < log.base().index()",
                        "acked.get(from) <= log.base().index()"),
                bug("compacts one entry too few", "log.compact(index)", "log.compact(index - 1)"),
                bug(
                        "names the present round in every mark",
                        "new Mark(index, log.round(index))",
                        "new Mark(index, round)"));
    }

    private static Stream<Mutant> changes() {
        return Stream.of(
                bug(
                        "takes another incarnation of a voter in place",
                        "next.contains(voter.id(), voter.incarnation())",
                        "true"),
                bug("changes an old configuration", "next.id() != log.configuration().id()", "false"),
                bug(
                        "writes a stop-sign as a change",
                        "boolean stop = next.epoch() > log.epoch();",
                        "boolean stop = false;"),
                bug(
                        "accepts commands after a stop-sign",
                        "log.sealed() ? Optional.of(Admission.SEALED) : Optional.empty()",
                        "Optional.empty()"),
                bug(
                        "reports the first configuration for ever",
                        "log.acting(Math.max(decided, log.base().index()))",
                        "log.acting(log.base().index())"),
                bug("gives a configuration the wrong id", "next.at(log.last() + 1)", "next.at(log.last())"),
                bug(
                        "accepts a transfer that it ignores",
                        "leads() ? Admission.UNSUPPORTED",
                        "leads() ? Admission.ACCEPTED"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Path.of("src/main/java"), "io.quorate.testkit.toy"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        assertThat(Verdicts.brokenClauses(contract(mutant)).findFirst())
                .as("the clause of the contract that detects a protocol that %s", mutant)
                .isNotEmpty();
    }

    /** Without its clause, the contract would miss each of these bugs. */
    @ParameterizedTest
    @CsvSource({
        "aSingleNodeAnswersReads, answers no read as a single node",
        "anotherIncarnationDoesNotReplaceAVoterInPlace, takes another incarnation of a voter in place"
    })
    @Tag("mutant")
    void onlyTheClauseDetectsTheBug(String clause, String bug) {
        Mutant mutant =
                all().filter(some -> some.description().equals(bug)).findFirst().orElseThrow();
        assertThat(Verdicts.brokenClauses(contract(mutant))).containsExactly(clause);
    }

    private static ProtocolContract contract(Mutant mutant) {
        ProtocolFactory wrong = mutant.load(Path.of("src/main/java"), ProtocolFactory.class, MakingToy.class);
        return new ToyContractTest() {
            @Override
            protected ProtocolFactory factory() {
                return wrong;
            }
        };
    }
}
