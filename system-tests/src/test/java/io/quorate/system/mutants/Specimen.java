package io.quorate.system.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The code in which {@link MistakeTrialTest} makes its mistakes, with its tests. They run only in a child JVM. */
@EnabledIfSystemProperty(named = FailFastRunner.REPORT, matches = ".+")
class Specimen {
    private static int answer() throws TimeoutException {
        return 6 * 7;
    }

    @Test
    void checksTheAnswer() throws TimeoutException {
        assertThat(answer()).isEqualTo(42);
    }

    @Test
    void alwaysFails() throws TimeoutException {
        assertThat(answer()).isNegative();
    }

    /** Behaves like a test on a machine that is slow for a moment. The runs of a trial share a parent directory. */
    @Test
    void timesOutOnce() throws IOException, TimeoutException {
        Path marker = Path.of(System.getProperty("java.io.tmpdir")).resolveSibling("timed-out");
        if (!Files.exists(marker)) {
            Files.createFile(marker);
            throw new TimeoutException();
        }
    }
}
