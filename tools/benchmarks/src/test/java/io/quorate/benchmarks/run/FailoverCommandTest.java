package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.benchmarks.failover.Fault;
import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FailoverCommandTest {
    private static final FailoverCommand.Row ROW = new FailoverCommand.Row(Fault.STOP, "raft");
    private static final double NEVER = Double.POSITIVE_INFINITY;

    private final StringWriter out = new StringWriter();

    private int run(Path directory, String only, String signal) {
        return Main.commandLine(BenchCommand.class)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(
                        "bench",
                        "failover",
                        "--rounds=1",
                        "--only=" + only,
                        "--signals=" + signal,
                        "--directory=" + directory);
    }

    @Test
    void aRoundWithoutARecoveryIsLongerThanAllOthers() {
        assertThat(FailoverCommand.line(ROW, List.of(NEVER, 0.1, 1.25), 15))
                .isEqualTo("| SIGSTOP | raft | 3 | 1.250 s | 0.100 s | over 15 s |");
        assertThat(FailoverCommand.line(ROW, List.of(NEVER, 0.1), 15))
                .isEqualTo("| SIGSTOP | raft | 2 | over 15 s | 0.100 s | over 15 s |");
    }

    @Test
    void aRowWithOnlyVoidRoundsHasNoFigures() {
        assertThat(FailoverCommand.line(ROW, List.of(), 15)).isEqualTo("| SIGSTOP | raft | 0 |  |  |  |");
    }

    @Test
    void aCandidateWithoutElectionsIsRefused(@TempDir Path directory) {
        assertThat(run(directory, "ideal", "KILL")).isEqualTo(2);
        assertThat(out.toString()).contains("ideal cannot run: it has no election");
    }

    @Test
    @Tag("process")
    @Tag("search")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "sends SIGSTOP")
    void eachFaultGetsItsRowAndLeavesNoProcess(@TempDir Path directory) {
        assertThat(run(directory, "raft-remote", "KILL,STOP")).as("%s", out).isZero();
        assertThat(out.toString().lines().skip(2))
                .hasSize(2)
                .allMatch(line -> line.matches("\\| SIG(KILL|STOP) \\| raft-remote \\| 1( \\| [0-9.]+ s){3} \\|"));
        await().until(() -> ProcessHandle.allProcesses()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(directory.toString())));
    }
}
