package io.quorate.testsupport.election;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Runs one seed of leaders that are disconnected from each other. In each round, one of five nodes misses a
 * hand-over. Two other nodes are elected in turns. One of the remaining nodes hears both leaders, and one hears only
 * one of them. Both leaders accept commands, changes and stop-signs, and the first one may do so alone. Meanwhile, the
 * late node returns and opens the epoch from a snapshot. In the end, all nodes must agree. Elections are random,
 * because safety must not depend on them.
 */
public final class RivalLeaders extends RandomScenario {
    private static final int NODES = 5;
    private static final int ROUNDS = 8;
    private static final int ATTEMPTS = 20;
    private static final long RECOVERY_MILLIS = 5_000;
    private static final long STEP_MILLIS = 1_000;
    private static final double BIAS = 0.9;

    private final ScriptedElections elections;
    /** True if clients send no requests in this round. Then the logs of both leaders have the same length. */
    private boolean quiet;
    /**
     * True if this round favours a stale bid: the first leader bids with undecided entries but without a quorum. Its rival
     * outbids it and decides a change or a stop-sign, and the late node then completes the quorum of the lower ballot. Even
     * odds rarely combine all these steps.
     */
    private boolean biased;

    /**
     * Creates a run before its first event.
     *
     * @param protocol creates a protocol that uses the given elections
     * @param seed the seed of all randomness
     */
    public RivalLeaders(Function<ElectionFactory, ProtocolFactory> protocol, long seed) {
        this(protocol, seed, new ScriptedElections());
    }

    private RivalLeaders(Function<ElectionFactory, ProtocolFactory> protocol, long seed, ScriptedElections elections) {
        super(
                seed,
                "rival leaders",
                random -> SimSetup.of(protocol.apply(elections), seed)
                        .withNodes(NODES)
                        .withSnapshots(policy(random), TransferSettings.DEFAULT));
        this.elections = elections;
    }

    /** Returns a policy with very short logs, so that a lagging node soon needs a snapshot. */
    private static SnapshotPolicy policy(Randomness random) {
        long entries = random.between(3, 10);
        return new SnapshotPolicy(entries, 1 << 20, 1, 0, 1 << 30, entries + random.below(5), 1 << 30);
    }

    /**
     * Runs the seed to its end.
     *
     * @return the number of epochs that began
     * @throws SimFailure with the seed and the steps, after any error
     */
    public long run() {
        return play(() -> {
            cluster.runFor(1_000);
            for (int i = 0; i < ROUNDS; i++) {
                round();
                cluster.heal();
                elect(anyNode());
                cluster.runFor(random.between(20, 200));
            }
            agree();
            return cluster.epochs().epoch(anyNode());
        });
    }

    private void round() {
        quiet = random.chance(0.25);
        biased = random.chance(0.5);
        if (favours(0)) {
            cluster.runUntil(cluster::converged, STEP_MILLIS);
        }
        List<String> rest = new ArrayList<>(cluster.names());
        String late = rest.remove((int) random.below(rest.size()));
        cluster.isolate(late);
        String first = rest.remove((int) random.below(rest.size()));
        String second = rest.remove((int) random.below(rest.size()));
        open(first, second);
        tell(late + " is late, " + first + " leads first, " + second + " is its rival");
        cluster.cut(first, second);
        separate(rest.get(0), first, second);
        boolean alone = favours(0.1);
        if (alone) {
            // Otherwise, the rival almost always adopts the next entries from that node, and the logs do not diverge.
            tell(rest.get(1) + " does not hear " + first + " until the first bid");
            cluster.cut(rest.get(1), first);
        }
        ask(first, 200);
        contest(late, first, second, alone ? () -> reconnect(rest.get(1), first) : () -> {});
    }

    /** Elects the rivals in turns, and lets the late node return. */
    private void contest(String late, String first, String second, Runnable afterFirstBid) {
        long bids = favours(0.5) ? 2 : 3;
        long back = favours(0.5) ? bids : random.below(bids);
        String rival = favours(0.7) ? first : second;
        for (int bid = 0; bid < bids; bid++) {
            if (bid == back) {
                comeBack(late, first, second);
            }
            elect(rival);
            cluster.runFor(random.below(60));
            if (bid == 0) {
                afterFirstBid.run();
            }
            ask(rival, 20);
            ask(rival, 20);
            if (favours(0.8)) {
                rival = rival.equals(first) ? second : first;
            }
        }
        if (back == bids) {
            comeBack(late, first, second);
        }
        cluster.runFor(random.below(100));
    }

    /** Makes a random choice, which is almost always true in a biased round. */
    private boolean favours(double usualChance) {
        return random.chance(biased ? BIAS : usualChance);
    }

    /** Ends the epoch. The next one begins without the late node. */
    private void open(String first, String second) {
        for (int i = 0; i < ATTEMPTS; i++) {
            if (cluster.epochs().handOver(now -> now.withLeader(first)) == Admission.ACCEPTED) {
                break;
            }
            elect(random.chance(0.5) ? first : second);
            cluster.runFor(100);
        }
        cluster.runFor(random.between(20, 300));
    }

    /** Cuts the link between a node and one of the rivals. A biased round favours {@code one}. */
    private void separate(String node, String one, String other) {
        String unheard = favours(0.5) ? one : other;
        tell(node + " does not hear " + unheard);
        cluster.cut(node, unheard);
    }

    private void comeBack(String late, String first, String second) {
        tell(late + " is back");
        cluster.runFor(random.below(100));
        cluster.others(late).forEach(node -> mend(node, late));
        if (favours(0.7)) {
            separate(late, second, first);
        }
        if (favours(0.2)) {
            cluster.runUntil(
                    () -> cluster.epochs().epoch(late) >= cluster.epochs().epoch(first), STEP_MILLIS);
        }
        cluster.runFor(random.below(300));
    }

    /** Mends a link, and waits for the node to promise the leader's ballot. */
    private void reconnect(String node, String leader) {
        mend(node, leader);
        cluster.runUntil(() -> promised(node) >= promised(leader), STEP_MILLIS);
    }

    private long promised(String node) {
        return cluster.status(node).map(status -> status.promised().number()).orElse(0L);
    }

    private void mend(String one, String other) {
        NodeId from = NodeId.of(one);
        NodeId to = NodeId.of(other);
        cluster.world.network.unblock(from, to);
        cluster.world.network.unblock(to, from);
    }

    /** Sends commands to a rival, and sometimes a change or a stop-sign. */
    private void ask(String rival, int max) {
        for (long left = quiet ? 0 : random.below(max); left > 0; left--) {
            cluster.propose(rival, command("c"));
            cluster.runFor(random.chance(0.2) ? random.below(5) : 0);
        }
        if (favours(0.5)) {
            Map<String, String> data = Map.of("change", command(""));
            boolean ends = random.chance(quiet ? 0.7 : 0.1);
            Admission answer = cluster.epochs().change(rival, now -> {
                Configuration next = now.withMetadata(data);
                return ends ? next.withLeader(rival).nextEpoch() : next;
            });
            tell(rival + " is asked for " + (ends ? "a stop-sign: " : "a change: ") + answer);
            cluster.runFor(random.below(30));
        }
    }

    /** Elects a node with a higher ballot than it knows. A biased round favours one that is higher than any node knows. */
    private void elect(String node) {
        List<String> outbid = favours(0) ? cluster.names() : List.of(node);
        long promised = outbid.stream().mapToLong(this::promised).max().orElseThrow();
        Ballot ballot = Ballot.of(promised + random.between(1, 3), 0, cluster.node(node).id);
        tell("elects " + ballot);
        elections.elect(node, ballot);
    }

    private void agree() {
        for (int i = 0; i < ATTEMPTS; i++) {
            elect(anyNode());
            if (cluster.runUntil(cluster::converged, RECOVERY_MILLIS)) {
                return;
            }
        }
        throw new SimFailure("the nodes do not agree: " + cluster.statuses(), null);
    }
}
