package io.quorate.benchmarks.run;

import io.quorate.benchmarks.cluster.ManyTimers;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the timers of applications. */
@Command(
        name = "timers",
        description =
                "Sets many timers on three replicas. Prints their memory, and how fast they fire if all are due at"
                        + " once.")
final class TimersCommand implements Callable<Integer> {
    @Mixin
    private SmallCluster cluster;

    @Option(names = "--thousands", description = "Thousands of timers; 1000 by default.", defaultValue = "1000")
    private int thousands;

    @Override
    public Integer call() throws Exception {
        Mistakes.checkMeasurable(List.of(thousands));
        return cluster.measure(ManyTimers::new, timers -> {
            ManyTimers.Result result = timers.measure(thousands);
            System.out.printf(
                    Locale.ROOT,
                    "%,d timers: %.0f bytes each on every replica; %,.0f fire per second%n"
                            + "meanwhile, a client got %d answers, one after the other; the slowest took %d ms%n",
                    thousands * 1_000L,
                    result.bytes(),
                    result.perSecond(),
                    result.answers(),
                    result.longest());
        });
    }
}
