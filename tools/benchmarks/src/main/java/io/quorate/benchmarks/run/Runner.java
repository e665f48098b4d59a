package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Load;
import io.quorate.benchmarks.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs rounds. Each round measures every candidate once, in random order, in fresh processes and a fresh directory.
 * Changes in the machine's speed therefore affect all candidates alike.
 */
final class Runner {
    private static final long SEED = 7;

    /**
     * The time of a trial beyond its warm-up and loads. It exceeds the trial's own timeouts together (for a leader, an
     * answer, equal states and closing), which give more exact reasons.
     */
    private static final Duration GRACE = Duration.ofMinutes(3);

    private static final long FREE_BYTES = 1L << 30;

    private final Settings settings;
    private final List<String> candidates;
    private final Path out;
    private final List<Round> rounds = new ArrayList<>();
    private final List<String> voids = new ArrayList<>();
    private final Set<String> sockets = new TreeSet<>();
    private final Random order = new Random(SEED);
    private Progress progress = new Progress(0);

    /**
     * The settings of a run.
     *
     * @param rounds the number of rounds
     * @param millis the duration of each load
     * @param warmupMillis the warm-up time of each process
     * @param maxWarmupMillis the longest time for which each load waits for the JIT compilers
     * @param heap the heap of each process
     * @param directory the directory for logs
     */
    record Settings(int rounds, long millis, long warmupMillis, long maxWarmupMillis, String heap, Path directory) {
        Watchdog.Limits limits(int loads) {
            Duration planned = Trial.duration(Duration.ofMillis(warmupMillis), Duration.ofMillis(millis), loads);
            return Runner.limits(planned.plusMillis(maxWarmupMillis * loads));
        }
    }

    static Watchdog.Limits limits(Duration planned) {
        return new Watchdog.Limits(planned.plus(GRACE), FREE_BYTES, System::nanoTime);
    }

    /** A cell and its loads. */
    record Work(Cell cell, List<Load> loads) {
        /** Gives a single open command a trial of its own, if the candidate has other settings for it. */
        List<Work> trialsOf(Candidate candidate) {
            Load single = Load.closed(1);
            if (candidate.forSingleCommand().isEmpty() || !loads.contains(single) || Load.isSingleCommand(loads)) {
                return List.of(this);
            }
            List<Load> others =
                    loads.stream().filter(load -> !load.equals(single)).toList();
            return List.of(new Work(cell, List.of(single)), new Work(cell, others));
        }
    }

    /** Creates a runner that writes reports to a directory after each trial, so that an interrupted run loses nothing. */
    Runner(Settings settings, List<String> candidates, Path out) {
        this.settings = settings;
        this.candidates = new ArrayList<>(candidates);
        this.out = out;
    }

    Summary run(List<Work> works) throws IOException {
        checkSyncs(works.get(0).cell.withDelay(Duration.ZERO));
        progress = new Progress(settings.rounds
                * works.stream().mapToInt(work -> able(work.cell).size()).sum());
        for (int number = 1; number <= settings.rounds; number++) {
            for (Work work : works) {
                List<String> turn = new ArrayList<>(able(work.cell));
                Collections.shuffle(turn, order);
                for (String candidate : turn) {
                    trial(number, work, candidate);
                    Reports.write(new Summary(rounds), voids, out);
                }
            }
        }
        return new Summary(rounds);
    }

    /** Returns the candidates that can run in a cell. */
    List<String> able(Cell cell) {
        return candidates.stream()
                .filter(name -> !cell.isDelayed()
                        || Candidates.named(name).delayObstacle().isEmpty())
                .toList();
    }

    /** Returns the void trials and loads, each with its reason. */
    List<String> voids() {
        return voids;
    }

    /** Returns the kinds of sockets that the transport {@code tcp} had in the trials. */
    Set<String> sockets() {
        return sockets;
    }

    private void trial(int number, Work work, String candidate) throws IOException {
        String what = candidate + ", " + work.cell + ", round " + number;
        progress.begin(what);
        List<String> reasons = new ArrayList<>();
        for (Work part : work.trialsOf(Candidates.named(candidate))) {
            List<String> command = command(part, candidate);
            // The check of the syncs shares the other options, but needs no warm code.
            command.add("--max-warmup-millis=" + settings.maxWarmupMillis);
            TrialProcess trial = TrialProcess.run(
                    Jvm.process(candidate, command), place(), settings.limits(part.loads.size()), progress::load);
            trial.measured().stream()
                    .map(measurement -> Distance.withShare(work.cell, candidate, measurement))
                    .forEach(measurement -> rounds.add(new Round(number, work.cell, candidate, measurement)));
            sockets.addAll(trial.sockets());
            reasons.addAll(trial.voids());
        }
        reasons.forEach(reason -> voids.add(what + ", " + reason));
        progress.end(reasons);
    }

    private Path place() {
        return settings.directory.toAbsolutePath().resolve("trial");
    }

    /** Removes each peer that does not sync every command, and each peer without countable syncs. */
    private void checkSyncs(Cell cell) throws IOException {
        for (String candidate : List.copyOf(candidates)) {
            if (cell.durable() && Candidates.isPeer(candidate)) {
                System.err.print("[syncs] " + candidate + ":");
                Work work = new Work(cell, List.of(SyncCheck.LOAD));
                Files.createDirectories(settings.directory);
                Path report = settings.directory.toAbsolutePath().resolve("syncs.txt");
                TrialProcess trial = TrialProcess.run(
                        Jvm.process(candidate, SyncCheck.traced(report, command(work, candidate))),
                        place(),
                        settings.limits(1),
                        label -> {});
                String problem = !trial.counts()
                        ? trial.voids().get(0)
                        : SyncCheck.problem(Files.readString(report), trial.commands())
                                .orElse("");
                System.err.println(problem.isEmpty() ? " a majority syncs every command" : " VOID: " + problem);
                if (!problem.isEmpty()) {
                    candidates.remove(candidate);
                    voids.add(candidate + ": " + problem);
                }
            }
        }
    }

    private List<String> command(Work work, String candidate) {
        Cell cell = work.cell;
        List<String> command = Jvm.trial(settings.heap, candidate, place(), cell.durable());
        command.addAll(List.of(
                "--replicas=" + cell.replicas(),
                "--payload=" + cell.payload(),
                Jvm.delay(cell.delay()),
                "--heap=" + settings.heap,
                "--millis=" + settings.millis,
                "--warmup-millis=" + settings.warmupMillis,
                "--loads=" + work.loads.stream().map(Load::toString).collect(Collectors.joining(","))));
        if (cell.processes()) {
            command.add("--processes");
        }
        return command;
    }
}
