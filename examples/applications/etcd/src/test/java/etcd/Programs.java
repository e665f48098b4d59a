package etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the README's commands and a real etcd in a directory, which also gets their logs. */
final class Programs implements AutoCloseable {
    static final int EXAMPLE_PORTS = 23790;
    static final int ETCD_PORTS = 24790;
    private static final Path HOME = Path.of("").toAbsolutePath();

    final Path directory;
    private final Map<String, Process> running = new HashMap<>();

    /** Uses a new directory below {@code target}, which stays there for a look after a failure. */
    Programs() {
        directory = unchecked(() -> Files.createTempDirectory(HOME.resolve("target"), "programs"));
    }

    static <T> T unchecked(Callable<T> work) {
        try {
            return work.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Starts a shell command, in which {@code $EXAMPLE} is the example's directory and {@code quorate} is on the path. */
    Process start(String name, String command) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()));
        builder.environment()
                .putAll(Map.of(
                        "EXAMPLE", HOME.toString(),
                        "KUBECACHEDIR", "cache",
                        "PATH", HOME.resolve("../../..") + ":" + System.getenv("PATH"),
                        "ETCDCTL_ENDPOINTS", "127.0.0.1:23791,127.0.0.1:23792,127.0.0.1:23793",
                        "KUBECONFIG", "data/etcd/kubernetes/kubeconfig"));
        running.put(name, unchecked(builder::start));
        return running.get(name);
    }

    /** Returns the output of a command that must succeed. */
    String run(String command) {
        String name = "command" + running.size();
        int code = start(name, command)
                .onExit()
                .orTimeout(3, TimeUnit.MINUTES)
                .join()
                .exitValue();
        assertThat(code).as(() -> command + ": " + output(name)).isZero();
        return output(name).strip();
    }

    String output(String name) {
        return unchecked(() -> Files.readString(directory.resolve(name + ".log")));
    }

    void awaitOutput(String name, String text) {
        await().atMost(Duration.ofMinutes(4))
                .until(() -> output(name).contains(text) || !running.get(name).isAlive());
        assertThat(output(name)).contains(text);
    }

    /** Starts nodes of the example, and waits until they serve. */
    void startNodes(int... numbers) {
        IntStream.of(numbers).forEach(this::launchNode);
        IntStream.of(numbers)
                .forEach(number ->
                        new Connection(EXAMPLE_PORTS + number).awaitService().close());
    }

    void launchNode(int number) {
        start("n" + number, "exec \"$EXAMPLE/run\" " + number);
    }

    void startEtcd(int size) {
        String members = IntStream.rangeClosed(1, size)
                .mapToObj(i -> "n" + i + "=http://127.0.0.1:2480" + i)
                .collect(Collectors.joining(","));
        for (int i = 1; i <= size; i++) {
            start(
                    "etcd" + i,
                    String.format(
                            Locale.ROOT,
                            "exec etcd --name n%1$d --initial-cluster %2$s --{listen,initial-advertise}-peer-urls=http://127.0.0.1:2480%1$d"
                                    + " --{listen,advertise}-client-urls=http://127.0.0.1:%3$d",
                            i,
                            members,
                            ETCD_PORTS + i));
        }
        IntStream.rangeClosed(1, size)
                .forEach(i -> new Connection(ETCD_PORTS + i).awaitService().close());
    }

    static int leader(int ports) {
        return IntStream.rangeClosed(1, 3)
                .filter(number -> {
                    try (Connection connection = new Connection(ports + number)) {
                        return connection.isOfLeader();
                    }
                })
                .findFirst()
                .orElseThrow();
    }

    void stop(String name) {
        running.get(name).destroy();
        running.get(name).onExit().orTimeout(1, TimeUnit.MINUTES).join();
    }

    void kill(String name) {
        Process process = running.get(name);
        List<ProcessHandle> children = process.descendants().toList();
        children.forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        running.keySet().stream().filter(name -> running.get(name).isAlive()).forEach(this::kill);
    }
}
