package io.quorate.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.cluster.CatchUp.Backlog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("search")
class CatchUpTest {
    private static final Duration DELAY = Duration.ofMillis(1);

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aBacklogInTheLogArrivesWithoutASnapshot(String protocol, @TempDir Path directory) throws IOException {
        CatchUp.Result result = CatchUp.measure(protocol, DELAY, Backlog.log(2000), directory);
        assertThat(result.commands()).isEqualTo(2000);
        assertThat(result.snapshots()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aBacklogInASnapshotIsLoadedOnce(String protocol, @TempDir Path directory) throws IOException {
        Backlog backlog = Backlog.snapshot(2);
        CatchUp.Result result = CatchUp.measure(protocol, DELAY, backlog, directory);
        assertThat(result.commands()).isEqualTo(backlog.commands());
        assertThat(result.snapshots()).isEqualTo(1);
    }
}
