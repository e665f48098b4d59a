package io.quorate.benchmarks.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.benchmarks.cluster.HashMachine;
import io.quorate.benchmarks.cluster.Holdings;
import io.quorate.benchmarks.trial.Meters;
import io.quorate.benchmarks.trial.WarmUp;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs one replica of every group behind one port, for {@link GroupProcesses}. Each line of standard input is a request.
 * Its answer is a line with figures, such as {@code threads=5;leaders=2}. The process ends with its input.
 */
public final class GroupsProcess {
    static final String AWAIT_SERVICE = "await-service";
    static final String COMMIT = "commit";
    static final String IDLE = "idle ";
    static final String HOLDINGS = "holdings";

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final double MIB = 1 << 20;

    private final List<Replica<HashMachine>> replicas = new ArrayList<>();
    private final Path directory;

    private GroupsProcess(Path directory) {
        this.directory = directory;
    }

    /**
     * Starts the replicas, and answers requests.
     *
     * @param args the protocol, the directory, the name of the node, the number of groups, and the address of each node
     */
    public static void main(String[] args) {
        try {
            GroupsProcess process = new GroupsProcess(Path.of(args[1]));
            List<String> addresses = List.of(args).subList(4, args.length);
            // Concurrent starts would take the processor from the groups that run, and cause elections.
            for (int group = 1; group <= Integer.parseInt(args[3]); group++) {
                process.replicas.add(process.start(args[0], args[2], group, addresses));
            }
            process.serve();
            System.exit(0);
        } catch (IOException | RuntimeException e) {
            System.err.println(args[2] + " has failed: " + e);
            System.exit(1);
        }
    }

    private Replica<HashMachine> start(String protocol, String node, int group, List<String> addresses) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "cluster",
                "bench/" + group,
                "node",
                node,
                "protocol",
                protocol,
                "storage-file.directory",
                directory.resolve("group" + group).toString()));
        for (int i = 0; i < addresses.size(); i++) {
            settings.put("members.n" + (i + 1), addresses.get(i) + "/" + group);
        }
        Config further = ConfigFactory.parseString(System.getProperty(GroupProcesses.SETTINGS, ""));
        Config config = ConfigFactory.parseMap(settings).withFallback(further).atKey("quorate");
        return Quorate.start(config, new HashMachine().machine());
    }

    private void serve() throws IOException {
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String request = requests.readLine(); request != null; request = requests.readLine()) {
            System.out.println(
                    switch (request) {
                        case AWAIT_SERVICE -> awaitService();
                        case COMMIT -> commit();
                        case HOLDINGS -> holdings();
                        default -> idle(Duration.parse(request.substring(IDLE.length())));
                    });
        }
    }

    private String awaitService() {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (Replica<HashMachine> replica : replicas) {
            while (!replica.status().canServe()) {
                if (System.nanoTime() - end > 0) {
                    throw new IllegalStateException("a group does not serve: " + replica.status());
                }
                Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(20));
            }
        }
        return "groups that serve=" + replicas.size();
    }

    /** Waits until every replica serves, and commits a command through each. */
    private String commit() {
        awaitService();
        replicas.stream()
                .map(replica -> replica.propose(HashMachine.Hashed.of(new byte[128])))
                .toList()
                .forEach(outcome -> outcome.join().orThrow());
        return "groups that have committed a command=" + replicas.size();
    }

    private static String idle(Duration duration) {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = system.getProcessCpuTime();
        long compiled = Meters.compileMillis();
        long begin = System.nanoTime();
        Uninterruptibles.sleepUninterruptibly(duration);
        long nanos = System.nanoTime() - begin;
        return "% of a core when idle=" + 100.0 * (system.getProcessCpuTime() - before) / nanos
                + ";% of the time in the JIT compiler=" + WarmUp.percent(Meters.compileMillis() - compiled, nanos);
    }

    private String holdings() throws IOException {
        Holdings now = Holdings.now();
        List<String> figures = new ArrayList<>();
        figures.add("leaders="
                + replicas.stream()
                        .filter(replica -> replica.status().role() == Role.LEADER)
                        .count());
        figures.add("threads=" + now.threads());
        now.descriptors().ifPresent(open -> figures.add("file descriptors=" + open));
        figures.add("MiB of heap after a collection=" + now.heapBytes() / MIB);
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .forEach(pool -> figures.add("MiB of direct memory=" + pool.getMemoryUsed() / MIB));
        Meters.residentBytes().ifPresent(bytes -> figures.add("MiB of resident memory=" + bytes / MIB));
        try (Stream<Path> files = Files.walk(directory)) {
            figures.add("MiB of files="
                    + files.filter(Files::isRegularFile)
                                    .mapToLong(file -> file.toFile().length())
                                    .sum()
                            / MIB);
        }
        return String.join(";", figures);
    }
}
