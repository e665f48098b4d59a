package io.quorate.testkit.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Timeout(60)
class ChildTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void needsAShell() {
        Linux.assume("a POSIX shell and signals");
    }

    @Test
    void aRunGetsItsInputAndItsEnvironmentAndReturnsBothOutputs() throws Exception {
        Child.Command script = Child.command("sh", "-c", "cat; echo $A $B >&2; pwd -P; exit 3")
                .through(List.of("env", "A=a"))
                .with(Map.of("B", "b"))
                .in(directory);
        assertThat(script.run("in\n")).isEqualTo(new Child.Result(3, "in\na b\n" + directory.toRealPath() + "\n"));
    }

    @Test
    void aWaitEndsAtTheLimitAndShowsTheLog() throws Exception {
        Child.Command script = Child.command("sh", "-c", "echo stuck >&2; echo ready; read line");
        try (Child child = script.within(Duration.ZERO).converse(directory.resolve("log"))) {
            assertThat(child.answers().readLine()).isEqualTo("ready");
            assertThatThrownBy(child::exitCode).hasMessageContaining("stuck");
        }
    }

    @Test
    void anInterruptEndsARun() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(Child.command("tail", "-f", "/dev/null")::run).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void closingKillsTheDescendantsToo() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(Child.command("mkfifo", pipe.toString()).run().exitCode()).isZero();
        try (Child reader = Child.command("cat", pipe.toString()).converse()) {
            String script = "(echo ready; exec tail -f /dev/null) > pipe & wait";
            try (Child shell = Child.command("sh", "-c", script).in(directory).converse()) {
                assertThat(reader.answers().readLine()).isEqualTo("ready");
                assertThat(shell.isAlive()).isTrue();
            }
            assertThat(reader.exitCode()).as("the pipe ends with its writer").isZero();
        }
    }
}
