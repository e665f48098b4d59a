package io.quorate.system.sim.overload;

import io.quorate.api.Client;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.system.sim.overload.BusyCluster.Touch;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Pauses the leader for less than an election timeout, as a garbage collection does. That must cost little more than the pause itself:
 * the leader does not reload its state, and its remote client is soon served again.
 */
public record ShortPause(Shape shape, boolean forwards, boolean hasDeadFollower, int millis) {
    private static final int MARGIN_MILLIS = 300;

    /** An early failover adds an election, and the search for its winner. */
    private static final int ELECTION_MILLIS = 1_000;

    /** The client may visit another node, return, and repeat its commands. */
    private static final int ROUND_TRIPS = 12;

    /** Returns a setup whose followers refuse requests. */
    public static SimSetup withoutForwarding(SimSetup setup) {
        ReplicaLimits usual = setup.limits();
        return setup.with(new ReplicaLimits(
                false,
                usual.deadlineTicks(),
                usual.pendingBytes(),
                usual.commandBytes(),
                usual.messageBytes(),
                usual.tailBytes(),
                usual.inboxBytes(),
                usual.waitingReads()));
    }

    /** Returns the violated demands. */
    public List<String> losses(SimSetup setup) {
        try (BusyCluster cluster = new BusyCluster(forwards ? setup : withoutForwarding(setup), shape)) {
            cluster.sim.runFor(2_000); // The leader now tries undecided entries.
            String leader = cluster.leader();
            Client<Shop> local = cluster.client(leader, false);
            Client<Shop> remote = cluster.client(leader, true);
            Shop before = state(cluster, local);
            cluster.await(remote.propose(new Touch()));
            if (hasDeadFollower) {
                pause(cluster, cluster.follower(), 600_000);
            }
            LongSummaryStatistics waits = new LongSummaryStatistics();
            Calls own = new Calls(cluster.sim).every(10_000, () -> local.propose(new Touch()));
            Calls calls = new Calls(cluster.sim).every(30_000, () -> {
                long began = cluster.sim.nowMillis();
                return remote.propose(new Touch())
                        .whenComplete((outcome, failure) -> waits.accept(cluster.sim.nowMillis() - began));
            });
            cluster.sim.runFor(1_100 + Math.floorMod(67 * setup.seed(), 450));
            int leaderships = cluster.sim.leaderships();
            // The pause begins while the leader has tried a command that no follower will get in time.
            cluster.sim.world.network.holdFrames(NodeId.of(leader), 1_000L * millis);
            cluster.sim.runFor(12);
            pause(cluster, leader, millis - 12);
            cluster.sim.runFor(millis + 500);
            own.finish();

            List<String> losses = new ArrayList<>();
            calls.finish().losses().ifPresent(losses::add);
            int election = cluster.sim.leaderships() > leaderships ? ELECTION_MILLIS : 0;
            if (waits.getMax() > millis + election + MARGIN_MILLIS + ROUND_TRIPS * shape.roundTripMillis()) {
                losses.add("the remote client has waited for " + waits.getMax() + " ms");
            }
            if (!state(cluster, local).equals(before)) {
                losses.add("the leader has reloaded its state");
            }
            return losses;
        }
    }

    private static Shop state(BusyCluster cluster, Client<Shop> replica) {
        return cluster.await(((Replica<Shop>) replica).read(shop -> shop, Consistency.LOCAL))
                .orThrow();
    }

    private static void pause(BusyCluster cluster, String node, int millis) {
        cluster.sim.begin(new Fault(0, Fault.Kind.PAUSE, millis, List.of(node), 0));
    }
}
