package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the files in {@code examples/kubernetes} without Kubernetes. Each pod is one of the {@link Containers}. */
@Timeout(180)
@Tag("process")
@Tag("search")
class StatefulSetTest {
    private static final Path FILES = Repository.ROOT.resolve("examples/kubernetes");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path root;

    private Containers pods;

    @BeforeEach
    void prepare() throws IOException {
        pods = new Containers(root);
        pods.mountSecret(manifest("name: tls, mountPath: ([^,]+), readOnly: true }") + "/"
                + manifest("name: tls\\s+secret: .* key: secret, path: (\\S+)"));
        pods.set("QUORATE_TLS", manifest("name: QUORATE_TLS, value: (\\S+)"));
        pods.set(manifest("name: (\\S+), valueFrom: .* key: password"), Containers.PASSWORD);
    }

    @AfterEach
    void stop() {
        pods.close();
    }

    /** Returns the first group of an expression in {@code kv.yaml}. */
    private static String manifest(String expression) {
        Matcher found = Pattern.compile(expression).matcher(Repository.read(FILES.resolve("kv.yaml")));
        assertThat(found.find()).as("kv.yaml has %s", expression).isTrue();
        return found.group(1);
    }

    private void start(String pod, String ip) throws IOException {
        assertThat(manifest("image: (\\S+)")).isEqualTo(Containers.IMAGE);
        Path settings = Files.writeString(
                root.resolve("node.conf"),
                Repository.read(FILES.resolve("node.conf")) + "quorate.autopilot.replace-after = 5s\n");
        pods.start(
                pod,
                ip,
                List.of(manifest("args: \\[(.*)]").split(", ", -1)),
                Map.entry(manifest("name: conf, mountPath: (\\S+)") + "/node.conf", settings));
    }

    private void resolve(String pod, String ip) throws IOException {
        pods.resolve(pod + ".kv", ip);
    }

    /** Returns the HTTP status for a probe of {@code kv.yaml}. */
    private static int probe(String kind, String ip) throws IOException {
        String path = manifest(kind + "Probe:\\s+httpGet: \\{ path: (\\S+), port: monitoring");
        var page = (HttpURLConnection)
                URI.create("http://" + ip + ":9400" + path).toURL().openConnection(Proxy.NO_PROXY);
        try {
            return page.getResponseCode();
        } finally {
            page.disconnect();
        }
    }

    @Test
    void podsFindEachOtherByNamesAndMoveToOtherAddresses() throws IOException, InterruptedException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        List<String> names = List.of("kv-0", "kv-1", "kv-2");
        start("kv-0", "127.74.0.10");
        start("kv-1", "127.74.0.11");
        start("kv-2", "127.74.0.12");
        await().atMost(TIMEOUT)
                .until(() ->
                        names.stream().allMatch(pod -> pods.get(pod).output().contains("serves Redis clients")));
        // A pod that waits for the others gets no clients, and is not restarted.
        assertThat(probe("startup", "127.74.0.10")).isEqualTo(200);
        assertThat(probe("liveness", "127.74.0.10")).isEqualTo(200);
        assertThat(probe("readiness", "127.74.0.10")).isEqualTo(503);
        pods.resolve("kv", "127.74.0.12");
        resolve("kv-0", "127.74.0.10");
        resolve("kv-1", "127.74.0.11");
        resolve("kv-2", "127.74.0.12");
        for (String pod : names) {
            await().atMost(TIMEOUT).until(() -> pods.serves(pod));
        }
        await().atMost(TIMEOUT).until(() -> probe("readiness", "127.74.0.10") == 200);
        pods.assertProtected("kv-0");
        pods.get("kv-1").terminate();
        pods.get("kv-1").exitCode();
        start("kv-1", "127.74.0.21");
        resolve("kv-1", "127.74.0.21");
        long begin = System.nanoTime();
        await().atMost(TIMEOUT).until(() -> pods.serves("kv-1"));
        System.out.println("a moved pod serves after "
                + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
        // The other two pods now need the moved one for a quorum.
        pods.get("kv-0").kill();
        await().atMost(TIMEOUT).until(() -> pods.serves("kv-2"));
        aPodWithANewVolumeVotesWhenItIsReady();
    }

    private void aPodWithANewVolumeVotesWhenItIsReady() throws IOException {
        FaultsTest.delete(root.resolve("kv-0"));
        start("kv-0", "127.74.0.10");
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> probe("readiness", "127.74.0.10") == 200);
        pods.get("kv-1").kill();
        await().atMost(TIMEOUT).until(() -> pods.serves("kv-2"));
    }
}
