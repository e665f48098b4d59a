package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.store.rocksdb.Visits.Visit;
import io.quorate.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VisitsTest {
    @Test
    void aRestartNeitherLosesNorRepeatsACommand() {
        TestCluster<KeyValues> cluster = TestCluster.of(3, Visits.MACHINE);
        List<String> nodes = List.of("n1", "n2", "n3");
        long expected = 0;
        for (String node : nodes) {
            assertThat(cluster.replica(node).propose(new Visit("home")).join().orThrow())
                    .isEqualTo(++expected);
            cluster.restartFromSnapshot(node);
            assertThat(cluster.replica(node).propose(new Visit("home")).join().orThrow())
                    .isEqualTo(++expected);
        }
        nodes.forEach(cluster::stop);
    }
}
