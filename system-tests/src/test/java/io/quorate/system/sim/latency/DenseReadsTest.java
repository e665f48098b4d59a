package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.raft.RaftFactory;
import io.quorate.raft.RaftSettings;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads follow each other more quickly than a round trip of 40 ms, so their requests overlap. */
@Tag("slow")
class DenseReadsTest {
    private static SimCluster start(String protocol) {
        return start(Quorate.with().protocol(protocol));
    }

    private static SimCluster start(ProtocolFactory protocol) {
        SimCluster cluster = new SimCluster(SimSetup.of(protocol, 1));
        cluster.names().forEach(node -> cluster.world.network.roundTrip(NodeId.of(node), 40));
        cluster.await(() -> "a leader", () -> cluster.leader().isPresent(), 30_000);
        cluster.runFor(2_000);
        return cluster;
    }

    private static double meanMicros(SimCluster cluster, String node, int count, int pauseMillis) {
        List<Operation> reads = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            reads.add(cluster.read(node));
            cluster.runFor(pauseMillis);
        }
        cluster.await(() -> "all reads", () -> reads.stream().allMatch(Operation::isDecided), 1_000);
        return reads.stream()
                .mapToLong(read -> read.end() - read.begin())
                .average()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aReadDoesNotWaitForEarlierOnes(String protocol) {
        SimCluster cluster = start(protocol);
        String follower = cluster.others(cluster.leader().orElseThrow()).get(0);

        assertThat(meanMicros(cluster, follower, 300, 2)).isLessThan(1.15 * meanMicros(cluster, follower, 5, 200));
    }

    @Test
    void readsEndAlthoughTheLeaderRefusesSomeRequests() {
        int maxReads = 3;
        SimCluster cluster = start(
                new RaftFactory(new RaftSettings(75, 10, 1 << 20, 1 << 14, 16 << 20, 256, 64 << 20, maxReads, 1_000)));

        assertThat(meanMicros(cluster, cluster.leader().orElseThrow(), 300, 5)).isLessThan(100_000);
    }

    /** A leader that is cut off has open requests, while its successor decides commands. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void noReadIsStaleWhileLeadersAreCutOff(String protocol) {
        SimCluster cluster = start(protocol);
        int commands = 0;
        for (int step = 0; step < 1_500; step++) {
            if (step % 750 == 100) {
                cluster.isolate(cluster.leader().orElseThrow());
            } else if (step % 750 == 600) {
                cluster.heal();
            }
            cluster.names().forEach(cluster::read);
            if (step % 3 == 0) {
                cluster.propose(cluster.leader().orElse("n1"), "c" + ++commands);
            } else if (step % 3 == 1) {
                cluster.propose(cluster.names().get(step / 3 % 3), "c" + ++commands);
            }
            cluster.runFor(4);
        }
        cluster.runFor(6_000);

        cluster.checkHistory();
        assertThat(cluster.decided()).isGreaterThan(200);
    }
}
