package io.quorate.testkit.internal.search;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.sim.RandomScenario;
import io.quorate.testkit.sim.SeedThreads;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Runs many simulations with one thread for each processor. Each simulation is deterministic. */
public final class Seeds {
    private Seeds() {}

    /**
     * Runs consecutive seeds of {@link SimSetup#swarm}, and stops after the first failure.
     *
     * @param factory the factory of the cores; used by several threads
     * @param from the first seed
     * @param count the number of seeds
     * @return the totals
     * @throws SimFailure of the lowest seed that failed, with its last events
     */
    public static SimReport run(ProtocolFactory factory, long from, int count) {
        return run(factory, from, count, report -> {});
    }

    /**
     * Runs consecutive seeds, and reports the progress.
     *
     * @param factory the factory of the cores; used by several threads
     * @param from the first seed
     * @param count the number of seeds
     * @param progress receives the report of each seed, one at a time, on any thread
     * @return the totals
     * @throws SimFailure of the lowest seed that failed, with its last events
     */
    public static SimReport run(ProtocolFactory factory, long from, int count, Consumer<SimReport> progress) {
        return run(seed -> SimSetup.swarm(factory, seed), from, count, progress);
    }

    /**
     * Runs consecutive seeds with any setup.
     *
     * @param setups returns the setup of a seed; used by several threads
     * @param from the first seed
     * @param count the number of seeds
     * @param progress receives the report of each seed, one at a time, on any thread
     * @return the totals
     * @throws SimFailure of the lowest seed that failed, with its last events
     */
    public static SimReport run(LongFunction<SimSetup> setups, long from, int count, Consumer<SimReport> progress) {
        Function<SimSetup, SimReport> run = setup -> {
            SimReport report = new Simulation(setup).run();
            synchronized (progress) {
                progress.accept(report);
            }
            return report;
        };
        return results(setups, from, count, run).stream().reduce(SimReport.NONE, SimReport::plus);
    }

    /** Runs seeds until one fails. Repeats the lowest seed that failed, and records its events. */
    public static <R> List<R> results(LongFunction<SimSetup> setups, long from, int count, Function<SimSetup, R> run) {
        Map<Long, SimFailure> failures = new ConcurrentSkipListMap<>();
        Map<Long, R> results = new ConcurrentSkipListMap<>();
        SeedThreads.SHARED.run(from, count, seed -> {
            try {
                results.put(seed, run.apply(setups.apply(seed)));
                return true;
            } catch (SimFailure e) {
                failures.put(seed, e);
                return false;
            }
        });
        for (long seed : failures.keySet()) {
            R repeated = run.apply(setups.apply(seed).recorded());
            throw new SimFailure(
                    "seed " + seed + " failed only once, so it is not deterministic; repeated: " + repeated,
                    failures.get(seed));
        }
        return List.copyOf(results.values());
    }

    /**
     * Returns the first failure. Tests use it to show that a wrong protocol is found.
     *
     * @param factory the factory of the cores; used by several threads
     * @param from the first seed
     * @param count the maximum number of seeds
     * @return the failure of a seed; empty if none fails
     */
    public static Optional<SimFailure> firstFailure(ProtocolFactory factory, long from, int count) {
        return RandomScenario.failure(() -> run(factory, from, count));
    }
}
