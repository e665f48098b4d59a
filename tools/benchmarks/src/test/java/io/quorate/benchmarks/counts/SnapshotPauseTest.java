package io.quorate.benchmarks.counts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.cluster.SnapshotPause;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the counts of the benchmark for snapshots. Times do not matter here. */
@Tag("slow")
class SnapshotPauseTest {
    @Test
    void aSnapshotNeedsAQuarterOfTheMemoryOfASecondMap() {
        SnapshotPause.Result result = SnapshotPause.measure(SnapshotPause.Shape.SCATTERED_TREE_MAP, 50_000, 3);
        assertThat(result.snapshot().bytes()).isBetween(8.0, 10.0);
        assertThat(result.secondMap().bytes()).isGreaterThanOrEqualTo(40);
    }
}
