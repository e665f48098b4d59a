package io.quorate.testkit;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.verdict.Fewest;
import io.quorate.testkit.internal.verdict.Replay;
import io.quorate.testkit.sim.Seeds;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.Simulation;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Searches for violations in clusters of any protocol on the class path, and prints the results. After a violation, it
 * searches for the few faults that are enough for it, and prints the command that repeats them.
 *
 * <pre>
 * java -cp ... io.quorate.testkit.Simulator --protocol NAME --seeds 1000
 * java -cp ... io.quorate.testkit.Simulator --protocol NAME --seed 4711 --faults 3,17
 * </pre>
 */
public final class Simulator {
    private static final int STEPS = 10;

    private final ProtocolFactory factory;
    private final PrintStream out;
    private SimReport soFar = SimReport.NONE;

    /**
     * Prepares a run.
     *
     * @param factory creates the protocol cores
     * @param out the stream for the output
     */
    public Simulator(ProtocolFactory factory, PrintStream out) {
        this.factory = factory;
        this.out = out;
    }

    /**
     * Runs simulations. Ends with exit code 1 after a violation, and with 2 after a mistake in the options.
     *
     * @param args {@code --protocol NAME}, and {@code --seeds N --from N} or {@code --seed N --faults N,N}. The
     *     name is that of a plugin, or the full name of a public {@link ProtocolFactory} with a constructor without parameters
     */
    public static void main(String[] args) {
        Map<String, String> options = new TreeMap<>();
        for (int i = 0; i + 1 < args.length; i += 2) {
            options.put(args[i], args[i + 1]);
        }
        Set<String> known = Set.of("--protocol", "--seeds", "--from", "--seed", "--faults");
        if (args.length % 2 != 0 || !options.containsKey("--protocol") || !known.containsAll(options.keySet())) {
            System.err.println(
                    "options: --protocol NAME [--seeds N] [--from N], or --protocol NAME --seed N [--faults N,N]");
            System.exit(2);
        }
        Simulator simulator = new Simulator(factory(options.get("--protocol")), System.out);
        boolean well = options.containsKey("--seed")
                ? simulator.one(Long.parseLong(options.get("--seed")), numbers(options.getOrDefault("--faults", "")))
                : simulator.many(
                        Long.parseLong(options.getOrDefault("--from", "1")),
                        Integer.parseInt(options.getOrDefault("--seeds", "100")));
        System.exit(well ? 0 : 1);
    }

    /** The name of a plugin has no dots, and that of a class in a package has some. */
    private static ProtocolFactory factory(String name) {
        if (!name.contains(".")) {
            return Quorate.with().protocol(name);
        }
        try {
            return Class.forName(name)
                    .asSubclass(ProtocolFactory.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IllegalArgumentException(
                    "--protocol " + name
                            + " must be a public ProtocolFactory on the class path, with a public constructor without parameters",
                    e);
        }
    }

    private static Set<Integer> numbers(String text) {
        return text.isEmpty()
                ? Set.of()
                : Arrays.stream(text.split(",", -1)).map(Integer::valueOf).collect(Collectors.toSet());
    }

    /**
     * Runs consecutive seeds on all processors.
     *
     * @param from the first seed
     * @param count the number of seeds
     * @return true if no seed found a violation
     */
    public boolean many(long from, int count) {
        long began = System.nanoTime();
        int step = Math.max(1, count / STEPS);
        return told(() -> {
            SimReport total = Seeds.run(factory, from, count, report -> progress(report, step, count));
            out.printf(Locale.ROOT, "all well in %.1f s%n%n", (System.nanoTime() - began) / 1e9);
            out.print(text(total));
        });
    }

    private void progress(SimReport report, int step, int count) {
        soFar = soFar.plus(report);
        if (soFar.seeds() % step == 0) {
            out.printf(Locale.ROOT, "  %,d of %,d seeds, %,d faults%n", soFar.seeds(), count, faults(soFar));
            out.flush();
        }
    }

    /**
     * Runs one seed and prints its faults and events.
     *
     * @param seed the seed
     * @param faults the numbers of the faults that happen; empty for all
     * @return true if the seed found no violation
     */
    public boolean one(long seed, Set<Integer> faults) {
        Simulation simulation = new Simulation(SimSetup.swarm(factory, seed).recorded(), faults);
        return told(() -> {
            SimReport report;
            try {
                report = simulation.run();
            } finally {
                out.println("faults:");
                simulation.faults().forEach((number, fault) -> out.println("  " + number + ": " + fault));
                out.println("last events:");
                simulation.trace().forEach(line -> out.println("  " + line));
            }
            out.printf(Locale.ROOT, "all well%n%n");
            out.print(text(report));
        });
    }

    private boolean told(Runnable run) {
        try {
            run.run();
            return true;
        } catch (SimFailure e) {
            out.println(e.getMessage());
            e.seed().ifPresent(this::tellFewest);
            return false;
        }
    }

    /** Repeats a failed seed with fewer and fewer faults. */
    private void tellFewest(long seed) {
        out.printf(Locale.ROOT, "%nsearches for the faults that are enough for a violation%n");
        out.flush();
        List<Integer> needed =
                Fewest.of(new Simulation(SimSetup.swarm(factory, seed)).faults().keySet(), fewer -> fails(seed, fewer));
        Simulation last = new Simulation(SimSetup.swarm(factory, seed), new TreeSet<>(needed));
        last.faults().forEach((number, fault) -> out.println("  " + number + ": " + fault));
        String list = needed.stream().map(String::valueOf).collect(Collectors.joining(","));
        out.println("see it with " + Replay.of(factory, seed, list));
    }

    private boolean fails(long seed, List<Integer> faults) {
        try {
            new Simulation(SimSetup.swarm(factory, seed), new TreeSet<>(faults)).run();
            return false;
        } catch (SimFailure e) {
            return true;
        }
    }

    private static int faults(SimReport report) {
        return report.faults().values().stream().mapToInt(Integer::intValue).sum();
    }

    private static String text(SimReport report) {
        return String.format(
                Locale.ROOT,
                """
                seeds                 %,d
                simulated time        %.2f hours
                events                %,d
                entries decided       %,d
                rounds with a leader  %,d
                proposals and reads   %,d and %,d, %,d of them answered
                faults                %,d: %s
                slowest recovery      %d ms
                trace                 %x
                """,
                report.seeds(),
                report.virtualMillis() / 3.6e6,
                report.events(),
                report.decided(),
                report.leaderships(),
                report.proposals(),
                report.reads(),
                report.answered(),
                faults(report),
                report.faults(),
                report.recoveryMillis(),
                report.traceHash());
    }
}
