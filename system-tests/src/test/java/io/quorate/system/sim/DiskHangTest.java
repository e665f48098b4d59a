package io.quorate.system.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReplicaStatus;
import io.quorate.spi.Protocol;
import io.quorate.testkit.model.CoreWatch;
import io.quorate.testkit.model.WatchedFactory;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a disk that does not answer for half a minute. */
@Tag("slow")
class DiskHangTest {
    private static final int HANG_MILLIS = 30_000;

    /**
     * Two seconds until the leader is considered silent, one election, and the same time again for a failed election.
     */
    private static final int REPLACED_MILLIS = 6_000;

    @ParameterizedTest
    @EnumSource
    void aLeaderWhoseDiskHangsIsReplacedSaysSoAndComesBack(Protocols protocol) {
        for (long seed = 1; seed <= 20; seed++) {
            SimCluster cluster = new SimCluster(SimSetup.of(protocol.factory(), seed));
            assertThat(cluster.runUntil(cluster::converged, 10_000)).isTrue();
            String hung = cluster.leader().orElseThrow();
            String other = cluster.names().stream()
                    .filter(name -> !name.equals(hung))
                    .findFirst()
                    .orElseThrow();
            cluster.begin(new Fault(0, Kind.HANG_DISK, HANG_MILLIS, List.of(hung), 0));
            long begin = cluster.nowMillis();
            cluster.propose(hung, "under way");
            assertThat(cluster.runUntil(() -> !leader(cluster, other).equals(hung), REPLACED_MILLIS))
                    .as("seed %d: %s is replaced", seed, hung)
                    .isTrue();
            Operation fresh = cluster.propose(other, "fresh");
            assertThat(cluster.runUntil(fresh::isDecided, 1_000)).isTrue();
            cluster.runFor(begin + HANG_MILLIS - 1 - cluster.nowMillis());
            ReplicaStatus sick = cluster.replicaStatus(hung).orElseThrow();
            assertThat(sick.health().detail())
                    .matches("does not take part: the disk has not answered for (28|29|30) s");
            assertThat(sick.leader()).isEmpty();
            assertThat(cluster.runUntil(cluster::converged, 5_000))
                    .as("seed %d: heals", seed)
                    .isTrue();
            assertThat(cluster.replicaStatus(hung).orElseThrow().health().detail())
                    .isEmpty();
            cluster.checkHistory();
        }
    }

    /** Otherwise, its core would collect entries and messages in memory for as long as the disk hangs. */
    @ParameterizedTest
    @EnumSource
    void aFollowerWhoseDiskHangsTakesNoMoreEntries(Protocols protocol) {
        Map<String, Protocol> cores = new TreeMap<>();
        WatchedFactory watched = (WatchedFactory) protocol.factory();
        CoreWatch model = watched.watches().get();
        CoreWatch watch = (setup, core) -> {
            cores.put(setup.self().text(), core);
            return model.created(setup, core);
        };
        SimCluster cluster = new SimCluster(SimSetup.of(new WatchedFactory(watched.factory(), () -> watch), 1));
        assertThat(cluster.runUntil(cluster::converged, 10_000)).isTrue();
        String leader = cluster.leader().orElseThrow();
        String hung = leader.equals("n1") ? "n2" : "n1";
        cluster.begin(new Fault(0, Kind.HANG_DISK, HANG_MILLIS, List.of(hung), 0));
        cluster.propose(leader, "under way");
        assertThat(cluster.runUntil(() -> hangs(cluster, hung), REPLACED_MILLIS))
                .isTrue();
        long last = cores.get(hung).status().last();
        Operation fresh = cluster.propose(leader, "fresh");
        cluster.runFor(1_000);
        assertThat(fresh.isDecided()).isTrue();
        assertThat(cores.get(hung).status().last()).isEqualTo(last);
    }

    private static boolean hangs(SimCluster cluster, String node) {
        return cluster.replicaStatus(node).orElseThrow().health().state() == ReplicaStatus.Health.State.DISK_HANGS;
    }

    private static String leader(SimCluster cluster, String node) {
        return cluster.replicaStatus(node)
                .flatMap(ReplicaStatus::leader)
                .map(leader -> leader.text())
                .orElse("");
    }
}
