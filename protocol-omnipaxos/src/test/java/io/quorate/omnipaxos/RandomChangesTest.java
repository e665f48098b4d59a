package io.quorate.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@link RandomFaults} with configuration changes. Repeat one run with
 * {@code ./quorate test RandomChangesTest
 * -Dsimulator.seeds=1 -Dquorate.seed=N}.
 */
class RandomChangesTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 60);
    private static final int MUTANT_SEEDS = 400;
    /** These seeds have caught the mutants before. Trying them first saves time. */
    private static final long[] LIKELY_SEEDS = {1, 3, 33, 152};

    @Test
    @DisplayName("all nodes decide at most one stop-sign, and no entry after it")
    @Tag("slow")
    void stopSignsUnderFaults() {
        Long replayed = Long.getLong("quorate.seed");
        long first = replayed == null ? 1 : replayed;
        // Fewer than half of the runs decide a stop-sign, so a handful of seeds would miss the bound by chance.
        int seeds = replayed == null ? Math.max(30, SEEDS) : SEEDS;
        long last = first + seeds - 1;
        int stopped = 0;
        int changed = 0;
        for (long seed = first; seed <= last; seed++) {
            RandomFaults run = new RandomFaults(seed, new MakingSmallOmniPaxos().get(), true);
            try {
                run.run();
                if (seed % 4 == 0) {
                    new RandomFaults(seed, new MakingSmallOmniPaxos().get(), true).runWithFollowerRequests();
                }
            } catch (AssertionError | Invariant.Violation e) {
                throw new AssertionError(
                        "seed " + seed + ", replay with -Dsimulator.seeds=1 -Dquorate.seed=" + seed, e);
            }
            stopped += run.stopped() ? 1 : 0;
            changed += run.changed();
        }
        System.out.println(changed + " changes and " + stopped + " stop-signs in " + (last - first + 1) + " seeds");
        assertThat(stopped).isGreaterThan(replayed == null ? seeds / 4 : -1);
        assertThat(changed).isGreaterThan(replayed == null ? seeds : -1);
    }

    /** Run a single mutant with -Dmutant=PART, where PART is a part of its description. */
    static Stream<Mutant> mutants() {
        String wanted = System.getProperty("mutant", "");
        return Stream.concat(stopSigns(), others())
                .filter(mutant -> mutant.description().contains(wanted));
    }

    private static Stream<Mutant> stopSigns() {
        return Stream.of(
                Mutant.of(
                        "takes commands behind a stop-sign",
                        "PaxosLeader.java",
                        "return log.sealed() ? Optional.of(Admission.SEALED) : Optional.empty();",
                        "return Optional.empty();"),
                Mutant.of(
                        "takes a second stop-sign",
                        "PaxosLeader.java",
                        "    Admission reconfigure(Configuration next) {\n        Optional<Admission> closed = closed();\n",
                        "    Admission reconfigure(Configuration next) {\n        Optional<Admission> closed ="
                                + " closed().filter(answer -> answer != Admission.SEALED);\n"),
                Mutant.of(
                                "keeps in mind that it is sealed when the stop-sign is gone",
                                "PaxosLeader.java",
                                "return log.sealed() ?",
                                "return acceptor.sealed() ?")
                        .and(
                                "Acceptor.java",
                                "    Ballot promise() {\n",
                                "    private boolean wasSealed;\n\n    boolean sealed() {\n"
                                        + "        return wasSealed |= log.sealed();\n    }\n\n    Ballot promise() {\n")
                        .and(
                                "Acceptor.java",
                                "        boolean behind = learned > storedLearned;\n",
                                "        sealed();\n        boolean behind = learned > storedLearned;\n"),
                Mutant.of(
                                "promises without its stop-sign",
                                "PaxosFollower.java",
                                "        LogRank mine = acceptor.position();\n",
                                "        LogRank mine = new LogRank(\n"
                                        + "                acceptor.accepted(), log.last() - (log.sealed() ? 1 : 0));\n")
                        .and(
                                "PaxosFollower.java",
                                "acceptor.decided(),\n                acceptor.learned(),\n"
                                        + "                lacking ? EntryRange.EMPTY : promises.next(base + 1, log.last()));",
                                "Math.min(acceptor.decided(), mine.last()),"
                                        + " Math.min(acceptor.learned(), mine.last()),"
                                        + " promises.next(base + 1, log.last()).upTo(mine.last()));"));
    }

    private static Stream<Mutant> others() {
        return Stream.of(
                Mutant.of(
                        "leads the first ballot again after a restart",
                        "OmniPaxosFactory.java",
                        "setup.opened() && acceptor.begins(setup.self())",
                        "acceptor.begins(setup.self())"),
                Mutant.of(
                        "acts by a configuration that is not decided",
                        "OmniPaxos.java",
                        "acceptor.log().acting(acceptor.decided()),",
                        "acceptor.log().configuration(),"));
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
        Optional<String> finding = LongStream.concat(
                        LongStream.of(LIKELY_SEEDS), LongStream.rangeClosed(1, MUTANT_SEEDS))
                .mapToObj(seed -> finding(wrong, seed).map(text -> "seed " + seed + ", " + text))
                .flatMap(Optional::stream)
                .findFirst();
        assertThat(finding).as("caught within %s seeds", MUTANT_SEEDS).isPresent();
        System.out.println(mutant + ": " + finding.get());
    }

    private static Optional<String> finding(ProtocolFactory wrong, long seed) {
        try {
            new RandomFaults(seed, wrong, true).run();
            return Optional.empty();
        } catch (AssertionError | Invariant.Violation e) {
            return Optional.of(e.toString().lines().limit(2).toList().toString());
        }
    }
}
