package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.testkit.disk.FaultyLibc;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the disk faults of {@code docs/troubleshooting.md} with real processes. A library in front of libc makes
 * the disk of one process fail. The test is skipped without a C compiler, which {@code .ci/run} installs.
 */
@Timeout(180)
@Tag("process")
@Tag("search")
class DiskFaultsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    static Path root;

    private static FaultyLibc library;

    @BeforeAll
    static void compile() throws IOException, InterruptedException {
        Linux.assume("gcc", FaultyLibc.isAvailable());
        library = FaultyLibc.compile(root);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aFailingDiskEndsItsProcessAndNothingAcknowledgedIsLost(String protocol) throws Exception {
        Path directory = Files.createDirectory(root.resolve(protocol));
        try (KvCluster cluster = new KvCluster(directory, protocol, node -> environment(directory, node))) {
            cluster.startAll();
            cluster.awaitServing(TIMEOUT);
            Writers writers = new Writers(cluster, "w");
            writers.start();
            Path shortWrites = fault(directory, "n1", "short");
            goOn(writers);
            assertThat(cluster.isUp("n1")).as("short writes are completed").isTrue();
            Files.delete(shortWrites);
            endsAndComesBack(cluster, writers, directory, "sync", "Input/output error");
            endsAndComesBack(cluster, writers, directory, "space", "No space left on device");
            Set<String> acknowledged = writers.stop();
            for (String node : KvCluster.NODES) {
                await().atMost(TIMEOUT).until(() -> cluster.serves(node));
                assertThat(cluster.missing(node, acknowledged)).as(node).isEmpty();
            }
            System.out.println(protocol + ": fsync EIO, ENOSPC and short writes; " + acknowledged.size()
                    + " acknowledged writes, none lost");
        }
    }

    /** Makes the leader's disk fail, checks that the process ends, and restarts it. */
    private static void endsAndComesBack(
            KvCluster cluster, Writers writers, Path directory, String fault, String reason) throws Exception {
        await().atMost(TIMEOUT).until(() -> cluster.leader().isPresent());
        String leader = cluster.leader().orElseThrow();
        Path trigger = fault(directory, leader, fault);
        assertThat(cluster.process(leader).exitCode())
                .as(cluster.process(leader).output())
                .isEqualTo(3);
        String line = "quorate: the replica has stopped itself: halted: the log cannot be written: " + reason;
        assertThat(cluster.process(leader).output()).contains(line);
        System.out.println(fault + " on " + leader + ": exit code 3, " + line);
        goOn(writers);
        Files.delete(trigger);
        cluster.start(leader);
        await().atMost(TIMEOUT).until(() -> cluster.serves(leader));
    }

    private static void goOn(Writers writers) {
        int before = writers.count();
        await().atMost(TIMEOUT).until(() -> writers.count() > before + 200);
    }

    private static Path fault(Path directory, String node, String word) throws IOException {
        return Files.writeString(directory.resolve(node + ".fault"), word);
    }

    private static Map<String, String> environment(Path directory, String node) {
        return library.environment(
                directory.resolve(node) + "/", directory.resolve(node + ".fault"), directory.resolve(node + ".trace"));
    }
}
