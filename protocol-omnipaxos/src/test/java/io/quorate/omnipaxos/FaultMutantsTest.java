package io.quorate.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows that {@link RandomFaults} detects defects in OmniPaxos: wrong handling of snapshots, and of late or repeated
 * messages. Random faults rarely reveal some other defects. {@link SnapshotsTest} and
 * {@link SnapshotsOfHigherBallotsTest} contain scenarios for those.
 */
class FaultMutantsTest {
    private static final int SEEDS = 800;
    private static final String ALONE = "        acceptor.install(mark, configuration);\n";

    /** Run a single mutant with -Dmutant=PART, where PART is a part of its description. */
    static Stream<Mutant> mutants() {
        String wanted = System.getProperty("mutant", "");
        return Stream.of(installs(), compactions(), repetitions())
                .flatMap(some -> some)
                .filter(mutant -> mutant.description().contains(wanted));
    }

    private static Stream<Mutant> installs() {
        return Stream.of(
                Mutant.of(
                        "installs while it leads",
                        "OmniPaxos.java",
                        "if (later || accepting() || mark.index() <= acceptor.decided()) {\n            return false;",
                        "if (later || mark.index() <= acceptor.decided()) {\n            return false;"
                                + "\n        }\n        if (accepting()) {\n            acceptor.install(mark, configuration);\n"
                                + "            return true;"),
                Mutant.of(
                        "installs what is older than what it has decided",
                        "OmniPaxos.java",
                        "mark.index() <= acceptor.decided()",
                        "mark.index() <= acceptor.log().base().index()"),
                Mutant.of(
                        "drops what stands behind a snapshot, and stays in the round in which it acknowledged that",
                        "Acceptor.java",
                        "        log.beginAfter(mark, configuration);\n",
                        "        if (log.last() > mark.index()) {\n            log.truncate(mark.index() + 1);\n        }\n"
                                + "        log.beginAfter(mark, configuration);\n"),
                Mutant.of(
                        "takes an install for an acceptance of the promised ballot",
                        "OmniPaxos.java",
                        ALONE,
                        ALONE + "        acceptor.accept();\n"),
                Mutant.of(
                        "forgets in which round it accepted what it keeps",
                        "Acceptor.java",
                        "        log.beginAfter(mark, configuration);\n",
                        "        accepted = Ballot.BOTTOM;\n        changed = true;\n        log.beginAfter(mark, configuration);\n"));
    }

    private static Stream<Mutant> compactions() {
        return Stream.of(
                Mutant.of(
                        "synchronizes from below where its log begins",
                        "PaxosLeader.java",
                        "case SYNCING -> acceptor.lacksAfter(common(peer.promise()), syncEnd);",
                        "case SYNCING -> false;"),
                Mutant.of(
                        "sends from below where its log begins",
                        "PaxosLeader.java",
                        "case REPLICATING -> acceptor.lacksAfter(peer.next() - 1, log.last());",
                        "case REPLICATING -> false;"),
                Mutant.of(
                        "never says who is behind",
                        "OmniPaxos.java",
                        "return out.take(acceptor.log());",
                        "Ready all = out.take(acceptor.log());\n"
                                + "return new Ready(all.batch(), all.writes(), all.send(), all.sendWhenDurable(),"
                                + " all.reads(), java.util.List.of());"));
    }

    private static Stream<Mutant> repetitions() {
        return Stream.of(Mutant.of(
                "truncates within a round",
                "PaxosFollower.java",
                "            append(sync.base(), sync.entries(), sync.decided());",
                "            log.truncate(Math.max(sync.base(), acceptor.decided()) + 1);\n"
                        + "            append(sync.base(), sync.entries(), sync.decided());"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Path.of("src/main/java"), "io.quorate.omnipaxos"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        ProtocolFactory wrong =
                mutant.load(Path.of("src/main/java"), ProtocolFactory.class, MakingSmallOmniPaxos.class);
        Optional<String> finding = Optional.empty();
        long seed = 0;
        while (finding.isEmpty() && seed < SEEDS) {
            finding = finding(wrong, ++seed);
        }
        assertThat(finding).as("caught within %s seeds", SEEDS).isPresent();
        System.out.println(mutant + ": seed " + seed + ", " + finding.get());
    }

    private static Optional<String> finding(ProtocolFactory wrong, long seed) {
        try {
            new RandomFaults(seed, wrong).run();
            return Optional.empty();
        } catch (AssertionError e) {
            return Optional.of(e.toString().lines().limit(2).toList().toString());
        }
    }
}
