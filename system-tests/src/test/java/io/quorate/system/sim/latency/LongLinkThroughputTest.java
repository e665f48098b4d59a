package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the default settings, a command at the leader needs one round trip, however many others are open. */
@Tag("slow")
class LongLinkThroughputTest {
    private static final int OPEN = 2_048;

    static final class Counter {
        long count;
    }

    record Add(byte[] padding) implements Command<Counter, Long> {
        @Override
        public Long apply(Counter counter, Context context) {
            return ++counter.count;
        }
    }

    private static final StateMachine<Counter> MACHINE =
            StateMachine.of(Counter::new).command(1, Add.class);

    private SimCluster cluster;
    private Replica<Counter> leader;
    private long failed;
    private LongSummaryStatistics latencies = new LongSummaryStatistics();
    /** The time at which the client has proposed its last command. */
    private long busyUntil;

    private void start(String protocol, int roundTripMillis) {
        cluster = new SimCluster(
                SimSetup.of(Quorate.with().protocol(protocol), SimSetup.SEED_WITHOUT_SUBSCRIBERS),
                Optional.of(MACHINE));
        cluster.names().forEach(node -> cluster.world.network.roundTrip(NodeId.of(node), roundTripMillis));
        cluster.await(
                () -> "all nodes serve",
                () -> cluster.names().stream()
                        .allMatch(node -> cluster.replicaStatus(node)
                                .filter(ReplicaStatus::canServe)
                                .isPresent()),
                30_000);
        leader = cluster.replica(cluster.leader().orElseThrow()).orElseThrow().part(MACHINE);
    }

    /** Keeps one command open. The client needs some time for each, so the leader gets many small batches. */
    private void propose(long micros) {
        busyUntil = Math.max(busyUntil, cluster.world.scheduler.now()) + micros;
        cluster.world.scheduler.at(busyUntil, () -> {
            long begin = cluster.world.scheduler.now();
            var unused = leader.propose(new Add(new byte[128])).thenAccept(outcome -> {
                failed += outcome instanceof Outcome.Decided ? 0 : 1;
                latencies.accept(cluster.world.scheduler.now() - begin);
                propose(micros);
            });
        });
    }

    /** Asserts the rate of commands, and that the leader sends each of them only once to each follower. */
    private void fillsTheLink(int roundTripMillis) {
        cluster.runFor(3L * roundTripMillis);
        String node = cluster.leader().orElseThrow();
        long sent = cluster.traffic().bytes(node);
        latencies = new LongSummaryStatistics();
        cluster.runFor(4L * roundTripMillis);
        assertThat(failed).isZero();
        assertThat(roundTripMillis * 1_000 / latencies.getAverage())
                .as("the share of what the distance allows")
                .isGreaterThan(0.93);
        assertThat((cluster.traffic().bytes(node) - sent) / latencies.getCount())
                .as("the bytes that the leader sends for a command")
                .isLessThan(400);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 200, 80", "omnipaxos, 300, 120", "raft, 200, 80"})
    void openCommandsFillTheLinkAlsoAfterAReconnect(String protocol, int roundTripMillis, int micros) {
        start(protocol, roundTripMillis);
        for (int i = 0; i < OPEN; i++) {
            propose(micros);
        }
        fillsTheLink(roundTripMillis);

        String node = cluster.leader().orElseThrow();
        for (String other : cluster.others(node)) {
            cluster.world.network.reset(NodeId.of(node), NodeId.of(other));
            cluster.runFor(7L * roundTripMillis);
        }

        fillsTheLink(roundTripMillis);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos", "raft"})
    void entriesOnTheirWayDoNotPreventATransferOfLeadership(String protocol) {
        start(protocol, 200);
        for (int i = 0; i < 2 * OPEN; i++) {
            propose(50);
        }
        cluster.runFor(1_000);
        String next = cluster.others(cluster.leader().orElseThrow()).get(0);

        CompletableFuture<Change.Result> result =
                leader.transferLeadership(NodeId.of(next)).result().toCompletableFuture();

        cluster.await(() -> "the transfer", result::isDone, 2_000);
        assertThat(result.join()).isInstanceOf(Change.Result.Done.class);
    }
}
