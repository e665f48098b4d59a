package io.quorate.benchmarks.run;

import io.quorate.benchmarks.stored.AgingTrial;
import io.quorate.benchmarks.stored.Database;
import io.quorate.benchmarks.stored.StoredTrial;
import io.quorate.benchmarks.stored.StoredTrial.Step;
import io.quorate.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures replicas whose state is in an embedded database. */
@Command(
        name = "stored",
        description =
                "Measures three processes with a heap of 256 MB whose state is in a database: throughput, restarts,"
                        + " a check of the states, and a new member. Needs free space of about ten times the largest size."
                        + " The default run takes 40 minutes or more.")
final class StoredCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--stores",
            split = ",",
            description = "The databases; ${DEFAULT-VALUE} by default.",
            defaultValue = "sqlite,rocksdb")
    private List<Database> stores;

    @Option(
            names = "--sizes",
            split = ",",
            description = "Sizes of the database in MB; ${DEFAULT-VALUE} by default.",
            defaultValue = "500,5000")
    private List<Integer> sizes;

    @Option(
            names = "--steps",
            split = ",",
            description =
                    "The measurements; ${DEFAULT-VALUE} by default. aging and aging-in-memory run the manual's recipes on"
                            + " one replica, and compare its costs after 200,000 and two million steps.",
            defaultValue = "throughput,restart,rolling,check,join")
    private Set<Step> steps;

    @Option(
            names = "--protocol",
            description = "The protocol to measure; ${DEFAULT-VALUE} by default.",
            defaultValue = "omnipaxos")
    private String protocol;

    @Option(names = "--seconds", description = "Seconds for a round of throughput; 12 by default.", defaultValue = "12")
    private double seconds;

    @Option(
            names = "--max-warmup",
            description = "Seconds for which the replicas repeat a round while the JIT compiler is busy; 0 by default.",
            defaultValue = "0")
    private int maxWarmUp;

    @Option(names = "--rounds", description = "Rounds of throughput, and kills; 3 by default.", defaultValue = "3")
    private int rounds;

    @Option(
            names = "--alone",
            description =
                    "Least number of commands that each database applies without replication in a round, so that it"
                            + " pays for its compactions; ${DEFAULT-VALUE} by default.",
            defaultValue = "150000")
    private int alone;

    @Option(
            names = "--rate",
            description = "Commands per second during restarts, the check and the join, or 0 for none; 100 by default.",
            defaultValue = "100")
    private int rate;

    @Option(
            names = "--limit",
            description = "Seconds after which an operation counts as failed; 600 by default.",
            defaultValue = "600")
    private int limit;

    @Option(
            names = "--directory",
            converter = DirectoryOption.class,
            description = "Directory for the logs and the databases. ${DEFAULT-VALUE} by default.",
            defaultValue = "benchmarks/target/bench-data")
    private Path directory;

    private final List<String> results = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List.of(sizes, List.of(rounds, alone, limit)).forEach(Mistakes::checkMeasurable);
        UsageException.check(rate >= 0, "--rate must be 0 or more, not " + rate);
        Mistakes.checkSeconds(seconds);
        UsageException.check(
                maxWarmUp >= 0 && maxWarmUp <= 3600, "--max-warmup must be from 0 to 3600, not " + maxWarmUp);
        List<String> protocols = Candidates.protocols();
        UsageException.check(protocols.contains(protocol), Candidates.unknown("protocol", protocol, protocols));
        Files.createDirectories(directory);
        Duration round = Duration.ofMillis((long) (seconds * 1000));
        if (steps.remove(Step.AGING_IN_MEMORY)) {
            age(Optional.empty());
        }
        if (steps.remove(Step.AGING)) {
            for (Database store : stores) {
                age(Optional.of(store));
            }
        }
        boolean isComplete = true;
        for (int size : steps.isEmpty() ? List.<Integer>of() : sizes) {
            for (Database store : stores) {
                isComplete &= measure(new StoredTrial.Settings(
                        store,
                        size,
                        protocol,
                        rounds,
                        round,
                        rate,
                        Duration.ofSeconds(limit),
                        alone,
                        Duration.ofSeconds(maxWarmUp)));
            }
        }
        spec.commandLine().getOut().println("\n" + String.join("\n", results));
        spec.commandLine().getOut().flush();
        return isComplete ? 0 : 1;
    }

    private void age(Optional<Database> store) throws IOException {
        report(store.map(Database::toString).orElse("memory") + ", " + protocol);
        Path place = Files.createTempDirectory(directory.toAbsolutePath(), "aging");
        try (AgingTrial trial = new AgingTrial(store, protocol, place, 100_000)) {
            for (int age : List.of(200_000, 2_000_000)) {
                report(String.format(Locale.ROOT, "%,d", age), trial.measureAt(age));
            }
        } finally {
            TrialProcess.delete(place);
        }
    }

    /** Returns false if a step has failed. The later steps are then left out, because the cluster may be broken. */
    private boolean measure(StoredTrial.Settings settings) throws IOException, InterruptedException {
        report(String.format(Locale.ROOT, "%s, %,d MB, %s", settings.database(), settings.megabytes(), protocol));
        Path place = Files.createTempDirectory(directory.toAbsolutePath(), "stored");
        String current = "fill";
        try (StoredTrial trial = new StoredTrial(settings, place)) {
            report(current, trial.fill());
            for (Step step : EnumSet.copyOf(steps)) {
                current = step.toString();
                System.out.println("  " + current + " begins");
                report(current, trial.measure(step));
            }
            return true;
        } catch (IOException e) {
            report(current, "FAILED: " + e.getMessage());
            return false;
        } finally {
            TrialProcess.delete(place);
        }
    }

    private void report(String step, String result) {
        report(String.format(Locale.ROOT, "  %-10s  %s", step, result));
    }

    private void report(String line) {
        System.out.println(line);
        results.add(line);
    }
}
