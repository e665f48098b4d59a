package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("search")
class SnapshotCommandTest {
    @Test
    void theWaitsOfEachLayoutArePrinted(@TempDir Path directory) {
        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .execute("bench", "snapshot", "--waits", "--entries=1500", "--rounds=1", "--directory=" + directory);
        assertThat(exitCode).as("%s", out).isZero();
        assertThat(out.toString().lines().skip(1))
                .hasSize(5)
                .allMatch(line -> line.matches(".*: snapshot [0-9]+ ms, longest wait [0-9]+ ms; check [0-9]+ ms, .*"));
        assertThat(directory).isEmptyDirectory();
    }
}
