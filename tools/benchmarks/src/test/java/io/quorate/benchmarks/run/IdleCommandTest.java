package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("search")
class IdleCommandTest {

    @Test
    void eachNodeGetsItsLine(@TempDir Path directory) {
        StringWriter out = new StringWriter();
        int exitCode = Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .execute("bench", "idle", "--warmup=0", "--seconds=1", "--directory=" + directory);
        assertThat(exitCode).as("%s", out).isZero();
        assertThat(out.toString().lines().skip(1))
                .hasSize(3)
                .allMatch(line -> line.matches("n[123], (leader|follower): [0-9.]+ % of a core.*"));
        assertThat(directory).isEmptyDirectory();
    }
}
