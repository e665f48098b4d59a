package io.quorate.benchmarks.run;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.benchmarks.trial.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs one trial in fresh processes and a fresh directory, and reads its results. */
final class TrialProcess {
    /** The texts of the results, by their kind: the words before the first colon. */
    private final Map<String, List<String>> results = new TreeMap<>();

    private String step = "starting its JVM";

    private TrialProcess() {}

    /**
     * Runs a trial until it ends or exceeds a limit. None of its processes is left afterwards.
     *
     * @param process its command line and environment
     * @param place the trial's directory; emptied before the trial, deleted after it
     * @param limits the limits of the trial
     * @param progress called with the result of each load as soon as it is done
     * @return the results
     * @throws IOException if the process cannot be started or the directory cannot be created
     */
    static TrialProcess run(ProcessBuilder process, Path place, Watchdog.Limits limits, Consumer<String> progress)
            throws IOException {
        delete(place);
        Files.createDirectories(place);
        TrialProcess trial = new TrialProcess();
        Watchdog watchdog = new Watchdog(process.start(), limits);
        Optional<Watchdog.Stop> stop = watchdog.watch(place.resolveSibling("trials.log"), line -> {
            String[] words = line.split(": ", 2);
            if (words.length == 2) {
                switch (words[0]) {
                    case TrialCommand.DONE -> progress.accept(words[1]);
                    case TrialCommand.STEP -> trial.step = words[1];
                    case TrialCommand.PROCESS -> watchdog.adopt(Long.parseLong(words[1]));
                    default -> trial.add(words[0], words[1]);
                }
            }
        });
        trial.judge(stop);
        delete(place);
        return trial;
    }

    private void add(String kind, String text) {
        results.computeIfAbsent(kind, absent -> new ArrayList<>()).add(text);
    }

    /** A trial that was already closing keeps its results or its reason, unless it ran out of memory. */
    private void judge(Optional<Watchdog.Stop> stop) {
        boolean reported = counts() || pause().isPresent() || step.equals(TrialCommand.CLOSING);
        if (!reported || stop.filter(Watchdog.Stop::outOfMemory).isPresent()) {
            String reason = stop.map(Watchdog.Stop::reason).orElse("the process ended early");
            results.clear();
            add(TrialCommand.VOID, "while " + step + ", " + reason + "; see trials.log in the directory of the logs");
        }
    }

    private List<String> texts(String kind) {
        return results.getOrDefault(kind, List.of());
    }

    /** True if the trial was completed and its replicas agreed. */
    boolean counts() {
        return results.containsKey(TrialCommand.COMMANDS);
    }

    /** Returns one measurement for each valid load, if the trial counts. */
    List<Measurement> measured() {
        return counts()
                ? texts(TrialCommand.MEASURED).stream().map(Measurement::parse).toList()
                : List.of();
    }

    /** Returns the number of all commands, including the warm-up. */
    long commands() {
        return Long.parseLong(texts(TrialCommand.COMMANDS).get(0));
    }

    /** Returns the pause after a fault in seconds; infinite without a recovery, and empty if the trial is void. */
    Optional<Double> pause() {
        return texts(TrialCommand.PAUSE).stream().findFirst().map(Double::valueOf);
    }

    /** Returns the kind of Quorate's sockets, if the trial has named it. */
    List<String> sockets() {
        return texts(TrialCommand.SOCKETS);
    }

    /** Returns the reasons for which the whole trial or some of its loads are void. */
    List<String> voids() {
        return texts(TrialCommand.VOID);
    }

    /** Deletes a directory with its content, if it exists. */
    static void delete(Path place) throws IOException {
        if (Files.exists(place)) {
            MoreFiles.deleteRecursively(place, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
