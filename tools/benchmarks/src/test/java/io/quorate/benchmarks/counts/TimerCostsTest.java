package io.quorate.benchmarks.counts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.cluster.ManyTimers;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the costs of timers on three real replicas. Times do not matter here. */
@Tag("search")
class TimerCostsTest {
    private static final int THOUSANDS = 200;

    @Test
    void manyDueTimersDoNotBlockClientsAndNeedLittleMemory(@TempDir Path directory) throws IOException {
        try (ManyTimers timers = new ManyTimers("omnipaxos", directory)) {
            ManyTimers.Result result = timers.measure(THOUSANDS);
            assertThat(result.answers()).as("answers while timers fired").isPositive();
            assertThat(result.bytes()).isBetween(40.0, 120.0);
        }
    }
}
