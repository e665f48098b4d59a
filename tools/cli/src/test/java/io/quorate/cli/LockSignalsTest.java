package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Replica;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.internal.LockTable;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher of the archive as a job of a shell, and signals it as timeout(1), a terminal and a service manager do. */
@Tag("process")
@Timeout(120)
class LockSignalsTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final List<String> SIGNALS =
            List.of("TERM", "INT", "HUP", "QUIT", "USR1", "USR2", "ALRM", "PIPE", "ABRT", "XCPU", "PWR", "RTMIN+3");

    /** Notes each signal, and works until the file "finish" exists. */
    private static final String WORKER = "for s in " + String.join(" ", SIGNALS) + """
            ; do trap "echo $s >> signals" $s; done
            echo $$ > new; mv new worker
            while [ ! -e finish ] && [ -e worker ]; do sleep 0.05; done""";

    /** Ends at each signal with a code that does not show it, and leaves the worker behind. */
    private static final String SCRIPT =
            "trap 'exit 0' " + String.join(" ", SIGNALS) + "; env --default-signal bash worker.sh & wait";

    enum Target {
        MAIN,
        GROUP,
        EVERY_PROCESS
    }

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();
    private final List<ProcessHandle> started = new ArrayList<>();
    private Replica<?> node;
    private Coordination member;
    private Process shell;
    private ProcessHandle lock;
    private ProcessHandle worker;

    @BeforeEach
    void start() throws IOException {
        Linux.assume("a POSIX shell and signals");
        node = Quorate.start(
                ConfigFactory.parseString("quorate { cluster = locks, node = n1, protocol = raft, members.n1 = \""
                        + address + "\", clients.allow.anonymous = [coordination], storage-file.directory = "
                        + ConfigUtil.quoteString(directory.resolve("n1").toString()) + "}"),
                Coordination.MACHINE);
        member = Coordination.of(node);
        Files.writeString(directory.resolve("worker.sh"), WORKER);
        Files.copy(
                Path.of("src/main/archive/quorate"),
                Files.createDirectory(directory.resolve("bin")).resolve("quorate"),
                StandardCopyOption.COPY_ATTRIBUTES);
    }

    @AfterEach
    void stop() {
        started.forEach(ProcessHandle::destroyForcibly);
        if (node != null) {
            member.close();
            node.close();
        }
    }

    private List<String> lockWith(String lease) {
        return List.of("sh", "bin/quorate", "lock", "--connect", address, "--lease", lease, "a", "--");
    }

    private ProcessBuilder builder(List<String> first, String... rest) {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(first.stream(), Stream.of(rest)).toList())
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("QUORATE_CLASSPATH", System.getProperty("java.class.path"));
        return builder;
    }

    /** Starts lock in a process group of its own. */
    private void spawn(String lease, String script) throws IOException {
        List<String> words = new ArrayList<>(List.of("env", "--default-signal", "bash", "-c"));
        words.addAll(List.of("ulimit -c 0; set -m; \"$@\" & echo $! > new.lock; mv new.lock lock; wait $!", "-"));
        words.addAll(lockWith(lease));
        shell = builder(words, "bash", "-c", script).start();
        started.add(shell.toHandle());
        lock = awaitProcess("lock");
    }

    private void begin(String lease, String script) throws IOException {
        spawn(lease, script);
        worker = awaitProcess("worker");
    }

    private ProcessHandle awaitProcess(String file) throws IOException {
        await(() -> Files.exists(directory.resolve(file)));
        ProcessHandle process =
                ProcessHandle.of(Long.parseLong(read(file).strip())).orElseThrow();
        started.add(process);
        return process;
    }

    private void awaitWitness() {
        await(() -> !witnesses().isEmpty());
    }

    private List<ProcessHandle> witnesses() {
        return lock.children()
                .filter(child -> child.info().command().orElse("").endsWith("/cat"))
                .toList();
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(AdminNodes.TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private String read(String file) throws IOException {
        Path path = directory.resolve(file);
        return Files.exists(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
    }

    private void send(String signal, Target target) throws Exception {
        List<String> words = new ArrayList<>(List.of("bash", "-c", "kill -s \"$0\" -- \"$@\"", signal));
        words.add((target == Target.GROUP ? "-" : "") + lock.pid());
        if (target == Target.EVERY_PROCESS) {
            lock.descendants().forEach(process -> words.add(Long.toString(process.pid())));
        }
        new ProcessBuilder(words).start().waitFor();
    }

    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && !ProcessFacts.isZombie(process);
    }

    /** Returns the exit code of lock. */
    private int assertHeldUntilTheWorkerEnds(Duration watched) throws Exception {
        CompletableFuture<Lease> next = member.lock("a").request(LONG);
        Awaitility.await()
                .during(watched)
                .atMost(watched.plusSeconds(5))
                .until(() -> !next.isDone() && runs(worker) && runs(lock));
        Files.createFile(directory.resolve("finish"));
        next.get(30, TimeUnit.SECONDS).close();
        assertThat(runs(worker)).isFalse();
        return shell.waitFor();
    }

    private int assertHeldUntilTheWorkerEnds() throws Exception {
        return assertHeldUntilTheWorkerEnds(Duration.ofMillis(1500));
    }

    @Test
    void afterATimeoutTheLockWaitsForAnOrphanWhichGetsOneSignal() throws Exception {
        begin("1h", SCRIPT);
        awaitWitness();
        send("TERM", Target.GROUP);
        assertThat(assertHeldUntilTheWorkerEnds()).isEqualTo(143);
        assertThat(read("signals")).isEqualTo("TERM\n");
    }

    /** Makes the witness as late as it can be on a busy machine. */
    private void stopWitness() {
        awaitWitness();
        ProcessHandle witness = witnesses().get(0);
        started.add(witness);
        ProcessTree.send("STOP", List.of(witness));
        await(() -> read("/proc/" + witness.pid() + "/status").contains("(stopped)"));
    }

    /** Java cannot catch this signal, so only the witness shows it. */
    @Test
    @Tag("search")
    void aSignalThatTheWitnessShowsLateDoesNotFreeTheLock() throws Exception {
        begin("1h", SCRIPT);
        stopWitness();
        send("RTMIN+3", Target.GROUP);
        await(() -> !runs(lock) || read("err").contains("the command has ended after a signal"));
        assertThat(assertHeldUntilTheWorkerEnds()).isZero();
    }

    @Test
    @Tag("search")
    void aSignalThatTheWitnessShowsLateIsNotSentAgain() throws Exception {
        begin("1h", SCRIPT);
        stopWitness();
        send("TERM", Target.GROUP);
        assertThat(assertHeldUntilTheWorkerEnds()).isEqualTo(143);
        assertThat(read("signals")).isEqualTo("TERM\n");
    }

    @Test
    @Tag("search")
    void aStoppedWitnessDoesNotKeepTheLockForADaemon() throws Exception {
        begin("1h", "bash worker.sh & while [ ! -e end ] && [ -e worker.sh ]; do sleep 0.05; done");
        stopWitness();
        Files.createFile(directory.resolve("end"));
        await(() -> !runs(lock));
        assertThat(shell.waitFor()).isZero();
        assertThat(runs(worker)).isTrue();
    }

    static Stream<Arguments> signalsAndTargets() {
        return SIGNALS.stream().flatMap(signal -> Stream.of(Target.values()).map(to -> Arguments.of(signal, to)));
    }

    @Tag("search")
    @ParameterizedTest
    @MethodSource("signalsAndTargets")
    void noSignalFreesTheLockWhileADescendantWorks(String signal, Target target) throws Exception {
        begin("1h", SCRIPT);
        awaitWitness();
        send(signal, target);
        int ending = List.of("HUP", "INT", "TERM").indexOf(signal);
        assertThat(assertHeldUntilTheWorkerEnds())
                .isEqualTo(ending < 0 ? 0 : List.of(129, 130, 143).get(ending));
        assertThat(read("signals")).isEqualTo(target != Target.MAIN ? signal + "\n" : ending < 0 ? "" : "TERM\n");
        assertThat(read("out")).isEmpty();
    }

    @Test
    @Tag("search")
    void anOrphanIsFoundInAnotherSessionAndWithoutItsEnvironment() throws Exception {
        begin("1h", "(setsid env -i PATH=\"$PATH\" bash worker.sh &); exec sleep 100");
        awaitWitness();
        send("TERM", Target.GROUP);
        assertThat(assertHeldUntilTheWorkerEnds()).isEqualTo(143);
        assertThat(read("signals")).isEqualTo("TERM\n");
    }

    @Test
    @Tag("search")
    void aSignalForLockAloneGoesOnToTheCommand() throws Exception {
        begin("1h", "exec bash worker.sh");
        send("USR2", Target.MAIN);
        await(() -> read("signals").equals("USR2\n"));
        assertThat(assertHeldUntilTheWorkerEnds()).isZero();
    }

    @Test
    @Tag("search")
    void aKilledCommandLeavesTheLockToItsDescendants() throws Exception {
        begin("1h", SCRIPT);
        worker.parent().orElseThrow().destroyForcibly();
        assertThat(assertHeldUntilTheWorkerEnds()).isEqualTo(137);
        assertThat(read("err")).contains("the lock is held until these processes have ended");
    }

    @Test
    @Tag("search")
    void aCommandThatEndsByItselfMayLeaveADaemon() throws Exception {
        begin("1h", "bash worker.sh & exit 3");
        assertThat(shell.waitFor()).isEqualTo(3);
        assertThat(member.lock("a").acquire(LONG).held()).isTrue();
        assertThat(runs(worker)).isTrue();
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"TSTP", "TTIN"})
    void aTerminalCannotSuspendTheRenewals(String signal) throws Exception {
        begin("5s", SCRIPT);
        send(signal, Target.GROUP);
        assertThat(assertHeldUntilTheWorkerEnds(Duration.ofSeconds(7))).isZero();
    }

    /** A terminal stops the whole group each time that a job in the background tries to use it. */
    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"TSTP", "TTIN", "TTOU"})
    void aJobThatIsStoppedAgainAndAgainLeavesNoProcessesBehind(String signal) throws Exception {
        begin("1h", "for round in {1..12}; do kill -s " + signal + " 0; done; exec bash worker.sh");
        lock.children().forEach(started::add);
        await(() -> lock.children()
                .allMatch(child -> child.equals(worker) || witnesses().contains(child)));
        send("TERM", Target.MAIN);
        await(() -> read("signals").equals("TERM\n"));
        assertThat(assertHeldUntilTheWorkerEnds()).isEqualTo(143);
    }

    /** A job that catches the signal of its terminal tries again at once. */
    @Test
    @Tag("search")
    void aFloodOfSignalsStartsOnlyAFewProcessesPerSecond() throws Exception {
        spawn("1h", """
                trap '' TTIN; touch begun
                for round in {1..500}; do kill -s TTIN 0; sleep 0.001; done
                exec bash worker.sh""");
        await(() -> Files.exists(directory.resolve("begun")));
        long begin = System.nanoTime();
        Set<ProcessHandle> children = ConcurrentHashMap.newKeySet();
        await(() -> {
            lock.children().forEach(children::add);
            return Files.exists(directory.resolve("worker"));
        });
        long seconds = Duration.ofNanos(System.nanoTime() - begin).toSeconds();
        started.addAll(children);
        assertThat((long) children.size()).isLessThan(20 + 6 * seconds);
        worker = awaitProcess("worker");
        assertThat(assertHeldUntilTheWorkerEnds()).isZero();
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void aWorkerThatNeverEndsIsKilledBeforeTheLockMovesOn(String signal) throws Exception {
        begin("5s", SCRIPT);
        awaitWitness();
        send(signal, Target.GROUP);
        assertThat(member.lock("a").acquire(LONG).held()).isTrue();
        assertThat(runs(worker)).isFalse();
        assertThat(read("signals")).isEqualTo(signal.equals("INT") ? "INT\nTERM\n" : "TERM\n");
    }

    @Test
    @Tag("search")
    void aCandidateThatGetsASignalGivesUpItsPlace() throws Exception {
        try (Lease held = member.lock("a").acquire(LONG)) {
            spawn("1h", "touch ran");
            await(() -> LockTable.of(node).list("", 1).get(0).waiters() == 1);
            send("USR2", Target.MAIN);
            assertThat(shell.waitFor()).isEqualTo(140);
        }
        assertThat(member.lock("a").acquire(LONG).held()).isTrue();
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @Test
    @Tag("search")
    void theAdvisedLocalePassesAnArgumentOn() throws Exception {
        List<String> words = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" \"$(printf '\\303\\244')\"", "-"));
        words.addAll(lockWith("1h"));
        ProcessBuilder builder = builder(words, "echo");
        builder.environment().put("LC_ALL", "C");
        assertThat(builder.start().waitFor()).isEqualTo(ExitCode.UNUSABLE);
        builder.environment().put("LC_ALL", read("err").replaceFirst("(?s).*for instance (\\S+).*", "$1"));
        assertThat(builder.start().waitFor()).isZero();
        assertThat(Files.readAllBytes(directory.resolve("out"))).containsExactly(0xC3, 0xA4, '\n');
    }

    @Test
    void theJobGetsTheEnvironmentOfTheCaller() throws Exception {
        assertEnvironmentArrives(lockWith("1h"));
    }

    @Test
    @Tag("search")
    void theLauncherOfTheSourcesPassesTheEnvironmentOnToo() throws Exception {
        Files.writeString(
                directory.resolve("quorate"),
                Files.readString(Path.of("../../quorate"))
                        .replace("io.quorate.examples.cli.AllCommands", Main.class.getName()));
        Files.createFile(directory.resolve("pom.xml"));
        Files.createFile(Files.createDirectory(directory.resolve(".mvn")).resolve("maven.config"));
        Path target = Files.createDirectories(directory.resolve("examples/target"));
        Files.writeString(target.resolve("quorate.classpath"), "built");
        assertEnvironmentArrives(List.of("bash", "quorate", "lock", "--connect", address, "a", "--"));
    }

    private void assertEnvironmentArrives(List<String> launcher) throws Exception {
        ProcessBuilder builder = builder(launcher, "cat", "/proc/self/environ");
        for (String name :
                "version home file java tuning target a.b BASH_FUNC_f%% IFS OPTIND OLDPWD _".split(" ", -1)) {
            builder.environment().put(name, name.equals("OPTIND") ? "7" : "() { two\nlines = ; }");
        }
        builder.environment().put("JAVA_OPTS", "-XX:+UseG1GC");
        builder.environment().put("large", "x".repeat(100_000));
        builder.environment().remove("PWD");
        List<String> wanted = new ArrayList<>();
        builder.environment().forEach((name, value) -> wanted.add(name + "=" + value));
        assertThat(builder.start().waitFor()).as(read("err")).isZero();
        assertThat(Files.readString(directory.resolve("out")).split("\0", 0))
                .filteredOn(entry -> !entry.startsWith("QUORATE_FENCING_NUMBER="))
                .containsExactlyInAnyOrderElementsOf(wanted);
    }
}
