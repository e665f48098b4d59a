package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.benchmarks.run.Planted.Fault;
import io.quorate.benchmarks.trial.Candidate;
import io.quorate.testkit.internal.platform.Linux;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a trial always ends. Shell scripts and a planted candidate play the trial, and the test sets the clock. */
@Tag("process")
@Tag("search")
@Timeout(value = 50, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TrialProcessTest {
    private static final Duration DEADLINE = Duration.ofSeconds(200);
    private static final String FOR_EVER = "tail -f /dev/null";

    @TempDir
    Path directory;

    /** The texts after {@code done:}. The scripts print the number of a descendant there. */
    private final List<String> done = new CopyOnWriteArrayList<>();

    /** The clock shows 0 at the start, and is past the deadline as soon as a condition holds. */
    private static Watchdog.Limits limits(BooleanSupplier expired, long freeBytes) {
        int[] readings = new int[1];
        return new Watchdog.Limits(
                DEADLINE, freeBytes, () -> readings[0]++ > 0 && expired.getAsBoolean() ? DEADLINE.toNanos() + 1 : 0);
    }

    private TrialProcess script(String script, Watchdog.Limits limits) throws IOException {
        Linux.assume("a POSIX shell and signals");
        return TrialProcess.run(new ProcessBuilder("sh", "-c", script), directory.resolve("trial"), limits, done::add);
    }

    private void assertThatTheDescendantEnds() {
        long pid = Long.parseLong(done.get(0));
        await().until(() -> ProcessHandle.of(pid)
                .flatMap(process -> process.info().command())
                .isEmpty());
    }

    @Test
    void theDeadlineFollowsFromTheSettings() {
        Runner.Settings settings = new Runner.Settings(9, 5000, 24_000, 0, "512m", directory);
        assertThat(settings.limits(7).time()).hasSeconds(24 + 7 * (2 + 5) + 180);
    }

    @Test
    void aLateTrialIsKilledWithItsDescendants() throws IOException {
        TrialProcess trial = script(
                "echo 'step: warming up'; (" + FOR_EVER + " & echo \"done: $!\"; wait) & wait",
                limits(() -> !done.isEmpty(), 0));
        assertThat(trial.voids())
                .singleElement()
                .asString()
                .startsWith("while warming up, the trial missed its deadline of 200 s");
        assertThatTheDescendantEnds();
        assertThat(directory.resolve("trial")).doesNotExist();
    }

    @Test
    void aTrialThatDiesLeavesNoProcess() throws IOException {
        TrialProcess trial = script(
                FOR_EVER + " > /dev/null 2>&1 & echo \"process: $!\"; echo \"done: $!\"; echo cause >&2; exit 1",
                limits(() -> false, 0));
        assertThat(trial.voids()).singleElement().asString().contains("ended early");
        assertThat(Files.readString(directory.resolve("trials.log"))).contains("cause");
        assertThatTheDescendantEnds();
    }

    @Test
    void resultsBeforeTheDeadlineCount() throws IOException {
        TrialProcess trial = script(
                "echo 'measured: closed-1 {ops_per_s=5.0}'; echo 'commands: 7'; echo 'done: all'; " + FOR_EVER,
                limits(() -> !done.isEmpty(), 0));
        assertThat(trial.voids()).isEmpty();
        assertThat(trial.measured()).hasSize(1);
    }

    @Test
    void aTrialEndsBeforeTheDiskIsFull() throws IOException {
        TrialProcess trial = script(FOR_EVER, limits(() -> false, Long.MAX_VALUE));
        assertThat(trial.voids()).singleElement().asString().contains("free on the disk");
    }

    @Test
    void aLoggedLackOfMemoryEndsTheTrial() throws IOException {
        TrialProcess trial = script(
                "echo 'Caused by: io.netty.util.internal.OutOfDirectMemoryError: no room' >&2; " + FOR_EVER,
                limits(() -> false, 0));
        assertThat(trial.voids()).singleElement().asString().contains("out of memory", "no room");
    }

    @Test
    void anOptionOfTheJvmIsNoLackOfMemory() throws IOException {
        TrialProcess trial = script(
                "echo 'Picked up JAVA_TOOL_OPTIONS: -XX:+HeapDumpOnOutOfMemoryError' >&2", limits(() -> false, 0));
        assertThat(trial.voids()).singleElement().asString().contains("ended early");
    }

    private TrialProcess planted(Fault fault, boolean processes, BooleanSupplier expired) throws IOException {
        Path classes = directory.resolve("classes");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(Candidate.class.getName()), Planted.class.getName());
        Path place = directory.resolve(fault.name());
        List<String> command = Jvm.trial("64m", "planted", place, false);
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, classes + File.pathSeparator + command.get(classPath));
        command.addAll(List.of("--replicas=1", "--heap=64m", "--loads=closed-1", "--processes=" + processes));
        command.addAll(List.of("--millis=10", "--warmup-millis=12", "--close-millis=1"));
        return TrialProcess.run(new ProcessBuilder(command), place, limits(expired, 0), done::add);
    }

    @ParameterizedTest
    @CsvSource({"START_BLOCKS, false, starting the replicas", "SUBMIT_BLOCKS, true, warming up"})
    void aBlockedCandidateIsVoidWithItsStep(Fault fault, boolean processes, String step) throws IOException {
        TrialProcess trial = planted(fault, processes, () -> Files.exists(directory.resolve(Planted.BLOCKED)));
        assertThat(trial.voids()).singleElement().asString().startsWith("while " + step + ", the trial missed");
    }

    @ParameterizedTest
    @CsvSource({
        "HEAP, false, Java heap space",
        "HEAP, true, Java heap space",
        "DIRECT_IN_A_THREAD, false, direct buffer memory",
        "DIRECT_IN_A_FUTURE, true, direct buffer memory"
    })
    void aCandidateWithoutMemoryIsVoid(Fault fault, boolean processes, String which) throws IOException {
        TrialProcess trial = planted(fault, processes, () -> false);
        assertThat(trial.voids()).singleElement().asString().contains("ran out of memory", which);
    }

    @Test
    void aBlockedCloseKeepsTheResults() throws IOException {
        TrialProcess trial = planted(Fault.CLOSE_BLOCKS, false, () -> false);
        assertThat(trial.voids()).isEmpty();
        assertThat(trial.measured()).hasSize(1);
    }

    @Test
    void aBlockedCloseKeepsTheReasonOfAVoidTrial() throws IOException {
        TrialProcess trial = planted(Fault.CLOSE_BLOCKS_AFTER_A_LOSS, false, () -> false);
        assertThat(trial.voids()).containsExactly("the state is lost");
    }
}
