package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.ReconfigurationPolicy.Donors;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the claim of the OmniPaxos paper about parallel migration (section 6, figure 9), under both protocols. A fifth
 * voter joins four voters with limited outgoing bandwidth. If all members are donors, the leader sends only a small
 * part of the data, and the new voter votes much sooner.
 */
@Tag("slow")
class MigrationTest {
    private static final int TIMEOUT = 120_000;
    private static final int FIRST_ELECTIONS = 2_000;
    private static final int MEGA = 1_000_000;
    private static final int EGRESS = MEGA;
    private static final int STATE = 12 * MEGA;
    private static final int COMMANDS = 8_000;
    private static final String PADDING = "x".repeat(1_000);
    private static final TransferSettings TRANSFERS =
            new TransferSettings(64 << 10, 256 << 10, 64L << 20, 1L << 30, 6_000);

    private SimCluster cluster;

    /** The cost of a migration. */
    private record Migration(long millis, long bytes, long byLeader) {
        double share() {
            return (double) byLeader / bytes;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%d ms, %d KB, %.1f %% of them by the leader", millis, bytes / 1000, 100 * share());
        }
    }

    private void until(String what, BooleanSupplier done) {
        assertThat(cluster.runUntil(done, TIMEOUT))
                .as(() -> what + ": "
                        + cluster.names().stream().map(cluster::replicaStatus).toList())
                .isTrue();
    }

    private String leader() {
        until("a leader", () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow();
    }

    private ReplicaStatus status(String node) {
        return cluster.replicaStatus(node).orElseThrow();
    }

    private void fill(int commands, String padding) {
        // Nodes that start together can bid in the same round, and then the second bid replaces the first leader.
        cluster.runFor(FIRST_ELECTIONS);
        String leader = leader();
        List<Operation> all = new ArrayList<>();
        for (int i = 0; i < commands; i++) {
            all.add(cluster.propose(leader, i + padding));
            if (i % 100 == 0) {
                cluster.runFor(2);
            }
        }
        until("all decided", () -> all.stream().allMatch(Operation::isDecided));
        until("agreement", cluster::converged);
    }

    private Migration join(String newcomer) {
        cluster.traffic().limit(EGRESS);
        cluster.join(newcomer);
        until(
                newcomer + " to wait",
                () -> cluster.names().stream()
                        .filter(name -> !name.equals(newcomer))
                        .allMatch(name -> status(name).waiting().stream()
                                .anyMatch(member -> member.id().equals(NodeId.of(newcomer)))));
        String leader = leader();
        long begin = cluster.nowMillis();
        long bytes = cluster.traffic().bytes();
        long byLeader = cluster.traffic().bytes(leader);
        Configuration current = status(leader).configuration().orElseThrow();
        Change change =
                cluster.replica(leader).orElseThrow().reconfigure(current.withVoters("n1", "n2", "n3", "n4", newcomer));
        until(
                "an end of the change",
                () -> change.result().toCompletableFuture().isDone());
        assertThat(change.result().toCompletableFuture().join()).isInstanceOf(Result.Done.class);
        long millis = cluster.nowMillis() - begin;
        until("agreement", cluster::converged);
        assertThat(cluster.leader()).contains(leader);
        return new Migration(
                millis, cluster.traffic().bytes() - bytes, cluster.traffic().bytes(leader) - byLeader);
    }

    private Migration ofTheLog(Protocols protocol, Donors donors) {
        SnapshotPolicy never = new SnapshotPolicy(1_000_000, 1 << 30, 1, 0, 0, 2_000_000, 1L << 40);
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1)
                .withNodes(4)
                .withSnapshots(never, TRANSFERS)
                .withDonors(donors));
        fill(COMMANDS, PADDING);
        return join("n5");
    }

    private Migration ofASnapshot(Protocols protocol, Donors donors) {
        SnapshotPolicy often = new SnapshotPolicy(100, 1 << 30, 100, 0, 0, 200, 1L << 40);
        cluster = new SimCluster(SimSetup.of(protocol.factory(), 1)
                .withNodes(4)
                .withSnapshots(often, TRANSFERS)
                .withDonors(donors)
                .withBallast(STATE));
        fill(250, "");
        cluster.names().forEach(cluster::snapshot);
        until(
                "the same snapshot everywhere",
                () -> cluster.names().stream()
                        .map(this::status)
                        .allMatch(status -> status.snapshot() == status.applied()));
        return join("n5");
    }

    private static void compare(String what, Migration alone, Migration together) {
        System.out.println(what + ": from the leader alone " + alone + "; from all members " + together);
        assertThat(alone.share()).as("the leader alone gives what there is").isGreaterThan(0.8);
        assertThat(together.share()).isLessThan(0.4);
        assertThat(together.millis).isLessThan(alone.millis / 2);
    }

    @ParameterizedTest
    @EnumSource(Protocols.class)
    @Tag("search")
    void ofALongLog(Protocols protocol) {
        compare(protocol + ", log", ofTheLog(protocol, Donors.LEADER), ofTheLog(protocol, Donors.ALL));
    }

    @ParameterizedTest
    @EnumSource(Protocols.class)
    void ofALargeSnapshot(Protocols protocol) {
        compare(protocol + ", snapshot", ofASnapshot(protocol, Donors.LEADER), ofASnapshot(protocol, Donors.ALL));
    }
}
