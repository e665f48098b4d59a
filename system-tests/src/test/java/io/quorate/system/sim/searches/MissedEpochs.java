package io.quorate.system.sim.searches;

import io.quorate.api.Configuration;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.LaneSpeeds.Lane;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimNetwork;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;

/**
 * Runs one seed of a node that misses epochs. One of three nodes is cut off repeatedly. Meanwhile, the other nodes
 * serve clients, change the epoch and compact their logs. If it led, it adds entries alone. When the links work again, the log of the node is slow, and
 * one kind of message is late. More epochs begin, and the node is killed while it catches up. In the end, all nodes
 * must agree.
 */
public final class MissedEpochs extends RandomScenario {
    private static final int ROUNDS = 8;
    private static final int CRASHES = 4;
    private static final long RECOVERY_MILLIS = 90_000;

    /**
     * Creates a run before its first event.
     *
     * @param factory the first protocol
     * @param seed the seed of all randomness
     * @param others protocols for later epochs
     */
    public MissedEpochs(ProtocolFactory factory, long seed, ProtocolFactory... others) {
        super(
                seed,
                "missed epochs",
                random -> SimSetup.swarm(factory, seed)
                        .withNodes(3)
                        .withLater(0, others)
                        .withSnapshots(policy(random), TransferSettings.DEFAULT));
    }

    /** Returns a policy with very short logs, so that a lagging node soon needs a snapshot. */
    private static SnapshotPolicy policy(Randomness random) {
        long entries = random.between(3, 15);
        long margin = random.chance(0.5) ? 0 : random.below(entries);
        return new SnapshotPolicy(entries, 1 << 20, 1, margin, 1 << 30, entries + random.below(5), 1 << 30);
    }

    /**
     * Runs the seed to its end.
     *
     * @return the number of epochs that began
     * @throws SimFailure with the seed and the steps, after any error
     */
    public long run() {
        return play(() -> {
            cluster.runUntil(cluster::converged, 20_000);
            cluster.world.speeds.uneven(true);
            for (int round = 0; round < ROUNDS; round++) {
                miss(anyNode());
            }
            repair();
            cluster.propose(anyNode(), "last");
            cluster.await(() -> "the nodes agree", cluster::converged, RECOVERY_MILLIS);
            return cluster.epochs().epoch(anyNode());
        });
    }

    private void miss(String away) {
        List<String> rest = cluster.others(away);
        tell(away + " is cut off");
        cluster.isolate(away);
        endAlone(away);
        cluster.runUntil(() -> cluster.leader().filter(rest::contains).isPresent(), 5_000);
        for (long epochs = random.below(3); epochs > 0; epochs--) {
            serve(rest, random.below(random.chance(0.5) ? 3 : 12));
            nextEpoch();
        }
        serve(rest, random.below(25));
        cluster.heal();
        delayOneKind();
        int slowness = (int) random.between(20, 300);
        cluster.world.speeds.slow(cluster.node(away).id, Lane.LOG, slowness, 3_000);
        if (random.chance(0.5)) {
            cluster.world.speeds.slow(cluster.node(away).id, Lane.APPLIER, 2_000, random.below(3_000));
        }
        tell(away + " is back, its log is " + slowness + " times slower");
        for (long crashes = random.below(CRASHES); crashes >= 0; crashes--) {
            if (random.chance(0.5)) {
                nextEpoch();
            }
            cluster.runFor(random.below(random.chance(0.7) ? 300 : 2_000));
            tell(away + " dies");
            cluster.crash(away);
            cluster.runFor(random.below(100));
            cluster.restart(away);
        }
        cluster.runFor(random.below(1_500));
        cluster.world.network.delay(Optional.empty());
    }

    /** Gives a node commands and a stop-sign that no other node receives. This needs a node that still leads. */
    private void endAlone(String away) {
        serve(List.of(away), random.below(8));
        cluster.runFor(30);
        tell(away + " ends its epoch alone: " + cluster.epochs().change(away, Configuration::nextEpoch));
    }

    /** Delays one kind of message, so that other messages arrive before it. */
    private void delayOneKind() {
        if (random.chance(0.7)) {
            Class<?> kind = random.any(SimNetwork.messageKinds());
            tell("late are all messages of the kind " + kind.getSimpleName());
            cluster.world.network.delay(Optional.of(kind));
        }
    }

    private void nextEpoch() {
        String protocol = anyProtocol();
        Optional<String> leader = random.chance(0.5) ? cluster.leader() : Optional.empty();
        tell("under " + protocol + ", first leader " + leader + ": "
                + cluster.epochs()
                        .handOver(now -> leader.map(now::withLeader).orElse(now).withProtocol(protocol)));
        cluster.runFor(random.below(800));
    }

    private void serve(List<String> names, long count) {
        for (long i = 0; i < count; i++) {
            cluster.propose(random.any(names), command("c"));
            cluster.runFor(random.below(20));
        }
    }
}
