package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.ManyLocks;
import io.quorate.benchmarks.trial.WarmUp;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the locks of the module coordination. */
@Command(
        name = "locks",
        description = "Takes and releases locks on three replicas: one lock, many locks at once, and one lock for which"
                + " all nodes compete. Also measures remote clients, and the time until a watch sees a write.")
final class LocksCommand implements Callable<Integer> {
    @Mixin
    private SmallCluster cluster;

    @Option(names = "--threads", description = "Threads that use a lock each; 256 by default.", defaultValue = "256")
    private int threads;

    @Option(names = "--seconds", description = "Seconds for each result; 5 by default.", defaultValue = "5")
    private double seconds;

    @Override
    public Integer call() throws Exception {
        Mistakes.checkMeasurable(List.of(threads));
        Mistakes.checkSeconds(seconds);
        return cluster.measure(ManyLocks::new, locks -> {
            ManyLocks.Result result = locks.measure(threads, (long) (seconds * 1000));
            System.out.printf(
                    Locale.ROOT,
                    "times per second that a lock is taken and released:%n"
                            + "%,10.0f by one thread%n%,10.0f by %d threads with a lock each%n"
                            + "%,10.0f by three nodes that compete for one lock (%.2f of the rate of single commands)%n"
                            + "%,10.0f by %d threads that compete for one lock (%.2f)%n"
                            + "single commands per second on the leader:%n%,10.0f%n",
                    result.alone(),
                    result.together(),
                    threads,
                    result.contended(),
                    result.contended() / result.commands(),
                    result.queued(),
                    threads,
                    result.queued() / result.commands(),
                    result.commands());
            System.out.printf(
                    Locale.ROOT,
                    "hand-overs per second among three remote clients that compete for one lock:%n%,10.0f%n"
                            + "median milliseconds until a watch sees a write, and until the write has its result:%n"
                            + "%,10.2f and %.2f on the leader%n%,10.2f and %.2f at its remote client%n",
                    result.remotelyContended(),
                    result.watch().watchMillis(),
                    result.watch().writeMillis(),
                    result.remoteWatch().watchMillis(),
                    result.remoteWatch().writeMillis());
            System.out.println("during these measurements: " + WarmUp.label(result.jitPercent()));
        });
    }
}
