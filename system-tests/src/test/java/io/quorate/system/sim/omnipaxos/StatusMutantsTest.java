package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.system.Repository;
import io.quorate.system.sim.searches.RandomPartitions;
import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that random partitions detect replicas that report a wrong status. */
class StatusMutantsTest {
    private static final int SEEDS = 20;
    private static final Path SOURCES = Repository.sources("runtime");

    static Stream<Mutant> mutants() {
        return Stream.of(Mutant.of(
                "serves clients without a quorum",
                "health/HealthMonitor.java",
                "if (cutOff || !facts.hasLeader) {",
                "if (false) {"));
    }

    /** Runs partitions on the runtime that loaded this class. */
    static final class Partitions implements Supplier<Runnable> {
        @Override
        public Runnable get() {
            return () -> {
                for (long seed = 1; seed <= SEEDS; seed++) {
                    RandomPartitions.play(new MakingOmniPaxos().get(), seed, 5);
                }
            };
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
        Runnable partitions = mutant.load(
                SOURCES,
                "io.quorate.internal",
                Runnable.class,
                Partitions.class,
                "io.quorate.testkit.sim",
                "io.quorate.system.sim.searches");
        Throwable failure = catchThrowable(partitions::run);
        assertThat(failure).as("caught within %s seeds", SEEDS).isInstanceOf(AssertionError.class);
        System.out.println(mutant + ": " + failure.getMessage().lines().limit(1).toList());
    }
}
