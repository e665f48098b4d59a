package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.mutant.Mutant;
import java.nio.file.Path;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that {@link RandomScheduleTest} detects defective cores within 200 seeds, without special scenarios. */
class RandomScheduleMutantsTest {
    private static final int SEEDS = 200;

    /** Runs one seed with the mutated classes that loaded this class. */
    static final class Player implements Supplier<IntConsumer> {
        @Override
        public IntConsumer get() {
            return seed -> {
                new RandomScheduleTest.Run(3, seed).play();
                new RandomScheduleTest.Run(5, seed).play();
            };
        }
    }

    static Stream<Mutant> mutants() {
        return Stream.of(
                Mutant.of(
                        "votes for the longest log instead of the newest",
                        "Votes.java",
                        "return last.compareTo(server.end()) >= 0;",
                        "return last.index() >= server.end().index();"),
                Mutant.of(
                        "takes entries after a place where the logs differ",
                        "RaftFollower.java",
                        " && server.log.round(entry.index()) == entry.term();",
                        ";"),
                Mutant.of(
                        "replaces entries that are the same",
                        "RaftFollower.java",
                        "entries.from(firstDifference(entries))",
                        "entries"),
                Mutant.of(
                        "acknowledges before the disk has it",
                        "RaftFollower.java",
                        "server.out.sendWhenDurable(leader, accepted)",
                        "server.out.send(leader, accepted)"),
                Mutant.of(
                        "counts itself before its disk has it", "RaftLeader.java", "? log.durable()", "? log.last()"));
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(mutants())
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Path.of("src/main/java"), "io.quorate.raft"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    @DisplayName("Random schedules detect a defective core")
    @Tag("mutant")
    void isFound(Mutant mutant) {
        IntConsumer wrong = mutant.load(Path.of("src/main/java"), IntConsumer.class, Player.class);
        assertThat(IntStream.rangeClosed(1, SEEDS).anyMatch(seed -> fails(wrong, seed)))
                .as("found within %d seeds", SEEDS)
                .isTrue();
    }

    private static boolean fails(IntConsumer wrong, int seed) {
        try {
            wrong.accept(seed);
            return false;
        } catch (AssertionError | RuntimeException found) {
            return true;
        }
    }
}
