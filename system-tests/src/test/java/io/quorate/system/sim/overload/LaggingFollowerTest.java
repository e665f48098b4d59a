package io.quorate.system.sim.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Replica;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower of a busy leader gets old entries from the disk, then from the pages of the cache, then from its blocks. */
@Tag("slow")
class LaggingFollowerTest {

    private static final int COMMAND_BYTES = 16 << 10;
    private static final long TAIL_BYTES = 4 << 20;
    private static final int CLIENTS = 4;

    private long sent;

    private static SimSetup withSmallCache(SimSetup setup) {
        ReplicaLimits usual = setup.limits();
        ReplicaLimits limits = new ReplicaLimits(
                true,
                usual.deadlineTicks(),
                usual.pendingBytes(),
                usual.commandBytes(),
                usual.messageBytes(),
                TAIL_BYTES,
                usual.inboxBytes(),
                usual.waitingReads());
        return new SimSetup(
                setup.factory(),
                setup.nodes(),
                setup.seed(),
                limits,
                setup.snapshots(),
                setup.transfers(),
                setup.donors(),
                setup.ballast(),
                setup.recording(),
                setup.files(),
                setup.later(),
                setup.sessions(),
                setup.part());
    }

    private void keepProposing(Replica<Ledger> leader) {
        leader.propose(new Ledger.Line(++sent + "x".repeat(COMMAND_BYTES))).thenRun(() -> keepProposing(leader));
    }

    /** The first gap lies within the cache, and the second one reaches back to the disk. */
    @ParameterizedTest
    @CsvSource({"OMNIPAXOS, 220", "RAFT, 220", "OMNIPAXOS, 400", "RAFT, 400"})
    void itGetsEachMissingEntryOnce(Protocols protocol, int missing) {
        SimCluster cluster =
                new SimCluster(withSmallCache(SimSetup.of(protocol.factory(), SimSetup.SEED_WITHOUT_SUBSCRIBERS)));
        assertThat(cluster.runUntil(cluster::converged, 20_000)).isTrue();
        String leader = cluster.leader().orElseThrow();
        String follower = cluster.others(leader).get(0);
        cluster.cut(leader, follower);
        for (int i = 0; i < CLIENTS; i++) {
            keepProposing(cluster.replica(leader).orElseThrow());
        }
        while (sent < missing) {
            cluster.runFor(1);
        }
        long bytes = cluster.traffic().bytes(leader);
        long commands = sent;
        cluster.heal();
        for (int millis = 0; cluster.status(follower).orElseThrow().last() < sent - 2 * CLIENTS; millis++) {
            assertThat(millis).as(cluster::statuses).isLessThan(1_000);
            cluster.runFor(1);
        }

        double needed = (commands + 2.0 * (sent - commands)) * COMMAND_BYTES;
        assertThat((cluster.traffic().bytes(leader) - bytes) / needed).isBetween(0.95, 1.2);
    }
}
