package io.quorate.system.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.mutants.Verdict.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes each mistake of {@code tools/scripts/mutants.txt}, and expects that a test catches it.
 * {@code -Dmutants.named=TEXT} selects the mistakes with this text in their name. {@code tools/scripts/mutants} runs
 * only this class.
 */
@Tag("mutant")
@Isolated("The child JVMs use two cores, and some of their tests depend on time")
@EnabledIfSystemProperty(named = ClassPaths.WRITTEN, matches = "true", disabledReason = "needs the profile deep")
class ListedMutantsTest {
    private static final int AT_A_TIME = 2;
    private static final Controls CONTROLS = new Controls();

    @TempDir
    private static Path scratch;

    private static ExecutorService workers;

    @BeforeAll
    static void startWorkers() {
        workers = Executors.newFixedThreadPool(AT_A_TIME);
    }

    @AfterAll
    static void stopWorkers() throws InterruptedException {
        workers.shutdownNow();
        assertThat(workers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    /** Queues all trials at once, so that their concurrency does not depend on the settings of JUnit. */
    static List<Arguments> trials() throws IOException {
        String named = System.getProperty("mutants.named", "");
        return MistakeList.read().stream()
                .filter(mistake -> mistake.name().contains(named))
                .map(mistake -> Arguments.of(mistake, workers.submit(() -> tryAndPrint(mistake))))
                .toList();
    }

    private static Verdict tryAndPrint(Mistake mistake) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Verdict verdict = new Trial(mistake, CONTROLS, scratch).run();
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.println(String.format(Locale.ROOT, "%5.1f s  %s: %s", seconds, mistake, verdict));
        return verdict;
    }

    // The text of mutants.named may be meant for the mutants of another test.
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("trials")
    // Each child JVM has its own limit, and a trial starts several.
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aNamedTestCatchesTheMistake(Mistake mistake, Future<Verdict> trial)
            throws ExecutionException, InterruptedException {
        Verdict verdict = trial.get();
        assertThat(verdict.kind()).as("%s: %s", mistake, verdict).isEqualTo(Kind.CAUGHT);
    }
}
