package io.quorate.benchmarks.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.stored.StoredTrial.Rate;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredTrialTest {
    private final StoredTrial.Settings settings = new StoredTrial.Settings(
            Database.ROCKSDB,
            500,
            "raft",
            3,
            Duration.ofSeconds(12),
            100,
            Duration.ofMinutes(10),
            150_000,
            Duration.ZERO);

    @Test
    void aDatabaseAloneGetsTheCommandsOfTheReplicasButNeverFewerThanTheMinimum() {
        assertThat(settings.commandsAlone(4_000, 0)).isEqualTo(150_000);
        assertThat(settings.commandsAlone(20_000, 0)).isEqualTo(240_000);
    }

    @Test
    void roundsAtTheMinimumHaveDifferentSeeds() {
        assertThat(settings.commandsAlone(4_000, 1)).isNotEqualTo(settings.commandsAlone(4_000, 2));
    }

    /** Each round takes ten seconds, and the third is the first warm one. */
    @ParameterizedTest
    @CsvSource({"0, 1000", "15, 2000", "600, 3000"})
    void aRoundIsRepeatedUntilItIsWarmOrTheTimeIsUp(int capSeconds, double counted) throws IOException {
        List<Rate> rounds = List.of(new Rate(1_000, 90), new Rate(2_000, 6), new Rate(3_000, 5), new Rate(4_000, 1));
        AtomicInteger done = new AtomicInteger();
        Rate rate = StoredTrial.untilWarm(
                () -> rounds.get(done.getAndIncrement()),
                Duration.ofSeconds(capSeconds),
                () -> Duration.ofSeconds(10L * done.get()).toNanos());
        assertThat(rate.perSecond()).isEqualTo(counted);
    }
}
