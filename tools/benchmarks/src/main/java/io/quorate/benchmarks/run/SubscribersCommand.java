package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.ManySubscribers;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the cost of slow subscribers. */
@Command(
        name = "subscribers",
        description = "Lets 1,000 subscribers read an old part of the log, and block. Prints their memory, and the time"
                + " of a write meanwhile.")
final class SubscribersCommand implements Callable<Integer> {
    private static final int SUBSCRIBERS = 1_000;

    @Mixin
    private SmallCluster cluster;

    @Override
    public Integer call() throws Exception {
        return cluster.measure(ManySubscribers::new, replicas -> {
            ManySubscribers.Result result = replicas.measure(SUBSCRIBERS);
            System.out.printf(
                    Locale.ROOT,
                    "%,d blocked subscribers: %d MiB of heap; a write while they began took %d ms%n",
                    SUBSCRIBERS,
                    result.heapBytes() >> 20,
                    result.write().toMillis());
        });
    }
}
