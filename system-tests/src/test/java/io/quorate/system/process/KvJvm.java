package io.quorate.system.process;

import static org.awaitility.Awaitility.await;

import io.quorate.examples.cli.AllCommands;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/**
 * Starts small JVMs with an archive of loaded classes (class-data sharing). With it, a node needs half as much processor
 * time to start. Such an archive supports only classes in jars.
 */
public final class KvJvm {
    /** The longest wait for the end of a process. */
    static final Duration END = Duration.ofMinutes(2);

    private static final Path DIRECTORY = Path.of("target", "kv-jvm").toAbsolutePath();

    /** {@link FaultsTest} turns the archive off: with faster starts, its round of faults would be shorter. */
    private static List<String> options =
            Boolean.parseBoolean(System.getProperty("kv.archive", "true")) ? List.of() : withoutArchive();

    private KvJvm() {}

    /** Describes a JVM with the archive. The caller adds options and the program. */
    public static Child.Command command() {
        return Child.java().add("-Xmx256m").add(options());
    }

    /** Runs {@code ./quorate kv --config FILE} or a {@link LockingNode} without the launcher. The options include the class path. */
    static Child node(Path config, KvHost host, List<String> options) {
        Class<?> program = host.environment().containsKey(LockingNode.FILE) ? LockingNode.class : AllCommands.class;
        try {
            return Child.java()
                    .add("-Xmx256m")
                    .add(options)
                    .add(program.getName(), "kv", "--config", config.toString())
                    .through(host.launcher())
                    .with(host.environment())
                    .within(END)
                    .start(Files.createTempFile(
                            config.getParent(), config.getFileName().toString(), ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the class path and other options for the JVM. The first call creates the archive. */
    static synchronized List<String> options() {
        if (options.isEmpty()) {
            try {
                FaultsTest.delete(DIRECTORY);
                Files.createDirectories(DIRECTORY);
                String jars = jars();
                String archive = DIRECTORY.resolve("classes.jsa").toString();
                options = List.of("-XX:ArchiveClassesAtExit=" + archive, "-cp", jars);
                runOneNode();
                options = List.of("-XX:SharedArchiveFile=" + archive, "-cp", jars);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return options;
    }

    private static List<String> withoutArchive() {
        return List.of("-cp", System.getProperty("java.class.path"));
    }

    /** Returns the class path of this process, with a jar instead of each directory. */
    private static String jars() {
        List<String> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (Files.isDirectory(Path.of(entry))) {
                String jar = DIRECTORY.resolve(jars.size() + ".jar").toString();
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "--create", "--no-compress", "--file", jar, "-C", entry, ".");
                jars.add(jar);
            } else if (Files.exists(Path.of(entry))) {
                jars.add(entry);
            }
        }
        return String.join(File.pathSeparator, jars);
    }

    /** Its JVM writes the archive when it ends. */
    private static void runOneNode() {
        KvHost host = new KvHost(DIRECTORY, "127.0.0.1", FreePorts.next(), FreePorts.next(), List.of(), Map.of());
        try (KvCluster cluster = new KvCluster(DIRECTORY, "omnipaxos", "", Map.of("n1", host))) {
            cluster.startAll();
            cluster.awaitServing(Duration.ofMinutes(1));
            cluster.process("n1").terminate();
            await().atMost(END).until(() -> !cluster.isUp("n1"));
        }
    }
}
