package io.quorate.benchmarks.counts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A busy leader defers its decisions. Clients of other replicas must not notice that. */
@Tag("slow")
class DeferredDecisionsTest {
    private static final int ROUNDS = 150;
    private static final int SEEDS = 8;

    private SimCluster cluster;
    private String leader;
    private int commands;

    private void start(String protocol, int voters) {
        start(protocol, voters, SimSetup.SEED_WITHOUT_SUBSCRIBERS);
    }

    private void start(String protocol, int voters, long seed) {
        cluster = new SimCluster(SimSetup.of(new Quorates(protocol).factory(), seed)
                .withNodes(voters)
                .withLater(1));
        runUntil(() -> cluster.leader().isPresent());
        cluster.runFor(1_000);
        leader = cluster.leader().orElseThrow();
    }

    /** Runs in smaller steps than {@link SimCluster#runUntil}. */
    private void runUntil(BooleanSupplier done) {
        for (int millis = 0; !done.getAsBoolean(); millis++) {
            assertThat(millis).isLessThan(20_000);
            cluster.runFor(1);
        }
    }

    private Replica<Ledger> replica(String node) {
        return cluster.replica(node).orElseThrow();
    }

    private void addLearner(String node) {
        cluster.runFor(2_000);
        runUntil(replica(leader).addLearner(NodeId.of(node), true).result().toCompletableFuture()::isDone);
        cluster.runFor(2_000);
    }

    /** Decides some commands, one after the other. Returns the last index. */
    private long burst(String node) {
        for (int i = 0; i < 3; i++) {
            runUntil(replica(node).propose(new Ledger.Line("command " + ++commands))::isDone);
        }
        return replica(node).status().decided();
    }

    /** Returns the average time until a node knows the last decision of a burst. */
    private double millisUntilDecided(String node, Supplier<Future<?>> afterBurst) {
        double millis = 0;
        for (int i = 0; i < ROUNDS; i++) {
            long last = burst(leader);
            long began = cluster.nowMillis();
            Future<?> call = afterBurst.get();
            runUntil(() -> replica(node).status().decided() >= last);
            millis += cluster.nowMillis() - began;
            call.cancel(false);
            cluster.runFor(i % 30);
        }
        return millis / ROUNDS;
    }

    /** Returns the time with a call after each burst, divided by the time without one. */
    private double shareOfWait(String node, Supplier<Future<?>> afterBurst) {
        return millisUntilDecided(node, afterBurst) / millisUntilDecided(node, CompletableFuture::new);
    }

    /** Measured with ten seeds: 0.2 to 0.5. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aNewQuestionOfAFollowerDoesNotWaitForATick(String protocol) {
        start(protocol, 3);
        String follower = cluster.others(leader).get(0);
        assertThat(shareOfWait(follower, () -> replica(follower).await(ledger -> Optional.empty())))
                .isLessThan(0.7);
    }

    /** Measured: 3.8 and 4.3 ms. OmniPaxos needs 9.9 ms if the donors of the learner do not tell the leader. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aCommandOfALearnerDoesNotWaitForATick(String protocol) {
        start(protocol, 3);
        addLearner("n4");
        assertThat(millisPerCommand("n4")).isLessThan(6);
    }

    /** Measured: 3.7 and 4.0 ms. If the frames of the follower do not mention its clients: 10.0 and 9.2 ms. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aCommandOfAFollowerDoesNotWaitForATick(String protocol) {
        start(protocol, 3);
        assertThat(millisPerCommand(cluster.others(leader).get(0))).isLessThan(6);
    }

    private double millisPerCommand(String node) {
        long began = cluster.nowMillis();
        for (int i = 0; i < ROUNDS; i++) {
            burst(node);
        }
        return (double) (cluster.nowMillis() - began) / commands;
    }

    /** A closed leader has no next tick. Measured: 0.8 on average, and 0.65 to 1 with single seeds. */
    @Test
    void aLeaderWithoutASuccessorSendsItsDecisionsBeforeItCloses() {
        double shares = 0;
        for (int run = 1; run <= SEEDS; run++) {
            start("raft", 1, run * SimSetup.SEED_WITHOUT_SUBSCRIBERS);
            addLearner("n2");
            LocalReplica<Ledger> closing = (LocalReplica<Ledger>) replica(leader);
            shares += shareOfWait("n2", () -> closing.leave().toCompletableFuture());
        }
        assertThat(shares / SEEDS).isLessThan(0.89);
    }
}
