package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Replica;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The probes with which a cluster watches the addresses of its first members. */
class FirstAddressesTest {
    @ParameterizedTest
    @ValueSource(strings = {"raft", "omnipaxos"})
    void theProbesPauseOnlyWhileAFirstMemberIsHeard(String protocol) {
        SimCluster cluster =
                new SimCluster(SimSetup.of(Quorate.with().protocol(protocol), 1).withLater(2));
        cluster.runFor(5_000);
        Replica<?> n1 = cluster.replica("n1").orElseThrow();
        Change change = n1.reconfigure(n1.status().configuration().orElseThrow().withVoters("n1", "n4", "n5"));
        cluster.runFor(5_000);
        assertThat(change.result()).isCompletedWithValueMatching(Change.Result.Done.class::isInstance);
        cluster.crash("n2");
        cluster.crash("n3");
        cluster.runFor(30_000); // The members dial a removed node for a while.
        Set<String> probed = new HashSet<>();
        cluster.world.network.names = (place, address) -> {
            probed.add(address);
            return true;
        };

        cluster.runFor(10_000);
        assertThat(probed).isEmpty();

        cluster.crash("n1");
        cluster.runFor(600); // A founder listens for only a second.
        assertThat(probed).contains("n2:7400", "n3:7400");
    }
}
