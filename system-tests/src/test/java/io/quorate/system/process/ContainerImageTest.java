package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import redis.clients.jedis.Jedis;

/** Runs the files in {@code examples/container} as {@link Containers}. */
@Timeout(180)
@Tag("process")
@Tag("search")
class ContainerImageTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final JsonObject compose = new Gson()
            .toJsonTree(new Yaml().<Object>load(Repository.read(Containers.FILES.resolve("compose.yaml"))))
            .getAsJsonObject();
    private final JsonObject services = compose.getAsJsonObject("services");

    @TempDir
    private Path root;

    @Test
    void theImageDoesNotRunAsRoot() {
        assertThat(Containers.dockerfile("^USER (\\d+):"))
                .isNotEqualTo("0")
                .isEqualTo(Containers.dockerfile("^RUN install -d -o (\\d+) .*/data$"));
    }

    /** Asks the JVM for its policy, because it silently ignores most ways to set it. */
    @Test
    void aFailedLookupIsRetriedAfterOneSecond() throws IOException {
        Path program = Files.writeString(root.resolve("Policy.java"), """
                class Policy {
                    public static void main(String[] args) {
                        System.out.println(sun.net.InetAddressCachePolicy.get() + " " + sun.net.InetAddressCachePolicy.getNegative());
                    }
                }""");
        Linux.assume("the shell of the image");
        Path launcher = Containers.fileOfImage(Containers.dockerfile("^ENTRYPOINT \\[\"(\\S+)\"]"));
        // The JVM runs the first program that its options name.
        Child.Result policy = Child.command(launcher.toString())
                .with(Map.of("JAVA_OPTS", "--add-exports java.base/sun.net=ALL-UNNAMED " + program))
                .within(KvJvm.END)
                .run();
        assertThat(policy.exitCode()).as(policy.output()).isZero();
        assertThat(policy.output()).isEqualTo("2 1\n");
    }

    @Test
    void theClassDataArchiveIsUsedIfItFitsAndIgnoredInSilenceOtherwise() throws IOException {
        Linux.assume("the shell of the image");
        Path script = Containers.fileOfImage(Containers.dockerfile("^RUN (\\S+/archive-classes)$"));
        shell("cp -R '" + script.getParent().getParent() + "' image && unset QUORATE_SECRET"
                + " && JAVA_TOOL_OPTIONS=\"-Duser.home=$PWD/home\" image/bin/archive-classes");
        assertThat(root.resolve("home")).as("the image must contain no secret").doesNotExist();

        assertSourceOfClasses("", "shared objects file");
        assertSourceOfClasses("-XX:+UseZGC", "file:");
        assertSourceOfClasses("-Xshare:on", "file:");
        for (String change :
                List.of("touch -t 202001010000 lib/*", "rm -f classes.jsa; cp LICENSE classes.jsa", "rm classes.jsa")) {
            shell("cd image; " + change);
            assertSourceOfClasses("", "file:");
        }
    }

    private void assertSourceOfClasses(String options, String source) throws IOException {
        assertThat(shell("JAVA_OPTS='-Xmx256m -Xlog:class+load:file=classes " + options
                        + "' image/bin/quorate --version 2> errors"))
                .matches("quorate \\S+\n");
        assertThat(shell("grep 'io.quorate.cli.Main source' classes")).contains("source: " + source);
    }

    private String shell(String command) throws IOException {
        Child.Result result = Child.command("sh", "-c", command).in(root).run();
        assertThat(result.exitCode()).as("%s: %s", command, result.output()).isZero();
        return result.output();
    }

    @Test
    void theComposeFileStartsAClusterThatKeepsItsData() throws IOException, InterruptedException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        try (Containers containers = new Containers(root)) {
            up(containers);
            try (Jedis client = containers.client("kv-0")) {
                client.set("greeting", "hello");
            }
            containers.assertProtected("kv-0");
            List<String> command = healthCheck();
            assertThat(containers.exec("kv-2", command).exitCode())
                    .as("healthy")
                    .isZero();

            for (String service : services.keySet()) {
                containers.get(service).terminate();
                containers.get(service).exitCode();
            }
            assertThat(containers.exec("kv-2", command).exitCode())
                    .as("stopped")
                    .isNotZero();
            up(containers);
            try (Jedis client = containers.client("kv-2")) {
                assertThat(client.get("greeting")).isEqualTo("hello");
            }
        }
    }

    /** Docker runs the check with the container's environment, in which the node already holds the agent's port. */
    @Test
    void theHealthCheckIgnoresAnAgentAndFailsUnlessTheNodeServes() throws IOException, InterruptedException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        try (Containers containers = new Containers(root);
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            up(containers);
            containers.useJavaOptions(
                    "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + taken.getLocalPort());
            Child healthy = containers.exec("kv-2", healthCheck());
            assertThat(healthy.exitCode()).as(healthy.output()).isZero();

            containers.get("kv-0").signal("STOP");
            assertThat(containers.exec("kv-0", healthCheck()).exitCode())
                    .as("paused")
                    .isOne();

            containers.get("kv-1").kill();
            await("no quorum")
                    .atMost(TIMEOUT)
                    .until(() -> containers.exec("kv-2", healthCheck()).exitCode() == 1);
            assertThat(containers.get("kv-2").isAlive()).isTrue();
        }
    }

    private List<String> healthCheck() {
        List<String> check = words(services.getAsJsonObject("kv-2").getAsJsonObject("healthcheck"), "test");
        return check.subList(1, check.size());
    }

    private void up(Containers containers) throws IOException {
        int number = 10;
        for (String name : services.keySet()) {
            JsonObject service = services.getAsJsonObject(name);
            assertThat(service.get("image").getAsString()).isEqualTo(Containers.IMAGE);
            assertThat(words(service, "volumes")).containsExactly(name + ":/data");
            String ip = "127.75.0." + number++;
            for (String alias : words(service.getAsJsonObject("networks").getAsJsonObject("default"), "aliases")) {
                containers.resolve(alias, ip);
            }
            passCredentials(service, containers);
            containers.start(service.get("hostname").getAsString(), ip, words(service, "command"), mount(service));
        }
        services.keySet().forEach(name -> await().atMost(TIMEOUT).until(() -> containers.serves(name)));
    }

    private void passCredentials(JsonObject service, Containers containers) throws IOException {
        JsonObject secret = service.getAsJsonArray("secrets").get(0).getAsJsonObject();
        assertThat(compose.getAsJsonObject("secrets").keySet())
                .contains(secret.get("source").getAsString());
        containers.mountSecret(secret.get("target").getAsString());
        service.getAsJsonObject("environment")
                .asMap()
                .forEach((name, value) -> containers.set(
                        name, value.getAsString().replaceAll("\\$\\{KV_PASSWORD:\\?.*}", Containers.PASSWORD)));
    }

    private Map.Entry<String, Path> mount(JsonObject service) {
        JsonObject mount = service.getAsJsonArray("configs").get(0).getAsJsonObject();
        JsonObject source = compose.getAsJsonObject("configs")
                .getAsJsonObject(mount.get("source").getAsString());
        return Map.entry(
                mount.get("target").getAsString(),
                Containers.FILES.resolve(source.get("file").getAsString()));
    }

    private static List<String> words(JsonObject parent, String key) {
        return parent.getAsJsonArray(key).asList().stream()
                .map(JsonElement::getAsString)
                .toList();
    }
}
