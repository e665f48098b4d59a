package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.system.Repository;
import io.quorate.system.sim.searches.MembershipScripts;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the change scripts detect defects in the hand-over between epochs, and copies that count. */
class HandOverMutantsTest {
    /** As many as {@link OmniPaxosScriptsTest} runs at the deep level. */
    private static final int SEEDS = 500;

    private static final Path SOURCES = Repository.sources("runtime");

    static Stream<Mutant> mutants() {
        return Mutant.sample(1, all());
    }

    private static Stream<Mutant> all() {
        return Stream.of(
                Mutant.of(
                        "opens an epoch before it holds everything up to the stop-sign",
                        "epoch/EpochTransition.java",
                        "if (held >= goal.get().stopSignIndex()) {",
                        "if (held >= 0) {"),
                Mutant.of(
                        "leaves in the log what stands behind where an epoch begins",
                        "epoch/EpochTransition.java",
                        "long truncateFrom = log.cache().last() > last ? last + 1 : 0;",
                        "long truncateFrom = 0;"),
                Mutant.of(
                        "heeds what it is told of the next epoch in the midst of a turn",
                        "epoch/EpochTransition.java",
                        "isNews(known, epoch)).isEmpty()) {\n            announced = Optional.of(epoch);",
                        "isNews(known, epoch)).isEmpty()) {\n            handle(now, epoch);"),
                Mutant.of(
                        "accepts a copy beside the original",
                        "join/StartGuard.java",
                        "refuse(directory, claim, copyOf(former, claim.start, directory.isMissing(claim)));",
                        "accept(directory, claim);"));
    }

    /** Runs scripts on the runtime that loaded this class. */
    static final class Scripts implements Supplier<Runnable> {
        @Override
        public Runnable get() {
            MembershipScripts scripts =
                    new MembershipScripts(seed -> SimSetup.swarm(new MakingOmniPaxos().get(), seed));
            return () -> scripts.run(1, SEEDS);
        }
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants()).isNotEmpty().allSatisfy(mutant -> mutant.check(SOURCES, "io.quorate.internal"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @Tag("mutant")
    void isCaught(Mutant mutant) {
        Runnable scripts = mutant.load(
                SOURCES,
                "io.quorate.internal",
                Runnable.class,
                Scripts.class,
                "io.quorate.testkit.sim",
                "io.quorate.system.sim.searches");
        Throwable failure = catchThrowable(scripts::run);
        assertThat(failure).as("caught within %s seeds", SEEDS).isInstanceOf(AssertionError.class);
        System.out.println(mutant + ": " + failure.getMessage().lines().limit(1).toList());
    }
}
