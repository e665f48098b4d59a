package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.ManyConsumers;
import io.quorate.benchmarks.cluster.ManySubscribers;
import io.quorate.cli.UsageException;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the cost of slow subscribers, or of events and their consumers. */
@Command(
        name = "subscribers",
        description = "Lets 1,000 subscribers read an old part of the log, and block. Prints their memory, and the time"
                + " of a write meanwhile.")
final class SubscribersCommand implements Callable<Integer> {
    private static final int SUBSCRIBERS = 1_000;
    private static final int CONSUMERS = 100;
    private static final int EVENTS_PER_SECOND = 10_000;

    @Mixin
    private SmallCluster cluster;

    @Option(
            names = "--events",
            description = "Measures instead how much events and their consumers slow a writer. Ignore the first rounds,"
                    + " which warm up the JIT compiler.")
    private boolean events;

    @Option(names = "--retention", description = "MiB of retained events; 64 by default.", defaultValue = "64")
    private int retention;

    @Option(names = "--rounds", description = "Rounds with --events; 6 by default.", defaultValue = "6")
    private int rounds;

    @Option(
            names = "--seconds",
            description = "Seconds for each figure with --events; 3 by default.",
            defaultValue = "3")
    private double seconds;

    @Override
    public Integer call() throws Exception {
        if (events) {
            Mistakes.checkSeconds(seconds);
            UsageException.check(retention > 0 && rounds > 0, "--retention and --rounds must be at least 1");
            return cluster.measure(
                    (protocol, directory) -> new ManyConsumers(protocol, directory, (long) retention << 20),
                    this::compare);
        }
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

    private void compare(ManyConsumers clusters) {
        System.out.printf(
                Locale.ROOT,
                "commands per second, and the consumers' longest lag; the first rounds warm up the JIT compiler%n"
                        + "%11s | %-29s | %,d events per second%n%11s | %-29s | %11s | %d consumers%n",
                "",
                "an event per command",
                EVENTS_PER_SECOND,
                "no events",
                "1 consumer",
                "no consumer",
                CONSUMERS);
        for (int round = 0; round < rounds; round++) {
            double plain = clusters.withoutEvents(seconds);
            String one = beside(plain, clusters.withEvents(1, Double.POSITIVE_INFINITY, seconds));
            double unread = clusters.withEvents(0, EVENTS_PER_SECOND, seconds).commands();
            String many = beside(unread, clusters.withEvents(CONSUMERS, EVENTS_PER_SECOND, seconds));
            System.out.printf(Locale.ROOT, "%,11.0f | %s | %,11.0f | %s%n", plain, one, unread, many);
        }
    }

    private static String beside(double base, ManyConsumers.Result result) {
        return String.format(
                Locale.ROOT,
                "%,11.0f (%.2f), %,6d ms",
                result.commands(),
                result.commands() / base,
                result.lagMillis());
    }
}
