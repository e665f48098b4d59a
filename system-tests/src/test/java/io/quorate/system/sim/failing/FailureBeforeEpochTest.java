package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.system.sim.failing.Shop.Put;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A state stands before a command that throws, while the log of its node has gone on into the next epoch. */
class FailureBeforeEpochTest {
    private static final SnapshotPolicy SHORT_LOGS = new SnapshotPolicy(5, 1 << 20, 1, 0, 1 << 30, 8, 1 << 30);

    private ShopCluster cluster;
    private String leader;
    private String follower;
    private String third;

    private void start(SimSetup setup, StateMachine<Shop> machine) {
        cluster = new ShopCluster(setup, machine);
        cluster.untilAllServe();
        leader = cluster.leader();
        follower = cluster.sim.others(leader).get(0);
        third = cluster.sim.others(leader).get(1);
    }

    private long put(String node, String name) {
        cluster.result(cluster.replica(node).propose(new Put(name)));
        return cluster.sim.decided();
    }

    private void nextEpoch(String... nodes) {
        cluster.sim.epochs().handOver(now -> now);
        cluster.until(
                "the next epoch",
                () -> List.of(nodes).stream()
                        .allMatch(node -> cluster.sim.node(node).epoch() == 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aDatabaseIsExportedForTheNodeThatTheVerdictNeeds(String protocol) {
        start(
                SimSetup.of(Quorate.with().protocol(protocol), 1).withSnapshots(SHORT_LOGS, TransferSettings.DEFAULT),
                Shop.plain(Release.BUGGY, true).failingAlone());
        cluster.sim.crash(third);
        IntStream.range(0, 30).forEach(number -> put(leader, "name " + number));
        cluster.until(
                "a short log",
                () -> cluster.sim.node(leader).disk.base().index()
                        > cluster.sim.node(third).disk.last());
        Hang.applier(cluster.sim.node(leader), 1_500_000);
        var unused = cluster.replica(leader).propose(new Put("bug"));
        cluster.sim.runFor(50);
        nextEpoch(leader, follower);

        cluster.sim.crash(follower);
        cluster.sim.restart(third);

        cluster.untilServing(third);
        assertThat(cluster.view(third)).hasSize(31).doesNotContain("bug", Shop.HALF);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, false", "raft, true"})
    void aDegradedNodeGivesALocalBackupThatCanBeRestored(String protocol, boolean isStored, @TempDir Path directory) {
        start(SimSetup.of(Quorate.with().protocol(protocol), 1), Shop.plain(Release.FIXED, isStored));
        cluster.upgrade(third, Shop.plain(Release.BUGGY, isStored));
        cluster.untilAllServe();
        long good = put(leader, "good");
        long bad = put(leader, "bug");
        cluster.until("the failure", () -> cluster.is(third, Health.State.DEGRADED));
        nextEpoch(third);

        SimDisasters disasters = new SimDisasters(cluster.sim);
        long end = disasters.backUp(third, directory.resolve("backup"));
        disasters.restore(directory.resolve("backup"), "copy");

        assertThat(end).isBetween(good, bad - 1);
        cluster.untilAllServe();
        put(leader, "later");
        assertThat(cluster.view(follower)).containsExactly("created", "good", "later");
    }
}
