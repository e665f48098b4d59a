package io.quorate.system.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.mutants.Verdict.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The controls for {@link ListedMutantsTest}: nothing but a real failure of a test counts as a catch. */
@Tag("mutant")
@EnabledIfSystemProperty(named = ClassPaths.WRITTEN, matches = "true", disabledReason = "needs the profile deep")
class MistakeTrialTest {
    @TempDir
    private Path scratch;

    private final Controls controls = new Controls();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no mistake        | return 6 * 7;                     | checksTheAnswer | SURVIVED     | Specimen
            a harmless change | return 7 * 6;                     | checksTheAnswer | SURVIVED     | Specimen
            a wrong result    | return 6 + 7;                     | checksTheAnswer | CAUGHT       | #checksTheAnswer
            a lasting timeout | throw new TimeoutException();     | checksTheAnswer | CAUGHT       | #checksTheAnswer
            a slow moment     | return 7 * 6;                     | timesOutOnce    | INCONCLUSIVE | only once
            a compile error   | return;                           | checksTheAnswer | INCONCLUSIVE | does not compile
            a missing class   | throw new NoClassDefFoundError(); | checksTheAnswer | INCONCLUSIVE | NoClassDefFound
            a JVM that ends   | System.exit(1); return 0;         | checksTheAnswer | INCONCLUSIVE | without a report
            no test           | return 6 + 7;                     | doesNotExist    | INCONCLUSIVE | No test ran
            a broken test     | return 6 + 7;                     | alwaysFails     | INCONCLUSIVE | without the mistake
            """)
    void aTrialReportsACatchOnlyIfTheMistakeMakesATestFail(
            String name, String newText, String method, Kind expected, String detail)
            throws IOException, InterruptedException {
        Verdict verdict = tryMistake(name, newText, method);

        assertThat(verdict.kind()).as(verdict.toString()).isEqualTo(expected);
        assertThat(verdict.detail()).contains(detail);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a wrong result    | return 6 + 7;                 | checksTheAnswer | CAUGHT       | 3
            a lasting timeout | throw new TimeoutException(); | checksTheAnswer | CAUGHT       | 6
            a broken test     | return 6 + 7;                 | alwaysFails     | INCONCLUSIVE | 4
            """)
    void aControlIsRepeatedOnlyIfItHasFailedOrAfterATimeout(
            String name, String newText, String method, Kind expected, int runs)
            throws IOException, InterruptedException {
        tryMistake(name, newText, method);

        Verdict second = tryMistake(name, newText, method);

        assertThat(second.kind()).as(second.toString()).isEqualTo(expected);
        try (Stream<Path> files = Files.walk(scratch)) {
            assertThat(files.filter(file -> file.endsWith("report"))).hasSize(runs);
        }
    }

    private Verdict tryMistake(String name, String newText, String method) throws IOException, InterruptedException {
        Mistake mistake =
                new Mistake(name, "system-tests", "Specimen", List.of("Specimen#" + method), "return 6 * 7;", newText);
        return new Trial(mistake, controls, scratch).run();
    }
}
