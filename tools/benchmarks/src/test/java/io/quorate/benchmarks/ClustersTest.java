package io.quorate.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.cluster.QuorateVariant;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.cluster.RemoteQuorate;
import io.quorate.benchmarks.ideal.Ideal;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Connection;
import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.LocalCluster;
import io.quorate.benchmarks.trial.Measurement;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs short trials with real clusters. The tests check counts, not speed. */
@Tag("search")
class ClustersTest {
    private static Candidate candidate(String name) {
        return name.equals(Ideal.NAME) ? new Ideal() : new Quorates(name);
    }

    private static List<Measurement> run(String name, Path directory, boolean durable, Load load) throws Exception {
        try (LocalCluster cluster = LocalCluster.start(candidate(name), 3, directory, durable)) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(100);
            return new Trial(cluster, 64, nanos, nanos)
                    .run(List.of(load), words -> {})
                    .measured();
        }
    }

    @Test
    void theYardstickSyncsEveryCommandOnEveryNode(@TempDir Path directory) throws Exception {
        Measurement measured = run(Ideal.NAME, directory, true, Load.closed(1)).get(0);
        assertThat(measured.figure(Measurement.OPS)).isPositive();
        assertThat(measured.figure(Measurement.SYNCS)).isBetween(1500.0, 4500.0);
        assertThat(measured.figure(Measurement.MESSAGES)).isGreaterThan(3000);
    }

    /**
     * Several frames may share one write, so there are at most as many writes as frames. Keep-alives are no messages: each
     * of the twelve ends of connections can send one in 0.1 s, however few commands there are.
     */
    @Test
    void framesLeaveByWritesOfSockets(@TempDir Path directory) throws Exception {
        Measurement measured = run("raft", directory, true, Load.closed(1)).get(0);
        double keepAlives = 1000 * 15 / (0.1 * measured.figure(Measurement.OPS));
        assertThat(measured.figure(Measurement.SOCKET_WRITES))
                .isBetween(3000.0, measured.figure(Measurement.MESSAGES) + keepAlives);
    }

    /** The trial itself checks that each replica has applied each command once. */
    @Test
    void aRemoteCandidateGetsItsCommandsThroughOneClient(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = LocalCluster.start(new RemoteQuorate(new Quorates("raft")), 3, directory, false)) {
            assertThat(cluster.target()).isInstanceOf(Connection.class);
            long nanos = TimeUnit.MILLISECONDS.toNanos(100);
            Trial.Results results = new Trial(cluster, 64, nanos, nanos).run(List.of(Load.closed(256)), words -> {});
            assertThat(results.voids()).isEmpty();
            assertThat(results.commands()).isGreaterThanOrEqualTo(256);
        }
    }

    @Test
    void aFollowerCandidateGetsItsCommandsAndReadsAtAFollower(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = LocalCluster.start(
                QuorateVariant.atFollower(new Quorates("raft")), 3, directory, false, Duration.ofMillis(1))) {
            assertThat(((Node) cluster.target()).leads()).isFalse();
            long nanos = TimeUnit.MILLISECONDS.toNanos(100);
            List<Load> loads = List.of(Load.closed(16), Load.reads(16));
            assertThat(new Trial(cluster, 64, nanos, nanos)
                            .run(loads, words -> {})
                            .measured())
                    .extracting(Measurement::load)
                    .isEqualTo(loads);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ideal", "raft"})
    void aClusterWithoutADiskDecidesToo(String name, @TempDir Path directory) throws Exception {
        Measurement measured = run(name, directory, false, Load.closed(16)).get(0);
        assertThat(measured.figure(Measurement.OPS)).isPositive();
    }
}
