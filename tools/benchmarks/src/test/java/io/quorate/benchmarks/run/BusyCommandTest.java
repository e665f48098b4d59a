package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each step of {@code bench busy} for a moment. */
@Tag("process")
@Tag("search")
class BusyCommandTest {
    @Test
    void eachStepEndsWithAResult(@TempDir Path directory) {
        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .execute("bench", "busy", "--seconds=0.3", "--directory=" + directory);

        assertThat(exitCode).as("%s", out).isZero();
        assertThat(out.toString())
                .containsSubsequence(
                        "overlapping reports: write-ahead log",
                        "one long report: p99",
                        "the report is Decided",
                        "slow commands per second",
                        "2 times the capacity",
                        "10 times the capacity",
                        "light client",
                        "slow queries per second",
                        "remote queries at 2 times the capacity",
                        "local queries at 2 times the capacity",
                        "remote queries at 6 times the capacity",
                        "local queries at 6 times the capacity",
                        "light client",
                        "retries after a stall",
                        "the stall is Decided");
        assertThat(directory).isEmptyDirectory();
    }
}
