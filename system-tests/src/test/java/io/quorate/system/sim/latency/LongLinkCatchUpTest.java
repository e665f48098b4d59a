package io.quorate.system.sim.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new node fetches the log as fast as its link allows, and leaves room for commands. All times are virtual. */
@Tag("slow")
class LongLinkCatchUpTest {
    private static final int ROUND_TRIP_MILLIS = 40;
    private static final StateMachine<Count> MACHINE =
            StateMachine.of(Count::new).command(1, Add.class);

    static final class Count {
        long value;
    }

    record Add(byte[] bytes) implements Command<Count, Long> {
        @Override
        public Long apply(Count count, Context context) {
            return ++count.value;
        }
    }

    private SimCluster cluster;
    private Replica<?> leader;
    private final List<CompletableFuture<Long>> waits = new ArrayList<>();

    private void fill(String protocol, long bytes, int entryBytes) {
        cluster = new SimCluster(
                SimSetup.of(Quorate.with().protocol(protocol), SimSetup.SEED_WITHOUT_SUBSCRIBERS),
                Optional.of(MACHINE));
        cluster.await(() -> "a leader", () -> cluster.leader().isPresent(), 20_000);
        leader = cluster.replica(cluster.leader().orElseThrow()).orElseThrow();
        for (long i = 1; i <= bytes / entryBytes; i++) {
            var outcome = leader.part(MACHINE).propose(new Add(new byte[entryBytes]));
            if (i % (200_000 / entryBytes) == 0) {
                cluster.await(() -> "a decision", outcome::isDone, 9_000);
            }
        }
        cluster.join("n4");
        cluster.world.network.roundTrip(NodeId.of("n4"), ROUND_TRIP_MILLIS);
        cluster.runFor(2_000);
    }

    private void write() {
        long began = cluster.nowMillis();
        waits.add(leader.part(MACHINE)
                .propose(new Add(new byte[8]))
                .thenApply(Outcome::orThrow)
                .thenApply(result -> cluster.nowMillis() - began));
        cluster.at(began + 100, this::write);
    }

    /** Returns the time of the download. */
    private long download() {
        long goal = cluster.decided();
        long began = cluster.nowMillis();
        var unused = leader.addLearner(NodeId.of("n4"), false);
        write();
        cluster.await(
                () -> "the download",
                () -> cluster.replicaStatus("n4").orElseThrow().applied() >= goal,
                60_000);
        return cluster.nowMillis() - began;
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aLongLinkCarriesMoreThanAMegabyteInEachRoundTrip(String protocol) {
        fill(protocol, 48_000_000, 1_000);

        assertThat(download() / ROUND_TRIP_MILLIS).isLessThanOrEqualTo(45);
    }

    /** Two followers share the download, so it needs three seconds on their links. */
    @ParameterizedTest
    @CsvSource({
        "omnipaxos, 2000000, 1000, 300",
        "raft, 2000000, 10000, 300",
        "raft, 800000, 1000, 400",
        "omnipaxos, 800000, 1000, 400"
    })
    void aThinLinkIsFilledButCommandsStillPass(String protocol, long bytesPerSecond, int entryBytes, long maxMillis) {
        fill(protocol, 6 * bytesPerSecond, entryBytes);
        cluster.traffic().limit(bytesPerSecond);
        int leaderships = cluster.leaderships();

        assertThat(download()).isLessThan(4_600);

        List<CompletableFuture<Long>> meanwhile = List.copyOf(waits);
        cluster.runFor(maxMillis);
        assertThat(meanwhile)
                .allSatisfy(wait -> assertThat(wait.getNow(Long.MAX_VALUE)).isLessThan(maxMillis));
        assertThat(cluster.leaderships()).isEqualTo(leaderships);
    }
}
