package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each step of {@code bench stored} once, with a tiny database. */
@Tag("process")
@Tag("search")
class StoredCommandTest {
    @ParameterizedTest
    @CsvSource({"100, commands failed", "0, without load"})
    void eachStepEndsWithAResult(int rate, String load, @TempDir Path directory) {
        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .execute(
                        "bench",
                        "stored",
                        "--stores=sqlite",
                        "--sizes=2",
                        "--rounds=1",
                        "--seconds=0.3",
                        "--alone=1000",
                        "--rate=" + rate,
                        "--limit=120",
                        "--directory=" + directory);

        assertThat(exitCode).as("%s", out).isZero();
        assertThat(out.toString())
                .containsSubsequence(
                        "sqlite, 2 MB, omnipaxos",
                        "2,000 rows",
                        "of three databases alone",
                        "worst round: JIT ",
                        "a killed node serves after",
                        "0 full snapshots",
                        "equal after",
                        "a new member serves after",
                        load,
                        "a synced copy")
                .containsPattern("exports: [1-9]");
        assertThat(directory).isEmptyDirectory();
    }
}
