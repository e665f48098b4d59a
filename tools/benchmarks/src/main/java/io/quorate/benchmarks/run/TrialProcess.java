package io.quorate.benchmarks.run;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.benchmarks.trial.Measurement;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs one trial in fresh processes and a fresh directory, and reads its results. */
final class TrialProcess {
    /** The texts of the results, by their kind: the words before the first colon. */
    private final Map<String, List<String>> results = new TreeMap<>();

    private TrialProcess() {}

    /**
     * Runs a trial to its end.
     *
     * @param command its command line
     * @param place the trial's directory; emptied before the trial, deleted after it
     * @param progress called with the result of each load as soon as it is done
     * @return the results
     * @throws IOException if the process cannot be started or the directory cannot be created
     */
    static TrialProcess run(List<String> command, Path place, Consumer<String> progress) throws IOException {
        delete(place);
        Files.createDirectories(place);
        TrialProcess trial = new TrialProcess();
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        place.resolveSibling("trials.log").toFile()))
                .start();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(": ", 2);
                if (words[0].equals(TrialCommand.DONE)) {
                    progress.accept(words[1]);
                } else if (words.length == 2) {
                    trial.results
                            .computeIfAbsent(words[0], kind -> new ArrayList<>())
                            .add(words[1]);
                }
            }
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroy();
        }
        delete(place);
        return trial;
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

    /** Returns the reasons for which the whole trial or some of its loads are void. */
    List<String> voids() {
        return counts() || results.containsKey(TrialCommand.VOID)
                ? texts(TrialCommand.VOID)
                : List.of("the process ended early; see trials.log in the directory of the logs");
    }

    /** Deletes a directory with its content, if it exists. */
    static void delete(Path place) throws IOException {
        if (Files.exists(place)) {
            MoreFiles.deleteRecursively(place, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
