package io.quorate.system.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.benchmarks.process.GroupProcesses;
import io.quorate.benchmarks.run.BenchCommand;
import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs alone, because its thousand threads leave the clusters of other tests no time for an election. */
@Isolated
@Tag("process")
@Tag("search")
class ManyGroupsTest {
    private final StringWriter out = new StringWriter();

    /** Among so many threads, a leader can wait for the processor for longer than the default timeout. */
    @BeforeEach
    void lengthenTheElectionTimeout() {
        System.setProperty(GroupProcesses.SETTINGS, "leader-election-ble.heartbeat-timeout = 3s");
    }

    @AfterEach
    void restoreTheSettings() {
        System.clearProperty(GroupProcesses.SETTINGS);
    }

    @Test
    @Timeout(600)
    void sixtyFourGroupsOnThreeProcessesStartServeAndIdle(@TempDir Path directory) {
        int exitCode = Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .execute("bench", "groups", "--processes", "--groups=64", "--seconds=2", "--directory=" + directory);
        assertThat(exitCode).as("%s", out).isZero();
        assertThat(out.toString()).startsWith("64 groups on each of 3 processes served");
        assertThat(perGroup("groups that have committed a command afterwards")).isEqualTo(1);
        assertThat(perGroup("threads")).isBetween(1.0, 8.0);
        assertThat(perGroup("MiB of heap")).isLessThan(2);
        assertThat(perGroup("MiB of direct memory")).isLessThan(4);
        assertThat(directory).isEmptyDirectory();
    }

    private double perGroup(String label) {
        Matcher line = Pattern.compile("([0-9.]+) " + label).matcher(out.toString());
        assertThat(line.find()).as("'%s' in %s", label, out).isTrue();
        return Double.parseDouble(line.group(1));
    }
}
