package io.quorate.examples.cli;

import io.quorate.cli.UsageException;
import io.quorate.examples.life.ServiceLife;
import io.quorate.testkit.Simulator;
import io.quorate.testkit.internal.variant.ConfiguredProtocol;
import io.quorate.testkit.internal.variant.Variant;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code ./quorate sim}, which select one of two searches and its seeds. */
final class SimOptions {
    private static final int USUAL_SEEDS = 100;
    private static final String WHOLE_LIFE = "all";

    @Option(names = "--seeds", description = "The number of seeds, 1 or more. Default: 100.")
    private Integer seeds;

    @Option(names = "--from", description = "The first seed. Default: 1.")
    private Long from;

    @Option(names = "--seed", description = "Runs one seed, and shows its faults and last events.")
    private Long seed;

    @Option(
            names = "--faults",
            split = ",",
            description = "Only these faults of the seed happen, or these items of its life.")
    private Set<Integer> faults;

    @Option(names = "--trace", paramLabel = "FILE", description = "Saves all events of the seed. Not for a life.")
    private Path trace;

    @Option(
            names = "--life",
            arity = "0..1",
            fallbackValue = WHOLE_LIFE,
            paramLabel = "PRESET",
            description = "Searches the life of a service, with its users, releases and operations. A preset has fewer"
                    + " of them: members, clients or autopilot. Default: all.")
    private String life;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Searches the life of a service for this time, such as 10m, or 600 for seconds.")
    private Duration time;

    @Mixin
    private SetOption settings;

    void check() {
        UsageException.check(seeds == null || seeds >= 1, "--seeds must be 1 or more, not " + seeds);
        UsageException.check(
                seed == null || (seeds == null && from == null),
                "--seed runs only one seed: remove --seeds and --from");
        UsageException.check(faults == null || seed != null, "--faults needs the --seed of the faults");
        UsageException.check(trace == null || seed != null, "--trace needs the --seed whose events it saves");
        UsageException.check(trace == null || life == null, "--trace cannot save a life: remove it, or --life");
        if (time != null) {
            UsageException.check(seed == null, "--seed runs only one seed: remove --for");
            UsageException.check(time.compareTo(Duration.ZERO) > 0, "--for must be more than 0, such as 10m");
        }
    }

    /** Returns true if no seed has found a violation. */
    boolean run(String protocol, PrintStream out) {
        boolean faultsOnly = life == null && time == null;
        List<ConfiguredProtocol> all =
                settings.configure(faultsOnly ? List.of(protocol) : ServiceLife.protocols(protocol));
        UsageException.check(
                !faultsOnly || all.stream().allMatch(one -> one.policy().isEmpty()),
                "--set names a policy, but only the life of a service changes its members freely: add --life");
        UsageException.check(
                trace == null || all.size() == 1, "--trace saves one run: give each key of --set only one value");
        boolean well = true;
        for (Variant variant :
                faultsOnly ? all.stream().map(ConfiguredProtocol::variant).toList() : settings.variants()) {
            if (!variant.equals(Variant.DEFAULTS)) {
                out.printf(Locale.ROOT, "%n## %s%n%n", variant.label(protocol));
            }
            well &= search(protocol, variant, out);
        }
        return well;
    }

    private boolean search(String protocol, Variant variant, PrintStream out) {
        Set<Integer> only = Objects.requireNonNullElse(faults, Set.of());
        long first = Objects.requireNonNullElse(from, 1L);
        int count = Objects.requireNonNullElse(seeds, time == null ? USUAL_SEEDS : Integer.MAX_VALUE);
        if (life == null && time == null) {
            Simulator faultsOnly = new Simulator(ConfiguredProtocol.of(protocol, variant), out);
            return seed == null ? faultsOnly.many(first, count) : replay(faultsOnly, only);
        }
        try {
            ServiceLife search = new ServiceLife(protocol, Objects.requireNonNullElse(life, WHOLE_LIFE), variant);
            return seed == null
                    ? search.many(first, count, Optional.ofNullable(time), out)
                    : search.one(seed, only, out);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }

    private boolean replay(Simulator simulator, Set<Integer> only) {
        try {
            return trace == null ? simulator.one(seed, only) : simulator.one(seed, only, trace);
        } catch (IOException e) {
            throw new UsageException("cannot write the trace: " + e + "; name another file with --trace");
        }
    }
}
