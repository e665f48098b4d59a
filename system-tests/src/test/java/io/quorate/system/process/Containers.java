package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.tls.Secret;
import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Runs the container image without a container engine: its own command and files, as local processes. Each container has
 * its own address of the loopback network, and a directory for its volume. A file resolves the names.
 */
final class Containers implements AutoCloseable {
    static final Path FILES = Repository.ROOT.resolve("examples/container");
    /** The name that the Dockerfile's first lines give to the image. */
    static final String IMAGE = dockerfile("^#.* -t (\\S+) ");

    static final String PASSWORD = "for-tests";

    private static final int REDIS = 6379;

    private final Path root;
    private final Map<String, String> names = new TreeMap<>();
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Child> running = new TreeMap<>();

    private final Map<String, String> variables = new TreeMap<>();
    private UnaryOperator<String> localPaths = UnaryOperator.identity();
    private String moreOptions = "";

    Containers(Path root) throws IOException {
        this.root = root;
        Files.createFile(hosts());
    }

    /** Returns the first group of an expression that matches within a line of the Dockerfile. */
    static String dockerfile(String expression) {
        Matcher line =
                Pattern.compile(expression, Pattern.MULTILINE).matcher(Repository.read(FILES.resolve("Dockerfile")));
        assertThat(line.find()).as("the Dockerfile has %s", expression).isTrue();
        return line.group(1);
    }

    /** Returns the file that the Dockerfile copies to a path of the image. */
    static Path fileOfImage(String path) {
        Path built = Repository.ROOT.resolve(dockerfile("^COPY --from=build /src/(\\S+) "));
        Path file = built.resolve(
                Path.of(dockerfile("^COPY --from=build \\S+ (\\S+)")).relativize(Path.of(path)));
        assertThat(file)
                .as("a file of the image, which the phase package makes")
                .exists();
        return file;
    }

    /** Gives all containers one secret, in the file at this path. Idempotent. */
    void mountSecret(String path) throws IOException {
        Path local = root.resolve("mounted");
        Secret.create(local);
        assertThat(Path.of(path)).hasFileName("secret");
        localPaths = text -> text.replace(Path.of(path).getParent().toString(), local.toString());
    }

    /** Sets an environment variable in all containers. */
    void set(String name, String value) {
        variables.put(name, value);
    }

    /** Starts a container with the file at a path of its arguments. Its volume is the same at every start. */
    Child start(String host, String ip, List<String> arguments, Map.Entry<String, Path> mount) throws IOException {
        Path file = Files.writeString(
                root.resolve(host + ".conf"),
                localPaths.apply(Files.readString(mount.getValue()))
                        + String.format(Locale.ROOT, """
                quorate.transport-tcp.bind = "%1$s:7400"
                quorate.storage-file.directory = "%2$s"
                kv.redis = "%1$s:%3$d"
                kv.monitoring = "%1$s:9400"
                """, ip, root.resolve(host), REDIS));
        List<String> command = new ArrayList<>();
        command.add(dockerfile("^ENTRYPOINT \\[\"(\\S+)\"]"));
        arguments.forEach(word -> command.add(word.equals(mount.getKey()) ? file.toString() : word));
        addresses.put(host, ip);
        running.put(host, run(host, command));
        return running.get(host);
    }

    /** Runs a program of the image, as {@code docker exec} does. */
    Child exec(String host, List<String> command) throws IOException {
        return run(
                host,
                command.stream()
                        .map(word -> word.replace("127.0.0.1", addresses.get(host)))
                        .toList());
    }

    private Child run(String host, List<String> command) throws IOException {
        List<String> local = new ArrayList<>(command);
        Path program = Path.of(dockerfile("^ENV PATH=([^:]+):")).resolve(command.get(0));
        local.set(0, fileOfImage(program.toString()).toString());
        Child.Command container = Child.command(local).in(root).within(KvJvm.END);
        container.builder().environment().clear();
        variables.forEach((name, value) -> container.builder().environment().put(name, localPaths.apply(value)));
        return container
                .with(Map.of(
                        "HOSTNAME",
                        host,
                        "PATH",
                        Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + "/usr/bin:/bin",
                        "JAVA_OPTS",
                        "-Xmx256m -XX:TieredStopAtLevel=1 -Duser.home=? -Djdk.net.hosts.file=" + hosts() + " "
                                + moreOptions))
                .start(Files.createTempFile(root, host, ".log"));
    }

    /** Adds to the {@code JAVA_OPTS} of the programs that start from now on. */
    void useJavaOptions(String options) {
        moreOptions = options;
    }

    Child get(String host) {
        return running.get(host);
    }

    private Path hosts() {
        return root.resolve("hosts");
    }

    /** Lets all containers find a name. */
    void resolve(String name, String ip) throws IOException {
        names.put(name, ip);
        Path next = Files.writeString(
                root.resolve("hosts.next"),
                names.entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
                        .collect(Collectors.joining()));
        Files.move(next, hosts(), StandardCopyOption.REPLACE_EXISTING);
    }

    Jedis client(String host) {
        return new Jedis(
                new HostAndPort(addresses.get(host), REDIS),
                DefaultJedisClientConfig.builder()
                        .autoNegotiateProtocol(false)
                        .password(PASSWORD)
                        .build());
    }

    /** Asserts that a running container admits its own administrator, but no client or administrator without credentials. */
    void assertProtected(String host) throws IOException, InterruptedException {
        try (Jedis stranger = new Jedis(addresses.get(host), REDIS)) {
            assertThatThrownBy(() -> stranger.get(host)).hasMessageStartingWith("NOAUTH");
        }
        List<String> status = List.of("quorate", "admin", "--connect", "127.0.0.1:7400", "status");
        Child own = exec(host, status);
        assertThat(own.exitCode()).as(own.output()).isZero();
        String directory = variables.remove("QUORATE_TLS");
        Child stranger = exec(host, status);
        variables.put("QUORATE_TLS", directory);
        assertThat(stranger.exitCode()).as(stranger.output()).isNotZero();
        assertThat(stranger.output()).contains("--tls");
        assertThat(get(host).output()).doesNotContain(PASSWORD);
    }

    boolean serves(String host) {
        try (Jedis client = client(host)) {
            return "OK".equals(client.set(host, "there"));
        } catch (JedisException e) {
            assertThat(get(host).isAlive()).as(get(host).output()).isTrue();
            return false;
        }
    }

    @Override
    public void close() {
        running.values().forEach(Child::kill);
    }
}
