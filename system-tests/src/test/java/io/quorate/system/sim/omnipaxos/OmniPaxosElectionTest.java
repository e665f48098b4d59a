package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the default settings, the election keeps a working leader and quickly replaces a crashed one. */
@Tag("slow")
class OmniPaxosElectionTest {
    private static final long LOSS_MILLIS = 37_500;

    private static SimCluster started(int nodes, long seed) {
        SimCluster cluster =
                new SimCluster(SimSetup.of(new MakingOmniPaxos().get(), seed).withNodes(nodes));
        cluster.runFor(2_000);
        assertThat(cluster.leader()).isPresent();
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void theLeaderStaysWhileOneFrameInTenIsLost(int nodes) {
        for (long seed = 1; seed <= 3; seed++) {
            SimCluster cluster = started(nodes, seed);
            int before = cluster.leaderships();
            cluster.begin(new Fault(0, Fault.Kind.LOSS, LOSS_MILLIS, List.of(), 10));
            cluster.runFor(LOSS_MILLIS);
            assertThat(cluster.leaderships()).as("seed %d", seed).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void decidesWithinOneAndAHalfSecondsAfterACrashInAnyPartOfARound(int nodes) {
        for (long phase = 0; phase < 500; phase += 25) {
            SimCluster cluster = started(nodes, 1 + phase);
            cluster.runFor(phase);
            String leader = cluster.leader().orElseThrow();
            cluster.crash(leader);
            Operation write = cluster.propose(cluster.others(leader).get(0), "x");
            assertThat(cluster.runUntil(write::isDecided, 1_500))
                    .as("phase %d ms", phase)
                    .isTrue();
        }
    }
}
