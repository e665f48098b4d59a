package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.testkit.FreePorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs real commands under the locks of a node in this process. */
@Tag("process")
class LockCommandTest extends LockCommandCase {
    private static final Duration LONG = Duration.ofHours(1);

    private static final class Shop {
        private long orders;
    }

    record Order(long amount) implements Command<Shop, Long> {
        @Override
        public Long apply(Shop shop, Context context) {
            shop.orders += amount;
            return shop.orders;
        }
    }

    @Test
    void theCommandGetsItsArgumentsAndTheFencingNumber() throws Exception {
        start();
        Lease before = member.lock("a").acquire(LONG);
        before.close();
        Path file = directory.resolve("out");
        List<String> odd = List.of(
                "", "a  b", "*", "$HOME", "${sys:user.dir}", "\"q\"", "@" + file, "--", "--help", "--wait", "x,y");
        String script = "printf '%s\\n' \"$QUORATE_FENCING_NUMBER\" \"$@\" > \"$0\"; exit 9";
        lock(
                9,
                "--lease 3600 a --",
                Stream.concat(Stream.of("sh", "-c", script, file.toString()), odd.stream())
                        .toArray(String[]::new));

        List<String> lines = Files.readAllLines(file);
        assertThat(lines.subList(1, lines.size())).isEqualTo(odd);
        assertThat(Long.parseLong(lines.get(0)))
                .isStrictlyBetween(
                        before.number(), member.lock("a").acquire(LONG).number());
    }

    @Test
    void aTakenLockKeepsTheCommandFromStarting() throws InterruptedException {
        start();
        Path file = directory.resolve("ran");
        try (Lease held = member.lock("a").acquire(LONG)) {
            assertThat(lock(75, "--lease 3600 --wait 0 a -- touch", file.toString()))
                    .contains("the lock 'a' is taken");
            assertThat(lock(75, "--lease 3600 --wait 1 a -- touch", file.toString()))
                    .contains("the lock 'a' is taken");
        }
        assertThat(file).doesNotExist();
        assertThat(lock(127, "--lease 3600 --wait 30 a --", file.toString())).contains("Cannot run program");
        lock(0, "--wait 0 a -- true");
    }

    @ParameterizedTest
    @CsvSource({"124, '', timeout 0.01 sleep 9", "141, nohup, exit 141", "143, '', exit 143", "137, setsid, exit 137"})
    void aScriptThatLeavesAServiceGivesTheLockUp(int exitCode, String detach, String end) throws Exception {
        start();
        Path file = directory.resolve("service");
        lock(
                exitCode,
                "a -- sh -c",
                detach + " sleep 100 > /dev/null 2>&1 & echo $! > \"$0\"; " + end,
                file.toString());
        assertThat(runs(awaitChild(file))).isTrue();
        lock(0, "--wait 0 a -- true");
    }

    @Test
    void aProgramThatIsNotExecutableHasItsOwnExitCode() throws Exception {
        start();
        Path file = Files.writeString(directory.resolve("my=job 1"), "exit 7");
        assertThat(lock(126, "a --", directory.toString())).contains("not a file");
        assertThat(lock(127, "a -- no-such-program")).contains("not on the PATH");
        String advice = lock(126, "a --", file.toString()).replaceFirst("(?s).*; run: ", "");
        assertThat(new ProcessBuilder("sh", "-c", advice).start().waitFor()).isZero();
        lock(7, "--lease 1m30s --wait 500ms a --", file.toString());
    }

    @Test
    void aWaitEndsWithTheAnswerOfTheCluster() throws Exception {
        start();
        lock(0, "--connect", FreePorts.address() + " " + FreePorts.address() + ", ,", "a", "--", "true");
        lock(0, "--wait 1ms a -- true"); // The wait is over before the cluster can answer.
        try (Lease held = member.lock("a").acquire(LONG)) {
            assertThat(member.lock("a").tryAcquire(LONG, Duration.ofMillis(1))).isEmpty();
            assertThat(member.lock("a").tryAcquire(LONG, Duration.ofMillis(200)))
                    .isEmpty();
        }
        assertThat(member.lock("a").tryAcquire(LONG, LONG)).isPresent(); // No place was left in the queue.
    }

    @Tag("search")
    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void withoutAQuorumTheLockIsNotCalledTaken(String wait) {
        String other = FreePorts.address();
        String settings = "clients.allow.anonymous = [coordination], members.n2 = \"" + other + "\"";
        start(Coordination.MACHINE, settings);
        try (Replica<?> second = Quorate.start(
                ConfigFactory.parseString("quorate { cluster = locks, node = n2, protocol = raft, members.n1 = \""
                        + address + "\", storage-file.directory = "
                        + ConfigUtil.quoteString(directory.resolve("n2").toString()) + "\n" + settings + "}"),
                Coordination.MACHINE)) {
            lock(0, "other -- true");
        }
        assertThat(lock(69, "--lease 1h --wait " + wait + " a -- true")).contains("has not answered");
    }

    @Test
    void anApplicationNeedsTheNumberOfItsPart() {
        start(
                StateMachine.of(Shop::new).command(1, Order.class).version(2).with(100, Coordination.MACHINE),
                "clients.allow.anonymous = [coordination]");
        lock(0, "--part 100 a -- true");
        assertThat(lock(2, "a -- true")).contains("--part N");
        assertThat(lock(2, "--part 7 a -- true")).contains("--part N");
    }

    @Test
    void aCertificateDecidesAboutTheRights() {
        Path certs = directory.resolve("certs");
        execute("certs", certs.toString(), "n1", "--client", "cron,audit", "--cluster", "locks");
        start(
                Coordination.MACHINE,
                "clients.allow { cron = [coordination], audit = [Count] }, transport-tcp.tls.directory = "
                        + ConfigUtil.quoteString(certs.resolve("n1").toString()));
        lock(
                0,
                "--connect " + FreePorts.address() + " --tls",
                certs.resolve("cron").toString(),
                "a",
                "--",
                "true");
        assertThat(lock(2, "--tls", certs.resolve("audit").toString(), "a", "--", "true"))
                .contains("lacks the right");
        assertThat(lock(2, "a -- true")).contains("uses another secret or CA", "Give it its certificate");
    }

    @Test
    void theCommandLineIsChecked() {
        assertThat(lock(2, "a --")).contains("NAME -- COMMAND");
        assertThat(lock(2, "a ls")).contains("NAME -- COMMAND");
        assertThat(lock(2, "-- a ls")).contains("NAME -- COMMAND");
        assertThat(lock(2, "--lease 4 a -- ls --json")).startsWith("quorate: --lease must be at least 5");
        assertThat(lock(2, "--wait -1 a -- ls")).contains("--wait must be");
        assertThat(lock(2, "--lease 4999ms a -- ls")).contains("at least 5 seconds, not 4999ms");
        assertThat(lock(2, "--lease 1M a -- ls")).contains("'1M' is not a duration", "5m");
        assertThat(lock(2, "--lease 99999999999999999999 a -- ls")).contains("--lease");
        assertThat(lock(2, "--part 0 a -- ls")).contains("--part must be");
        assertThat(lock(2, "--connect nowhere a -- ls")).contains("not host:port");
        assertThat(lock(2, "a -- ls", Character.toString(0xFFFD))).contains("LC_ALL");
    }

    @Test
    void theCommandHasTheStreamsAndEndsWithSigterm() throws Exception {
        start();
        String script =
                "trap 'echo ended >&2; exit' TERM; sleep 80 > /dev/null 2>&1 & read -r line; echo \"$line\"; wait";
        Process lock = spawn("--lease 3600 a -- sh -c", script);
        lock.getOutputStream().write("hello\n".getBytes(StandardCharsets.UTF_8));
        lock.getOutputStream().flush();
        assertThat(lock.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("hello");
        List<ProcessHandle> descendants = lock.children()
                .filter(child -> child.info().commandLine().orElse("").contains("read -r line"))
                .flatMap(child -> Stream.concat(Stream.of(child), child.descendants()))
                .toList();
        started.addAll(descendants);
        CompletableFuture<Boolean> overlap = member.lock("a")
                .request(LONG)
                .thenApply(lease -> descendants.stream().anyMatch(LockCommandCase::runs));

        lock.toHandle().destroy();
        assertThat(lock.waitFor()).isEqualTo(143);
        assertThat(lock.errorReader(StandardCharsets.UTF_8).lines()).contains("ended");
        assertThat(descendants).hasSize(2);
        assertThat(overlap.get(20, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void aProcessThatIgnoresSigtermIsKilledAlsoAsAnOrphan() throws Exception {
        Path file = directory.resolve("child");
        Process script = new ProcessBuilder("sh", "-c", STUBBORN, file.toString()).start();
        started.add(script.toHandle());
        ProcessHandle child = awaitChild(file);
        ProcessTree tree = new ProcessTree(script.toHandle());
        tree.terminate();
        tree.await(AdminNodes.TIMEOUT, script::isAlive);
        assertThat(directory.resolve("child.term")).exists();
        assertThat(runs(child)).isTrue();

        assertThat(tree.kill()).isEmpty();
        Awaitility.await().until(() -> !runs(child));
    }

    @Test
    @Tag("search")
    void afterSigkillTheCommandContinuesAndTheLockMovesOn() throws Exception {
        start();
        Path file = directory.resolve("child");
        Process lock = spawn("--lease 5 a -- sh -c", STUBBORN, file.toString());
        ProcessHandle child = awaitChild(file);
        lock.destroyForcibly();

        assertThat(member.lock("a").acquire(LONG).held()).isTrue();
        assertThat(runs(child)).isTrue();
    }

    @Test
    @Tag("search")
    void anAbsentClusterHasItsOwnExitCode() {
        assertThat(lock(69, "a -- true")).contains("no node has admitted the client");
    }
}
