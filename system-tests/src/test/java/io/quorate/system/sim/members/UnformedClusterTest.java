package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class UnformedClusterTest {
    @ParameterizedTest
    @EnumSource
    void aCommandAndAReadNameTheMembersThatHaveNotStarted(Protocols protocol) {
        SimCluster cluster = new SimCluster(SimSetup.of(protocol.factory(), 1).withNodes(3));
        cluster.isolate("n1");
        cluster.runFor(1_000);

        Operation write = cluster.propose("n1", "early");
        Operation read = cluster.read("n1");

        assertThat(cluster.runUntil(() -> write.outcome().isPresent(), 30_000)).isTrue();
        assertThat(write.outcome().orElseThrow())
                .asString()
                .contains("no leader is known: waits for [n2, n3] to start", "(a retry can help)");
        assertThat(cluster.runUntil(() -> read.outcome().isPresent(), 30_000)).isTrue();
        assertThat(read.outcome().orElseThrow())
                .asString()
                .contains("no leader is known", "waits for [n2, n3] to start", "(a retry can help)");
    }
}
