package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.system.Repository;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Runs the files in {@code examples/kubernetes} without Kubernetes. Each pod is a process with its own address of the
 * loopback network. A file resolves the names.
 */
@Timeout(180)
@Tag("process")
@Tag("search")
class StatefulSetTest {
    private static final Path FILES = Repository.ROOT.resolve("examples/kubernetes");
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int REDIS = 6379;

    @TempDir
    private Path root;

    private final Map<String, String> names = new TreeMap<>();
    private final Map<String, KvProcess> pods = new TreeMap<>();

    @AfterEach
    void stop() {
        pods.values().forEach(KvProcess::kill);
    }

    /** Starts a pod. Its directory is the same at every start. */
    private void start(String pod, String ip) throws IOException {
        Matcher options = Pattern.compile("value: (-D.*)").matcher(Files.readString(FILES.resolve("kv.yaml")));
        assertThat(options.find()).isTrue();
        Path file = Files.writeString(
                root.resolve(pod + ".conf"),
                Files.readString(FILES.resolve("node.conf"))
                        + String.format(Locale.ROOT, """
                quorate.transport-tcp.bind = "%s:7400"
                quorate.storage-file.directory = "%s"
                kv.redis = "%s:%d"
                kv.monitoring = "%s:9400"
                """, ip, root.resolve(pod), ip, REDIS, ip));
        Map<String, String> environment =
                Map.of("HOSTNAME", pod, "JAVA_TOOL_OPTIONS", options.group(1) + " -Djdk.net.hosts.file=" + hosts());
        pods.put(pod, new KvProcess(file, new KvHost(root, ip, 7400, REDIS, List.of(), environment)));
    }

    private Path hosts() {
        return root.resolve("hosts");
    }

    private void resolve(String pod, String ip) throws IOException {
        names.put(pod + ".kv", ip);
        Path next = Files.writeString(
                root.resolve("hosts.next"),
                names.entrySet().stream()
                        .map(name -> name.getValue() + " " + name.getKey() + "\n")
                        .collect(Collectors.joining()));
        Files.move(next, hosts(), java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }

    private boolean serves(String pod) {
        try (Jedis client = new Jedis(names.get(pod + ".kv"), REDIS)) {
            return "OK".equals(client.set(pod, "there"));
        } catch (JedisException e) {
            assertThat(pods.get(pod).isAlive()).as(pods.get(pod).output()).isTrue();
            return false;
        }
    }

    /** Returns the HTTP status for a probe of {@code kv.yaml}. */
    private static int probe(String kind, String ip) throws IOException {
        Matcher path = Pattern.compile(kind + "Probe:\\s+httpGet: \\{ path: (\\S+), port: monitoring")
                .matcher(Files.readString(FILES.resolve("kv.yaml")));
        assertThat(path.find()).as("there is a %s probe", kind).isTrue();
        var page = (HttpURLConnection)
                URI.create("http://" + ip + ":9400" + path.group(1)).toURL().openConnection(Proxy.NO_PROXY);
        try {
            return page.getResponseCode();
        } finally {
            page.disconnect();
        }
    }

    @Test
    void podsFindEachOtherByNamesAndMoveToOtherAddresses() throws IOException, InterruptedException {
        Files.createFile(hosts());
        start("kv-0", "127.74.0.10");
        start("kv-1", "127.74.0.11");
        start("kv-2", "127.74.0.12");
        await().atMost(PATIENCE)
                .until(() -> pods.values().stream().allMatch(pod -> pod.output().contains("serves Redis clients")));
        // A pod that waits for the others gets no clients, and is not restarted.
        assertThat(probe("startup", "127.74.0.10")).isEqualTo(200);
        assertThat(probe("liveness", "127.74.0.10")).isEqualTo(200);
        assertThat(probe("readiness", "127.74.0.10")).isEqualTo(503);
        resolve("kv-0", "127.74.0.10");
        resolve("kv-1", "127.74.0.11");
        resolve("kv-2", "127.74.0.12");
        for (String pod : pods.keySet()) {
            await().atMost(PATIENCE).until(() -> serves(pod));
        }
        await().atMost(PATIENCE).until(() -> probe("readiness", "127.74.0.10") == 200);
        pods.get("kv-1").terminate();
        pods.get("kv-1").exitCode();
        start("kv-1", "127.74.0.21");
        resolve("kv-1", "127.74.0.21");
        long begin = System.nanoTime();
        await().atMost(PATIENCE).until(() -> serves("kv-1"));
        System.out.println("a moved pod serves after "
                + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
        // The other two pods now need the moved one for a quorum.
        pods.get("kv-0").kill();
        await().atMost(PATIENCE).until(() -> serves("kv-2"));
    }
}
