package io.quorate.benchmarks.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.benchmarks.trial.NodeSpec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Three processes that each run {@link GroupsProcess}. Answers map the name of a figure to its value in each process. */
public final class GroupProcesses implements Closeable {
    /** The system property with further settings for each replica, in HOCON and without the prefix {@code quorate}. */
    public static final String SETTINGS = "groups.settings";

    private final List<Process> processes = new ArrayList<>();
    private final String protocol;
    private final Path directory;

    /** Begins without a process, in an empty directory. */
    public GroupProcesses(String protocol, Path directory) {
        this.protocol = protocol;
        this.directory = directory;
    }

    /** Starts the processes. {@code java} is their command line up to the name of the main class. */
    public void start(List<String> java, int groups) throws IOException {
        List<NodeSpec> nodes = NodeSpec.all(3, directory, true);
        for (NodeSpec node : nodes) {
            List<String> command = new ArrayList<>(java);
            command.add("-D" + SETTINGS + "=" + System.getProperty(SETTINGS, ""));
            command.addAll(List.of(
                    GroupsProcess.class.getName(),
                    protocol,
                    node.directory().toString(),
                    "n" + node.number(),
                    String.valueOf(groups)));
            nodes.forEach(member -> command.add(member.bindAddress()));
            processes.add(new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start());
        }
    }

    /** Waits until all replicas serve. Until then, a process that still starts can take the processor from the leaders of the others. */
    public void awaitService() throws IOException {
        ask(GroupsProcess.AWAIT_SERVICE);
    }

    /** Waits until each process has committed a command in every group. */
    public Map<String, List<Double>> commit() throws IOException {
        return ask(GroupsProcess.COMMIT);
    }

    /** Waits, and returns the processor time of the whole processes, with the JIT compiler and the collector. */
    public Map<String, List<Double>> idle(Duration duration) throws IOException {
        return ask(GroupsProcess.IDLE + duration);
    }

    /** Returns the threads, descriptors, memory and files. Leaves out what the system does not report. */
    public Map<String, List<Double>> holdings() throws IOException {
        return ask(GroupsProcess.HOLDINGS);
    }

    private Map<String, List<Double>> ask(String request) throws IOException {
        for (Process process : processes) {
            process.getOutputStream().write((request + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        }
        Map<String, List<Double>> figures = new LinkedHashMap<>();
        for (Process process : processes) {
            String answer = process.inputReader(UTF_8).readLine();
            if (answer == null) {
                throw new IOException("the process of a node has ended, with the reason above; measure fewer groups, or"
                        + " on a machine that is less busy");
            }
            for (String figure : answer.split(";", -1)) {
                String[] parts = figure.split("=", 2);
                figures.computeIfAbsent(parts[0], name -> new ArrayList<>()).add(Double.valueOf(parts[1]));
            }
        }
        return figures;
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
