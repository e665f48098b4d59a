package io.quorate.benchmarks.run;

import io.quorate.benchmarks.failover.Fault;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.cli.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures failovers in rounds, and prints a table. */
@Command(
        name = "failover",
        footer = {
            "%nKILL is a crash, which closes the connections. STOP leaves them open and silent, as a dead machine"
                    + " does. Each round starts fresh processes with their default timeouts, and sends a write every 5 ms. "
                    + "The default run takes about 15 minutes.",
            "%nA candidate with -follower writes at a surviving replica, and one with -remote through its client."
                    + " The other peers write at the leader, and the benchmark polls their survivors every 5 ms."
        },
        description = "Kills or stops the leader of three processes under a light load, and measures the longest time"
                + " without an acknowledged write.")
final class FailoverCommand implements Callable<Integer> {
    private static final long SEED = 7;
    private static final String HEAP = "512m";

    @Option(
            names = "--only",
            split = ",",
            description =
                    "The candidates to measure. By default, the variants with either -follower or -remote, and all"
                            + " other implementations.")
    private List<String> only = List.of();

    @Option(
            names = "--signals",
            split = ",",
            description = "The signals for the leader; ${DEFAULT-VALUE} by default.",
            defaultValue = "KILL,STOP")
    private List<Fault> faults;

    @Option(names = "--rounds", description = "Number of rounds; ${DEFAULT-VALUE} by default.", defaultValue = "9")
    private int rounds;

    @Option(
            names = "--warmup",
            description = "Seconds of load before the fault; ${DEFAULT-VALUE} by default.",
            defaultValue = "2")
    private double warmup;

    @Option(
            names = "--limit",
            description = "Seconds that a cluster gets to recover; ${DEFAULT-VALUE} by default.",
            defaultValue = "15")
    private int limit;

    @Option(
            names = "--directory",
            converter = DirectoryOption.class,
            description = "Directory for the logs; ${DEFAULT-VALUE} by default.",
            defaultValue = "benchmarks/target/bench-data")
    private Path directory;

    @Mixin
    private SetOption settings;

    @Spec
    private CommandSpec spec;

    /** The pauses of each row in seconds; infinite for a round without a recovery. */
    private final Map<Row, List<Double>> pauses = new LinkedHashMap<>();

    private final List<String> voids = new ArrayList<>();

    record Row(Fault fault, String candidate) {}

    @Override
    public Integer call() throws IOException {
        UsageException.check(rounds > 0, "--rounds must be 1 or more, not " + rounds);
        UsageException.check(warmup >= 0.1 && warmup <= 3600, "--warmup must be from 0.1 to 3600, not " + warmup);
        UsageException.check(limit > 0, "--limit must be 1 or more, not " + limit);
        PrintWriter out = spec.commandLine().getOut();
        List<String> candidates = settings.apply(candidates(out));
        faults.forEach(fault -> candidates.forEach(name -> pauses.put(new Row(fault, name), new ArrayList<>())));
        try (Claim claim = Claim.demand(directory)) {
            measure(claim.directory().toAbsolutePath().resolve("trial"));
        }
        out.println("| signal | candidate | rounds | median pause | least | most |");
        out.println("| --- | --- | --- | --- | --- | --- |");
        pauses.forEach((row, seconds) -> out.println(line(row, seconds, limit)));
        voids.forEach(reason -> out.println("void: " + reason));
        return voids.isEmpty() ? 0 : 1;
    }

    /** Refuses a named candidate that cannot run. Of the others, says that they are left out. */
    private List<String> candidates(PrintWriter out) {
        List<String> known = Candidates.names();
        List<String> able = new ArrayList<>();
        for (String name :
                only.isEmpty() ? known.stream().filter(FailoverCommand::isUsual).toList() : only) {
            UsageException.check(known.contains(name), Candidates.unknown("candidate", name, known));
            Candidate candidate = Candidates.named(name);
            Optional<String> obstacle = candidate.failoverObstacle().or(candidate::obstacle);
            UsageException.check(obstacle.isEmpty() || only.isEmpty(), name + " cannot run: " + obstacle.orElse(""));
            obstacle.ifPresentOrElse(
                    reason -> out.println("left out: " + name + ", because " + reason), () -> able.add(name));
        }
        return able;
    }

    private static boolean isUsual(String name) {
        boolean atFollower = name.contains(Candidate.FOLLOWER);
        return !Candidates.needsNaming(name)
                && (Candidates.isPeer(name) ? !atFollower : atFollower != name.endsWith(Candidate.REMOTE));
    }

    private void measure(Path place) throws IOException {
        Progress progress = new Progress(rounds * pauses.size());
        Random order = new Random(SEED);
        List<Row> turn = new ArrayList<>(pauses.keySet());
        for (int round = 1; round <= rounds; round++) {
            Collections.shuffle(turn, order);
            for (Row row : turn) {
                String what = row.candidate + ", SIG" + row.fault + ", round " + round;
                progress.begin(what);
                TrialProcess trial = trial(row, place);
                trial.pause().ifPresent(seconds -> {
                    pauses.get(row).add(seconds);
                    progress.load(text(seconds, limit));
                });
                trial.voids().forEach(reason -> voids.add(what + ", " + reason));
                progress.end(trial.voids());
            }
        }
    }

    private TrialProcess trial(Row row, Path place) throws IOException {
        Duration load = Duration.ofMillis((long) (warmup * 1000));
        Duration wait = Duration.ofSeconds(limit);
        List<String> command = Jvm.trial(HEAP, row.candidate, place, true);
        command.addAll(List.of(
                "--fault=" + row.fault,
                "--heap=" + HEAP,
                "--warmup-millis=" + load.toMillis(),
                "--millis=" + wait.toMillis()));
        return TrialProcess.run(
                Jvm.process(row.candidate, command), place, Runner.limits(load.plus(wait)), words -> {});
    }

    static String line(Row row, List<Double> seconds, int limit) {
        double[] sorted =
                seconds.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int count = sorted.length;
        String start = "| SIG" + row.fault + " | " + row.candidate + " | " + count + " | ";
        if (count == 0) {
            return start + " |  |  |";
        }
        // The library's median interpolates, which fails beside an infinite value.
        double median = (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
        return start + text(median, limit) + " | " + text(sorted[0], limit) + " | " + text(sorted[count - 1], limit)
                + " |";
    }

    private static String text(double seconds, int limit) {
        return Double.isInfinite(seconds) ? "over " + limit + " s" : String.format(Locale.ROOT, "%.3f s", seconds);
    }
}
