package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("search")
class GroupsCommandTest {
    private final StringWriter out = new StringWriter();

    private double figure(String label) {
        Matcher line = Pattern.compile("(?m)^ *(-?[0-9.]+) " + label).matcher(out.toString());
        assertThat(line.find()).as("'%s' in %s", label, out).isTrue();
        return Double.parseDouble(line.group(1));
    }

    /** The bounds are wide, because the threads and objects of earlier tests may end meanwhile. */
    @Test
    void theCommandPrintsTheCostsOfAReplicaAndRemovesItsDirectories(@TempDir Path directory) {
        int exitCode = Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .execute(
                        "bench",
                        "groups",
                        "--groups=4",
                        "--commands=5000",
                        "--seconds=0.3",
                        "--directory=" + directory);
        assertThat(exitCode).as("%s", out).isZero();
        assertThat(out.toString()).startsWith("4 groups of 3 replicas");
        assertThat(figure("threads")).isBetween(1.0, 10.0);
        assertThat(figure("MiB of heap")).isLessThan(10);
        assertThat(figure("% of a core")).isPositive();
        assertThat(figure("spread over 4 groups")).isGreaterThan(figure("in one group"));
        assertThat(directory).isEmptyDirectory();
    }
}
