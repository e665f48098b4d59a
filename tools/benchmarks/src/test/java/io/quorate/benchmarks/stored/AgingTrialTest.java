package io.quorate.benchmarks.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

@Tag("process")
@Tag("search")
class AgingTrialTest {
    @ParameterizedTest
    @NullSource
    @EnumSource(Database.class)
    void eachAgeEndsWithAResult(Database database, @TempDir Path directory) throws IOException {
        try (AgingTrial trial = new AgingTrial(Optional.ofNullable(database), "omnipaxos", directory, 2_000)) {
            for (int age = 4_000; age <= 6_000; age += 2_000) {
                assertThat(trial.measureAt(age))
                        .containsSubsequence("a step takes", "heap", "a restart takes", "a new member takes")
                        .doesNotContain(" 0.0 us");
            }
        }
    }
}
