package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.NodeId;
import io.quorate.raft.MakingRaft;
import io.quorate.spi.Admission;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The costs of a new member for the leader. */
@Tag("slow")
class NewMemberTest {
    private static final int COMMANDS = 100;
    private static final int BYTES = 20_000;

    /** The seed decides whether the leader or a follower answers the new member first. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7})
    @DisplayName("In the first epoch, a new member gets the log from the followers")
    void inTheFirstEpoch(long seed) {
        costsTheLeaderLittle(formed(seed));
    }

    @Test
    @DisplayName("In an epoch that names its first leader, a new member gets the log from the followers, too")
    void inAnEpochWithANamedLeader() {
        SimCluster cluster = formed(7);
        String leader = cluster.leader().orElseThrow();
        assertThat(cluster.epochs().handOver(now -> now.withLeader(leader))).isEqualTo(Admission.ACCEPTED);
        assertThat(cluster.runUntil(
                        () -> cluster.names().stream()
                                .limit(3)
                                .allMatch(name -> cluster.epochs().epoch(name) == 1),
                        10_000))
                .isTrue();
        costsTheLeaderLittle(cluster);
    }

    private static SimCluster formed(long seed) {
        SimCluster cluster =
                new SimCluster(SimSetup.of(new MakingRaft().get(), seed).withLater(1));
        assertThat(cluster.runUntil(() -> cluster.leader().isPresent(), 10_000)).isTrue();
        cluster.runFor(500);
        return cluster;
    }

    private static void costsTheLeaderLittle(SimCluster cluster) {
        String leader = cluster.leader().orElseThrow();
        for (int i = 0; i < COMMANDS; i++) {
            cluster.propose(leader, i + "x".repeat(BYTES));
            cluster.runFor(5);
        }
        cluster.runFor(1_000);
        long before = cluster.traffic().bytes(leader);
        Change change = cluster.replica(leader).orElseThrow().addLearner(NodeId.of("n4"), true);
        assertThat(cluster.runUntil(() -> change.result().toCompletableFuture().isDone(), 20_000))
                .isTrue();
        assertThat(cluster.leader()).contains(leader);
        assertThat(cluster.traffic().bytes(leader) - before)
                .as("bytes that the leader sent for a log of %s bytes", COMMANDS * BYTES)
                .isLessThan(COMMANDS * BYTES / 10);
    }
}
