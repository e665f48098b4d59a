package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.ShortDirectory;
import io.quorate.system.compatibility.data.program.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The present build opens what the real code of each release has stored. Needs neither the git history nor a release's jars.
 *
 * <p>The gate opens a sample of each format from the first release that wrote it, and samples of each later release. The deep
 * level opens all samples. {@link StoredSamplesWriter} writes those of a new release.
 */
@Tag("process")
@ResourceLock(Cluster.MANY)
@Timeout(600)
class StoredSamplesTest {
    /** Add a line for each new release, and change none. If a sample no longer opens, neither does a user's data. */
    private static final String CHECKSUMS = """
            0.1.0 a845cf89
            0.2.0 0cbec13c
            0.3.0 c792969a
            0.4.0 4393ab80
            0.5.0 eb5a7c98
            0.6.0 50c67db4
            0.7.0 a2f00e39
            0.8.0 cc548511
            0.9.0 ef835cc4
            0.10.0 fe57ec00
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @TempDir(factory = ShortDirectory.class)
    private Path sockets;

    @Test
    void theSamplesNeverChange() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String release : StoredSamples.releases()) {
            lines.add(release + " " + new StoredSamples(release).checksum());
        }
        assertThat(lines).containsExactlyInAnyOrderElementsOf(CHECKSUMS.lines().toList());
    }

    @Test
    void theFirstFormatsOpenAndAnInterruptedChangeCompletes() throws IOException {
        assertOpen(unpack("0.1.0", "ledger-omnipaxos", "ledger-raft", "log-ledger-raft", "change"));
    }

    @Test
    void theFirstTypesAndDatabasesOpen() throws IOException {
        assertOpen(unpack("0.2.0", "everyday-raft", "sqlite-omnipaxos", "rocksdb-raft", "log-sqlite-raft"));
    }

    @Test
    void verdictsWithoutAMarkerKeepTheirEffect() throws IOException {
        assertOpen(unpack("0.3.0", "failing-memory-raft", "failing-sqlite-omnipaxos", "log-failing-memory-omnipaxos"));
    }

    @Test
    void aCorrectedApplicationOpensALogWhoseCommandHasThrownWithoutAVerdict() throws IOException {
        List<WrittenCluster> all = unpackUndecided();
        try (HostProcess faulty = new HostProcess(Build.present(), directory.resolve("faulty.log"))) {
            Parallel.forEach(all, written -> UndecidedFailure.assertDegrades(written.cluster(), faulty));
        }
        assertOpen(all);
    }

    @Test
    void adminSkipOpensALogWhoseCommandHasThrownWithoutAVerdict() throws IOException {
        List<WrittenCluster> all = unpackUndecided();
        try (HostProcess faulty = new HostProcess(Build.present(), directory.resolve("faulty.log"))) {
            Parallel.forEach(all, written -> {
                Cluster cluster = written.cluster();
                String index = UndecidedFailure.assertDegrades(cluster, faulty);
                faulty.ask(cluster.node(2).admin("skip", index, "--yes"));
                cluster.stop();
                cluster.start(faulty);
                ((UndecidedFailure) written.data()).assertIsIn(cluster, List.of());
            });
        }
    }

    private List<WrittenCluster> unpackUndecided() throws IOException {
        return unpack("0.3.0", "undecided-failing-memory-omnipaxos", "undecided-failing-sqlite-raft");
    }

    @Test
    void theMarkerRefusalsGroupsCopiesAndTablesOpen() throws IOException {
        List<WrittenCluster> all = new ArrayList<>();
        all.addAll(unpack("0.4.0", "failing-rocksdb-omnipaxos", "refusals-omnipaxos", "group-omnipaxos"));
        all.addAll(unpack("0.5.0", "point-omnipaxos", "tables-raft"));
        assertOpen(all);
    }

    @Test
    void samplesOfTheLaterReleasesOpen() throws IOException {
        List<WrittenCluster> all = new ArrayList<>();
        all.addAll(unpack("0.6.0", "autopilot-raft"));
        all.addAll(unpack("0.7.0", "log-everyday-raft"));
        all.addAll(unpack("0.8.0", "copy-raft", "log-rocksdb-omnipaxos"));
        all.addAll(unpack("0.9.0", "log-failing-sqlite-raft"));
        assertOpen(all);
    }

    @Test
    void eventsAndSharedObjectsOpen() throws IOException {
        assertOpen(unpack("0.10.0", "events-memory-raft", "events-sqlite-omnipaxos"));
    }

    /** The failed commands and timers would work in this release. */
    @Test
    void aReleaseWithoutFailingAloneOpensTheDataOfOneWithTheCall() throws IOException {
        List<WrittenCluster> all =
                unpack("0.10.0", "failing-sqlite-raft", "log-failing-memory-raft", "log-failing-sqlite-omnipaxos");
        Map<String, String> drops = Map.of(Host.WITHOUT_FAILING_ALONE, ".*");
        try (HostProcess reader = new HostProcess(Build.present(), directory.resolve("reader.log"), drops)) {
            Parallel.forEach(all, written -> written.assertOpens(reader));
        }
    }

    @Tag("search")
    @ParameterizedTest(name = "{0}")
    @MethodSource("io.quorate.system.compatibility.data.StoredSamples#releases")
    void allSamplesOfAReleaseOpen(String release) throws IOException {
        List<WrittenCluster> all = unpack(release, name -> true);
        assertThat(all).isNotEmpty();
        assertOpen(all);
    }

    private List<WrittenCluster> unpack(String release, String... names) throws IOException {
        List<WrittenCluster> all = unpack(release, List.of(names)::contains);
        assertThat(all).as("the samples %s of %s", List.of(names), release).hasSameSizeAs(names);
        return all;
    }

    private List<WrittenCluster> unpack(String release, Predicate<String> chosen) throws IOException {
        return new StoredSamples(release).unpack(chosen, directory.resolve(release), sockets.resolve(release));
    }

    /** The clusters share one process, because starting a JVM takes most of the time. */
    private void assertOpen(List<WrittenCluster> all) throws IOException {
        try (HostProcess reader = new HostProcess(Build.present(), directory.resolve("reader.log"))) {
            Parallel.forEach(all, written -> written.assertOpens(reader));
        }
    }
}
