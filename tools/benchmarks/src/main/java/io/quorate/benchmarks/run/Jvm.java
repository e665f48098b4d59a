package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.NodeSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the command line of a child JVM. All candidates get the same options. */
final class Jvm {
    /** The packages that Netty, Aeron and other candidates access by reflection. */
    private static final List<String> OPENED = List.of(
            "java.base/java.nio",
            "java.base/sun.nio.ch",
            "java.base/java.lang",
            "java.base/jdk.internal.misc",
            "java.base/java.util");

    /**
     * Some candidates allocate large direct buffers at the start. The default limit is the heap size, which is too
     * small.
     */
    private static final String DIRECT = "-XX:MaxDirectMemorySize=512m";

    /** Ends a JVM whose heap is full. It says so on standard error, because standard output belongs to the parent. */
    private static final List<String> FULL_HEAP =
            List.of("-XX:+ExitOnOutOfMemoryError", "-XX:+DisplayVMOutputToStderr");

    private Jvm() {}

    /** Returns the command line up to the name of the main class. */
    static List<String> java(String heap) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xms" + heap, "-Xmx" + heap, "-XX:+UseSerialGC", "-XX:-UsePerfData", DIRECT));
        command.addAll(FULL_HEAP);
        command.add("--enable-native-access=ALL-UNNAMED");
        OPENED.forEach(opened -> command.add("--add-opens=" + opened + "=ALL-UNNAMED"));
        command.add("-Duser.home=" + System.getProperty("user.home")); // The default secret is there.
        String log = System.getProperty("quorate.log");
        if (log != null) {
            command.add("-Dquorate.log=" + log);
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        return command;
    }

    /** Returns the command line of a trial or of one of its replicas. The caller adds more options. */
    static List<String> trial(String heap, String candidate, Path directory, boolean durable) {
        List<String> command = java(heap);
        command.add(BenchCommand.class.getName());
        command.addAll(List.of("bench", "trial", "--candidate=" + candidate, "--directory=" + directory));
        if (!durable) {
            command.add("--memory");
        }
        return command;
    }

    /** Prepares a trial's process. Its replicas' processes inherit the environment. */
    static ProcessBuilder process(String candidate, List<String> command) {
        ProcessBuilder process = new ProcessBuilder(command);
        if (Candidates.isPlaintext(candidate)) {
            process.environment().put(Candidate.SECRET, "none");
        }
        return process;
    }

    static String delay(Duration delay) {
        return "--delay=" + DelayOption.millis(delay) + "ms";
    }

    /** Returns the command line of one replica. */
    static List<String> node(String heap, String candidate, NodeSpec spec) {
        List<String> command = trial(heap, candidate, spec.directory(), spec.durable());
        command.add("--node=" + spec.number());
        command.add("--port=" + spec.port());
        command.add(delay(spec.delay()));
        command.add("--ports=" + spec.ports().stream().map(String::valueOf).collect(Collectors.joining(",")));
        return command;
    }
}
