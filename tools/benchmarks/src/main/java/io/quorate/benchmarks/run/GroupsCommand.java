package io.quorate.benchmarks.run;

import com.google.common.util.concurrent.Uninterruptibles;
import io.quorate.benchmarks.cluster.Holdings;
import io.quorate.benchmarks.cluster.ManyGroups;
import io.quorate.benchmarks.process.GroupProcesses;
import io.quorate.cli.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures the costs of replicas that share a process. */
@Command(
        name = "groups",
        description = "Starts independent groups of three replicas in this process. Prints the threads, file"
                + " descriptors, heap and idle processor time of a replica, and the syncs for the same load on one"
                + " group and on all.")
final class GroupsCommand implements Callable<Integer> {
    /** The replicas and their log caches must fit into the heap that the launcher gives. */
    private static final int MAX_GROUPS = 64;

    private static final int MAX_COMMANDS = 200_000;

    private static final String PROCESS_HEAP = "512m";

    @Spec
    private CommandSpec spec;

    @Mixin
    private SmallCluster cluster;

    @Option(names = "--groups", description = "Number of groups; ${DEFAULT-VALUE} by default.", defaultValue = "16")
    private int groups;

    @Option(
            names = "--commands",
            description = "Least number of commands in each load; ${DEFAULT-VALUE} by default.",
            defaultValue = "100000")
    private int commands;

    @Option(
            names = "--seconds",
            description =
                    "Seconds to measure the idle replicas, after a warm-up of the same length; ${DEFAULT-VALUE} by"
                            + " default.",
            defaultValue = "15")
    private double seconds;

    @Option(
            names = "--processes",
            description =
                    "Starts three processes instead, each with a replica of every group behind one port. Prints the"
                            + " costs of each idle process, and sends no load.")
    private boolean processes;

    @Override
    public Integer call() throws Exception {
        UsageException.check(
                groups >= 2 && groups <= MAX_GROUPS, "--groups must be from 2 to " + MAX_GROUPS + ", not " + groups);
        UsageException.check(
                commands >= 1 && commands <= MAX_COMMANDS,
                "--commands must be from 1 to " + MAX_COMMANDS + ", not " + commands);
        Mistakes.checkSeconds(seconds);
        return processes
                ? cluster.measure(GroupProcesses::new, this::measureProcesses)
                : cluster.measure(ManyGroups::new, this::measure);
    }

    private void measureProcesses(GroupProcesses three) throws IOException {
        long begin = System.nanoTime();
        three.start(Jvm.java(PROCESS_HEAP), groups);
        three.awaitService();
        three.commit();
        out().printf(
                        Locale.ROOT,
                        "%d groups on each of 3 processes served %.1f s after the launch%n%9s%9s%9s%11s%n",
                        groups,
                        (System.nanoTime() - begin) / 1e9,
                        "n1",
                        "n2",
                        "n3",
                        "per group");
        pause();
        three.idle(Duration.ofMillis((long) (seconds * 1000))).forEach(this::printRow);
        three.holdings().forEach(this::printRow);
        three.commit().forEach((name, values) -> printRow(name + " afterwards", values));
    }

    /** The last column divides the mean process by the groups, so it includes a share of the JVM itself. */
    private void printRow(String name, List<Double> values) {
        values.forEach(value -> out().printf(Locale.ROOT, "%9.1f", value));
        double sum = values.stream().mapToDouble(Double::doubleValue).sum();
        out().printf(Locale.ROOT, "%11.2f %s%n", sum / values.size() / groups, name);
    }

    private void measure(ManyGroups many) throws IOException {
        out().printf(
                        Locale.ROOT,
                        "%d groups of %d replicas in one process. Each idle replica takes:%n",
                        groups,
                        ManyGroups.REPLICAS);
        measureHoldings(many);
        pause();
        out().printf(Locale.ROOT, "%9.2f %% of a core%n", 100 * busyCores() / (groups * ManyGroups.REPLICAS));
        out().printf(
                        Locale.ROOT,
                        "syncs of all replicas for 1,000 commands, with %d outstanding:%n",
                        ManyGroups.WINDOW);
        many.syncsPerThousand(1, commands); // Warms up the JIT compiler.
        double one = many.syncsPerThousand(1, commands);
        out().printf(Locale.ROOT, "%9.1f in one group%n", one);
        double all = many.syncsPerThousand(groups, commands);
        out().printf(Locale.ROOT, "%9.1f spread over %d groups (%.1f times as many)%n", all, groups, all / one);
    }

    /** Leaves out the first group, because it also pays for the classes and threads that all replicas share. */
    private void measureHoldings(ManyGroups many) throws IOException {
        many.growTo(1);
        Holdings first = Holdings.now();
        many.growTo(groups);
        Holdings all = Holdings.now();
        double added = (groups - 1.0) * ManyGroups.REPLICAS;
        out().printf(Locale.ROOT, "%9.1f threads%n", (all.threads() - first.threads()) / added);
        all.descriptors()
                .ifPresent(open -> out().printf(
                                Locale.ROOT,
                                "%9.1f file descriptors%n",
                                (open - first.descriptors().orElseThrow()) / added));
        out().printf(
                        Locale.ROOT,
                        "%9.1f MiB of heap after a collection%n",
                        (all.heapBytes() - first.heapBytes()) / added / (1 << 20));
    }

    /** Returns the cores that the Java threads use during a pause. The JIT compiler and the collector are not among them. */
    private double busyCores() {
        Map<Long, Long> before = threadNanos();
        long begin = System.nanoTime();
        pause();
        long used = threadNanos().entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
        return (double) used / (System.nanoTime() - begin);
    }

    private static Map<Long, Long> threadNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<Long, Long> nanos = new HashMap<>();
        for (long id : threads.getAllThreadIds()) {
            nanos.put(id, threads.getThreadCpuTime(id));
        }
        return nanos;
    }

    private void pause() {
        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis((long) (seconds * 1000)));
    }

    /** Returns a writer that shows each line at once. */
    private PrintWriter out() {
        return new PrintWriter(spec.commandLine().getOut(), true);
    }
}
