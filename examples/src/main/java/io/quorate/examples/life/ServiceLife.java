package io.quorate.examples.life;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import io.quorate.testkit.sim.LifeSearch;
import io.quorate.testkit.sim.LifeSearch.Reach;
import io.quorate.testkit.sim.SimFailure;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs {@code ./quorate sim --life}, and prints its results. */
public final class ServiceLife {
    private static final Duration BETWEEN_LINES = Duration.ofSeconds(5);
    private static final int MAX_NAMED_PAIRS = 10;

    private final LifeSearch search;

    /**
     * Prepares a search.
     *
     * @param protocol the first protocol of each cluster, which may change to a built-in one
     * @param preset the name of a preset
     */
    public ServiceLife(String protocol, String preset) {
        this(protocol, preset, Variant.DEFAULTS);
    }

    /** Prepares a search with settings, which also hold for the protocols to which a cluster changes. */
    public ServiceLife(String protocol, String preset, Variant settings) {
        List<ConfiguredProtocol> all = protocols(protocol).stream()
                .map(name -> ConfiguredProtocol.of(name, settings))
                .toList();
        Map<String, String> used = new LinkedHashMap<>();
        all.forEach(one -> used.putAll(one.variant().settings()));
        String command = "./quorate sim --life " + preset + " --protocol " + protocol + new Variant(used).options();
        search = LifeSearch.of(all.get(0), all.stream().skip(1).toArray(ProtocolFactory[]::new))
                .sharing(LeaseUsers::new)
                .preset(preset)
                .repeatedBy((seed, items) -> command + " --seed " + seed + " --faults " + items);
    }

    /** Returns the first protocol of a life, and those to which it may change. */
    public static List<String> protocols(String first) {
        return Stream.of(first, "omnipaxos", "raft").distinct().toList();
    }

    /**
     * Returns the search itself.
     *
     * @return a search whose failures name the command that repeats them
     */
    public LifeSearch search() {
        return search;
    }

    /**
     * Runs consecutive seeds on all processors.
     *
     * @param from the first seed
     * @param count the most seeds
     * @param time after this time, no seed begins any more
     * @param out gets the progress and the result
     * @return true if no seed has found a violation
     */
    public boolean many(long from, int count, Optional<Duration> time, PrintStream out) {
        Progress progress = new Progress(time, out);
        return told(out, () -> {
            Reach reach = search.run(from, count, progress);
            out.println("all well: " + progress.line(reach));
            out.println("outcomes of calls and changes, and rare situations:");
            reach.situations().forEach((what, times) -> out.printf(Locale.ROOT, "  %-24s %,d%n", what, times));
            if (!reach.missing().isEmpty() && reach.missing().size() <= MAX_NAMED_PAIRS) {
                out.println("never met: " + String.join(", ", reach.missing()));
            }
            out.println("go on with --from " + (from + reach.seeds()));
        });
    }

    /**
     * Runs one seed, and prints its story.
     *
     * @param seed the seed
     * @param items the numbers of the items of its plan that happen; empty for all
     * @param out gets the story
     * @return true if the seed has found no violation
     */
    public boolean one(long seed, Set<Integer> items, PrintStream out) {
        return told(out, () -> {
            search.repeat(seed, items).forEach(out::println);
            out.println("all well");
        });
    }

    private static boolean told(PrintStream out, Runnable run) {
        try {
            run.run();
            return true;
        } catch (SimFailure e) {
            out.println(e.getMessage());
            return false;
        }
    }

    /** Prints a line now and then, and ends the search when its time is over. */
    private static final class Progress implements Predicate<Reach> {
        private final long began = System.nanoTime();
        private final Optional<Duration> time;
        private final PrintStream out;
        private Duration nextLine = Duration.ZERO;

        Progress(Optional<Duration> time, PrintStream out) {
            this.time = time;
            this.out = out;
        }

        private Duration elapsed() {
            return Duration.ofNanos(System.nanoTime() - began);
        }

        @Override
        public boolean test(Reach reach) {
            Duration now = elapsed();
            if (now.compareTo(nextLine) >= 0) {
                nextLine = now.plus(BETWEEN_LINES).plus(now.dividedBy(10));
                out.println("  " + line(reach));
                out.flush();
            }
            return time.filter(limit -> now.compareTo(limit) >= 0).isEmpty();
        }

        String line(Reach reach) {
            return String.format(
                    Locale.ROOT,
                    "%,d seeds in %,d s; %d of %d pairs have met",
                    reach.seeds(),
                    elapsed().toSeconds(),
                    reach.pairs().size() - reach.missing().size(),
                    reach.pairs().size());
        }
    }
}
