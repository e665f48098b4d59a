package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.api.ReplicaStatus;
import io.quorate.cli.Main;
import io.quorate.internal.admin.AdminClient;
import io.quorate.internal.admin.NodeView;
import io.quorate.spi.plugin.Dialer;
import io.quorate.system.compatibility.Baseline;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * Replaces three voters in a row, in real processes under OmniPaxos and under load. Each download lasts longer than a
 * change tolerates trouble, and all but the first follow a stop-sign. The node n1 stays, and runs the current build.
 */
@Tag("process")
@Tag("search")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LongDownloadsTest {
    private static final String SLOW_TRANSFERS =
            "snapshots { transfer-rate = 256KiB, margin-entries = 0, margin-bytes = 0 }\n";
    /** A donor needs at least 36 s to send this much. */
    private static final int MIB_PER_DONOR = 9;

    private static final Duration LONG_DOWNLOAD = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Pattern FETCHES = Pattern.compile("fetches the snapshot");
    private static final Pattern DOWNLOADED = Pattern.compile("download of the snapshot at index \\d+ is complete");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Map<String, Baseline> olderNodes = Map.of();
    private KvCluster cluster;
    private Writers writers;

    @AfterEach
    void stop() throws InterruptedException {
        if (cluster != null) {
            cluster.close();
            writers.stop();
        }
    }

    @Test
    void anOperatorReplacesThreeVoters() throws IOException, InterruptedException {
        replaceThreeVoters();
    }

    @Tag(Baseline.TAG)
    @Test
    void anOperatorReplacesThreeVotersOfTheBaseline() throws IOException, InterruptedException {
        Baseline release = Baseline.newest();
        olderNodes = Map.of("n2", release, "n3", release, "n4", release);
        replaceThreeVoters();
    }

    private void replaceThreeVoters() throws IOException, InterruptedException {
        startUnderLoad("", 3);

        start("n4");
        reconfigure("n4", "--add", "n4", "--remove", "n3");
        cluster.kill("n3");

        start("n5");
        reconfigure("n5", "--add", "n5", "--remove", "n2");
        cluster.kill("n2");

        destroy("n4");
        start("n4");
        reconfigure("n4", "--replace", "n4");

        assertThatNoWriteIsLost();
    }

    @Test
    void theAutopilotReplacesThreeVoters() throws IOException, InterruptedException {
        startUnderLoad("autopilot { voters = 3, replace-after = 5s }", 2);

        letTheAutopilotReplace("n3", "n4");
        letTheAutopilotReplace("n2", "n5");
        letTheAutopilotReplace("n4", "n4");

        assertThatNoWriteIsLost();
    }

    private void letTheAutopilotReplace(String dead, String successor) throws IOException {
        destroy(dead);
        start(successor);
        await(successor + " votes; the logs are in " + directory)
                .pollInterval(Duration.ofSeconds(1))
                .atMost(TIMEOUT)
                .until(() -> hasDownloaded(successor) && voters().contains(successor) && isSettled());
        assertThat(cluster.outputs().lines().filter(line -> line.contains("the autopilot")))
                .isNotEmpty()
                .noneMatch(line -> line.contains("has failed"));
        assertThatItServesAfterALongDownload(successor);
    }

    private void startUnderLoad(String settings, int donors) throws IOException {
        Map<String, KvHost> hosts = new TreeMap<>();
        KvCluster.NODES.forEach(node -> hosts.put(node, newHost()));
        cluster = new KvCluster(directory, "omnipaxos", SLOW_TRANSFERS + settings, hosts);
        writers = new Writers(cluster, "key");
        for (String node : KvCluster.NODES) {
            start(node);
        }
        cluster.awaitServing(TIMEOUT);
        try (Jedis client = cluster.client("n1")) {
            Random random = new Random(1);
            byte[] value = new byte[64 << 10];
            for (int i = 0; i < donors * MIB_PER_DONOR * 16; i++) {
                random.nextBytes(value);
                client.set(new byte[] {0, (byte) (i >> 8), (byte) i}, value);
            }
        }
        for (String node : KvCluster.NODES) {
            admin(node, Stream.of("snapshot"));
        }
        cluster.addLaterNode("n4", newHost());
        cluster.addLaterNode("n5", newHost());
        writers.start();
    }

    private KvHost newHost() {
        return new KvHost(directory, "127.0.0.1", FreePorts.next(), FreePorts.next(), List.of(), Map.of());
    }

    private void start(String node) throws IOException {
        if (olderNodes.containsKey(node)) {
            cluster.start(node, olderNodes.get(node).classPathWithExamples());
        } else {
            cluster.start(node, "");
        }
    }

    private void destroy(String node) throws IOException {
        cluster.kill(node);
        FaultsTest.delete(directory.resolve(node));
    }

    private void reconfigure(String newNode, String... options) throws IOException {
        await(newNode + " waits to join; the logs are in " + directory)
                .failFast(() -> !cluster.isUp(newNode))
                .atMost(TIMEOUT)
                .until(() -> status().waiting().stream()
                        .anyMatch(node -> node.id().text().equals(newNode)));
        int writes = writers.count();

        String progress = admin("n1", Stream.concat(Stream.of("reconfigure"), Stream.of(options)));

        assertThat(progress)
                .contains(newNode + " fetches a snapshot")
                .doesNotContain("cannot", "does not", "not heard", "start the voters");
        assertThat(writers.count() - writes).as("writes during the change").isGreaterThan(1_000);
        assertThat(voters()).hasSize(3).contains(newNode);
        assertThatItServesAfterALongDownload(newNode);
    }

    /** Runs a command once, and returns its output. Fails unless its exit code is 0. */
    private String admin(String node, Stream<String> words) {
        StringWriter printed = new StringWriter();
        int exitCode = Main.commandLine()
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(printed, true))
                .execute(Stream.concat(Stream.of("admin", "--connect", address(node)), words)
                        .toArray(String[]::new));
        assertThat(exitCode).as("%s%nThe logs are in %s", printed, directory).isZero();
        return printed.toString();
    }

    private void assertThatItServesAfterALongDownload(String node) {
        assertThat(cluster.serves(node)).as("%s serves", node).isTrue();
        Duration download = Duration.between(loggedAt(node, FETCHES), loggedAt(node, DOWNLOADED));
        // The log has no dates, and midnight may have passed.
        download = download.isNegative() ? download.plusDays(1) : download;
        System.out.println(node + " has downloaded its snapshot in " + download.toSeconds() + " s");
        assertThat(download).as("the download of %s", node).isGreaterThan(LONG_DOWNLOAD);
    }

    private boolean hasDownloaded(String node) {
        return DOWNLOADED.matcher(cluster.process(node).output()).find();
    }

    private LocalTime loggedAt(String node, Pattern message) {
        String log = cluster.process(node).output();
        assertThat(log).containsPattern(message);
        return log.lines()
                .filter(message.asPredicate())
                .map(line -> LocalTime.parse(line.split(" ")[0]))
                .findFirst()
                .orElseThrow();
    }

    private void assertThatNoWriteIsLost() throws IOException, InterruptedException {
        long now = System.nanoTime();
        await("a write after the last change").atMost(TIMEOUT).until(() -> writers.acknowledgedAfter(now));
        Set<String> acknowledged = writers.stop();
        assertThat(voters())
                .containsExactlyInAnyOrder("n1", "n4", "n5")
                .allSatisfy(
                        node -> assertThat(cluster.missing(node, acknowledged)).isEmpty());
    }

    /** True if all voters run, and none of them still drives a change. */
    private boolean isSettled() throws IOException {
        for (String node : voters()) {
            if (!cluster.isUp(node) || !view(node).change().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private List<String> voters() throws IOException {
        return status().configuration().orElseThrow().voters().stream()
                .map(voter -> voter.id().text())
                .toList();
    }

    private ReplicaStatus status() throws IOException {
        return view("n1").status();
    }

    private NodeView view(String node) throws IOException {
        Dialer dialer = ServiceLoader.load(Dialer.class).findFirst().orElseThrow();
        return new AdminClient(dialer, address(node), TIMEOUT).status();
    }

    private String address(String node) {
        return cluster.host(node).address();
    }
}
