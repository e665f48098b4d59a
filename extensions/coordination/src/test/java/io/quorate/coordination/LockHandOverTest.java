package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts in the simulator how often a lock changes hands, so that no wait for a tick or a poll goes unnoticed. */
class LockHandOverTest {
    private static final long MILLIS = 400;

    private int commands;
    private int grants;

    /** The threads of a client, as events of the simulator. */
    private record Events(SimCluster cluster) implements VirtualClientThread {
        @Override
        public long millis() {
            return cluster.nowMillis();
        }

        @Override
        public void after(long millis, Runnable task) {
            cluster.at(cluster.nowMillis() + millis, task);
        }

        @Override
        public void await(Future<?> done, long maxMillis) {
            cluster.runUntil(done::isDone, maxMillis);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aContendedLockChangesHandsAtAQuarterOfTheRateOfSingleCommands(String protocol) {
        SimCluster cluster =
                new SimCluster(SimSetup.of(Quorate.with().protocol(protocol), 1).withPart(CoordinationState.MACHINE));
        assertThat(cluster.runUntil(() -> cluster.leader().isPresent(), 10_000)).isTrue();
        cluster.runFor(500);
        Map<String, Coordination> nodes = new TreeMap<>();
        for (String node : cluster.names()) {
            nodes.put(
                    node,
                    new Coordination(
                            cluster.replica(node).orElseThrow().part(CoordinationState.MACHINE),
                            new Events(cluster),
                            nodes.size()));
        }
        add(nodes.get(cluster.leader().orElseThrow()).counter("a"), cluster, cluster.nowMillis() + MILLIS);
        cluster.runFor(MILLIS);
        nodes.values().forEach(node -> compete(node.lock("a")));
        cluster.runFor(MILLIS);
        assertThat(commands).isGreaterThan(100);
        assertThat(grants).isGreaterThanOrEqualTo(commands / 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void remoteClientsWaitForNoTimer(String protocol) {
        SimCluster cluster = new SimCluster(
                SimSetup.of(Quorate.with().protocol(protocol), 1), Optional.of(CoordinationState.MACHINE));
        List<Coordination> workers = LongStream.of(1, 2)
                .mapToObj(identity -> new RemoteWorker(cluster, identity, 1_000).coordination)
                .toList();
        cluster.runFor(5_000);
        add(workers.get(0).counter("a"), cluster, cluster.nowMillis() + MILLIS);
        cluster.runFor(MILLIS);

        workers.forEach(worker -> compete(worker.lock("a")));
        cluster.runFor(MILLIS);

        assertThat(commands).isGreaterThan(100);
        assertThat(grants).isGreaterThanOrEqualTo(commands / 2);
    }

    private void add(SharedCounter counter, SimCluster cluster, long end) {
        counter.add(1).thenRun(() -> {
            commands++;
            if (cluster.nowMillis() < end) {
                add(counter, cluster, end);
            }
        });
    }

    private void compete(LeaseLock lock) {
        lock.request(Duration.ofSeconds(10)).thenAccept(lease -> {
            grants++;
            lease.close();
            compete(lock);
        });
    }
}
