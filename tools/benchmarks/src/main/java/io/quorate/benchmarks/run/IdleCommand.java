package io.quorate.benchmarks.run;

import com.google.common.util.concurrent.Uninterruptibles;
import io.quorate.benchmarks.process.RemoteNode;
import io.quorate.benchmarks.trial.Cluster;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.Meters;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.cli.UsageException;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures replicas that have nothing to do. */
@Command(
        name = "idle",
        description = "Starts three replicas in processes of their own, sends no commands, and measures the processor"
                + " time and the wake-ups of each whole process.")
final class IdleCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private SmallCluster cluster;

    @Option(
            names = "--warmup",
            description = "Seconds before the measurement, for the compiler; ${DEFAULT-VALUE} by default.",
            defaultValue = "300")
    private double warmup;

    @Option(names = "--seconds", description = "Seconds to measure; ${DEFAULT-VALUE} by default.", defaultValue = "60")
    private double seconds;

    private record Processes(List<Node> nodes) implements Closeable {
        static Processes start(String protocol, Path directory) throws IOException {
            List<Node> nodes = new ArrayList<>();
            for (NodeSpec spec : NodeSpec.all(3, directory, true)) {
                nodes.add(new RemoteNode(Jvm.node("128m", protocol, spec)));
            }
            return new Processes(nodes);
        }

        List<Map<Counter, Long>> counts() {
            return nodes.stream().map(Node::counts).toList();
        }

        @Override
        public void close() {
            nodes.forEach(Node::close);
        }
    }

    @Override
    public Integer call() throws Exception {
        UsageException.check(seconds >= 1, "--seconds must be 1 or more, not " + seconds);
        UsageException.check(warmup >= 0, "--warmup must be 0 or more, not " + warmup);
        return cluster.measure(Processes::start, this::measure);
    }

    private void measure(Processes processes) {
        Cluster.awaitLeader(() -> processes.nodes.stream().filter(Node::leads).findFirst());
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "waiting for %.0f s, and then measuring for %.0f s%n", warmup, seconds);
        out.flush();
        processes.counts(); // The first reading loads classes.
        pause(warmup);
        List<Map<Counter, Long>> before = processes.counts();
        pause(seconds);
        List<Map<Counter, Long>> after = processes.counts();
        for (int i = 0; i < after.size(); i++) {
            Map<Counter, Long> used = Meters.between(before.get(i), after.get(i));
            String wakeUps = used.containsKey(Counter.WAKE_UPS)
                    ? String.format(Locale.ROOT, ", %.0f wake-ups per second", used.get(Counter.WAKE_UPS) / seconds)
                    : "";
            out.printf(
                    Locale.ROOT,
                    "n%d, %s: %.2f %% of a core%s%n",
                    i + 1,
                    processes.nodes.get(i).leads() ? "leader" : "follower",
                    used.get(Counter.CPU_NANOS) / 1e7 / seconds,
                    wakeUps);
        }
        out.flush();
    }

    private static void pause(double seconds) {
        Uninterruptibles.sleepUninterruptibly(Duration.ofMillis((long) (seconds * 1000)));
    }
}
