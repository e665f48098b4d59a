package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigUtil;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.system.Certificates;
import io.quorate.system.compatibility.data.strain.LoadProgram;
import io.quorate.system.compatibility.data.strain.NodeProgram;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a {@link HardDay} with three nodes and one process for the load. */
final class DayRun implements AutoCloseable {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Names no election timeout, because even the default value would switch the early elections off. */
    private static final String SETTINGS = """
            quorate {
              cluster = "%s", protocol = %s, node = %s
              members { %s }
              storage-file.directory = %s
              clients.allow { anonymous = [tally, coordination], worker = [tally, coordination] }
            }
            """;

    private static final String LOGGING = """
            <configuration>
              <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0}: %msg%n</pattern></encoder>
              </appender>
              <root level="INFO"><appender-ref ref="console"/></root>
            </configuration>
            """;

    /**
     * The builds of one run.
     *
     * @param settings the lines that are added to each node's file
     */
    record Variant(String name, Build nodes, String settings, Build clients) {}

    private final Variant variant;
    private final HardDay day;
    private final String protocol;
    private final Path directory;
    private final Path logging;
    private final Certificates certificates;
    private final Map<String, String> ports = new TreeMap<>();
    private final List<Child> nodes = new ArrayList<>();

    DayRun(Variant variant, HardDay day, String protocol, Path parent) throws IOException {
        this.variant = variant;
        this.day = day;
        this.protocol = protocol;
        directory = Files.createDirectory(parent.resolve(variant.name()));
        logging = Files.writeString(directory.resolve("logback.xml"), LOGGING);
        certificates = new Certificates(directory, "day");
        NODES.forEach(node -> ports.put(node, FreePorts.address()));
    }

    DayResult run(int seconds) throws IOException {
        for (String node : NODES) {
            nodes.add(startNode(node));
        }
        try (Child load = startLoad(seconds)) {
            // Before a replica runs, the shortage would only lengthen the test.
            awaitUntil(load, TIMEOUT, () -> nodeLogs().contains(NodeProgram.STARTED));
            Path log = directory.resolve("shortage.log");
            CpuShortage shortage = day == HardDay.IMPORT ? CpuShortage.quota(nodes, log) : CpuShortage.busyCores(log);
            try (shortage) {
                return measure(load, seconds);
            }
        }
    }

    private DayResult measure(Child load, int seconds) throws IOException {
        awaitUntil(load, TIMEOUT, () -> DayResult.joinedReplicas(nodeLogs()) == NODES.size() * day.groups);
        load.tell(
                IntStream.rangeClosed(1, day.groups).mapToObj(this::seeds).collect(Collectors.joining(";", "", "\n")));
        awaitUntil(load, TIMEOUT.plusSeconds(seconds), () -> DayResult.hasEnded(load.output()));
        // The end of a node begins an early election, so the logs are read while all nodes run.
        return new DayResult(nodeLogs(), load.output());
    }

    private void awaitUntil(Child load, Duration limit, BooleanSupplier condition) {
        await("the run in " + directory)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(250))
                .atMost(limit)
                .until(() -> {
                    Stream.concat(nodes.stream(), Stream.of(load))
                            .forEach(child -> assertThat(child.isAlive())
                                    .withFailMessage(() -> "A process has ended:\n" + child.output())
                                    .isTrue());
                    return condition.getAsBoolean();
                });
    }

    private String nodeLogs() {
        return nodes.stream().map(Child::output).collect(Collectors.joining("\n"));
    }

    private String seeds(int group) {
        List<String> chosen = day == HardDay.IMPORT
                ? List.of(DayResult.follower(NODES, nodeLogs()).orElse("n1"))
                : NODES;
        return chosen.stream().map(node -> ports.get(node) + suffix(group)).collect(Collectors.joining(","));
    }

    private String suffix(int group) {
        return day.groups == 1 ? "" : "/" + group;
    }

    /** A node gets the optimizing JIT compiler, whose threads are a large part of a cold start. */
    private Child startNode(String node) throws IOException {
        String tls = day.usesTls()
                ? "quorate.transport-tcp.tls.directory = " + quoted(certificates.issue(Role.NODE, node))
                : "";
        Child.Command command = java(variant.nodes(), "-XX:TieredStopAtLevel=4", NodeProgram.class.getName())
                .add(Integer.toString(day.syncMillis()));
        for (int group = 1; group <= day.groups; group++) {
            Path file = directory.resolve(node + "-" + group + ".conf");
            command.add(Files.writeString(file, settings(node, group) + variant.settings() + tls)
                    .toString());
        }
        return command.start(directory.resolve(node + ".log"));
    }

    private String settings(String node, int group) {
        String members = NODES.stream()
                .map(member -> member + " = \"" + ports.get(member) + suffix(group) + "\"")
                .collect(Collectors.joining(", "));
        String data = quoted(directory.resolve(node + "-" + group));
        return String.format(Locale.ROOT, SETTINGS, "day" + suffix(group), protocol, node, members, data);
    }

    private Child startLoad(int seconds) throws IOException {
        Child.Command command = java(variant.clients(), LoadProgram.class.getName())
                .add(Integer.toString(seconds), Integer.toString(day.clientsPerGroup), Integer.toString(day.rate));
        if (day.usesTls()) {
            command.add(certificates.issue(Role.CLIENT, "worker").toString());
        }
        return command.start(directory.resolve("load.log"));
    }

    private Child.Command java(Build build, String... words) {
        List<Path> classPath = Stream.concat(Stream.of(build.program()), build.libraries().stream())
                .toList();
        return Child.command(Build.java(classPath, "-Xmx1g", "-Dlogback.configurationFile=" + logging))
                .add(words);
    }

    private static String quoted(Path path) {
        return ConfigUtil.quoteString(path.toString());
    }

    @Override
    public void close() {
        nodes.forEach(Child::close);
    }
}
