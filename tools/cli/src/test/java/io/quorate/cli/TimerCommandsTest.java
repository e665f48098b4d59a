package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "A timer whose command throws" in docs/troubleshooting.md. */
@Tag("slow")
class TimerCommandsTest {
    private static final StateMachine<Till> MACHINE = StateMachine.of(Till::new)
            .command(1, Deposit.class)
            .command(2, ChargeSoon.class)
            .command(3, Charge.class);

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();

    static final class Till {
        int cents;
    }

    record Deposit(int cents) implements Command<Till, Integer> {
        @Override
        public Integer apply(Till till, Context context) {
            return till.cents += cents;
        }
    }

    record ChargeSoon(int cents) implements Command<Till, Long> {
        @Override
        public Long apply(Till till, Context context) {
            return context.after(Duration.ZERO, new Charge(cents));
        }
    }

    record Charge(int cents) implements Command<Till, Void> {
        @Override
        public Void apply(Till till, Context context) {
            till.cents -= cents;
            if (till.cents < 0) {
                throw new IllegalStateException("overdrawn");
            }
            return null;
        }
    }

    @Test
    void theOperatorRetriesOneTimerAndDropsTheRest() throws IOException {
        Path shop = file("shop", "");
        try (Replica<Till> node = start(shop)) {
            long small = fail(node, 10);
            fail(node, 777);
            assertThat(admin(ExitCode.OK, "status")).contains("timer " + small + " has failed", "Charge[cents=777]");
            assertThat(admin(ExitCode.UNUSABLE, "retry-timer", "0")).contains("give a timer's number, or all");
            assertThat(admin(ExitCode.FAILED, "retry-timer", 99)).contains("no failed timer with the number 99");

            node.propose(new Deposit(100)).join().orThrow();
            assertThat(admin(ExitCode.OK, "retry-timer", small)).contains("to be retried: 1");
            await(() -> cents(node) == 90);

            assertThat(admin(ExitCode.FAILED, "drop-timer", "all")).contains("--yes");
            admin(ExitCode.OK, "drop-timer", "all", "--yes", "--dry-run");
            assertThat(admin(ExitCode.OK, "drop-timer", "all", "--yes")).contains("dropped: 1");
            await(() -> node.metrics().value(Metric.TIMER_FAILED) == 0);
        }
        assertThat(run(ExitCode.OK, "log", "entries", "--config", shop, "--details", "--json"))
                .contains("timer-order", "retry-timer 1", "drop-timer all", "\"retries\"");
    }

    @Test
    void aRestoredCopyRetriesAFailedTimerOnlyWithoutHoldTimers() throws IOException {
        Path backup = directory.resolve("shop.backup");
        try (Replica<Till> node = start(file("shop", ""))) {
            fail(node, 10);
            node.propose(new Deposit(100)).join().orThrow();
            admin(ExitCode.OK, "backup", backup);
        }
        Path copy = file("copy", "hold-timers = true");
        run(ExitCode.OK, "restore", backup, "--copy", "--config", copy);
        try (Replica<Till> node = start(copy)) {
            // The leader would name nobody, and retry the timer, before it names itself.
            await(() -> node.metrics().value(Metric.TIMER_FAILED) == 1
                    && node.metrics().value(Metric.VERDICTS_NEEDED) == 0);
            assertThat(cents(node)).isEqualTo(100);
        }
        try (Replica<Till> node = start(file("copy", ""))) {
            await(() -> cents(node) == 90);
        }
    }

    private long fail(Replica<Till> node, int cents) {
        long timer = node.propose(new ChargeSoon(cents)).join().orThrow();
        await(() -> node.metrics().value(Metric.COMMANDS_THROWN) == timer);
        return timer;
    }

    private static int cents(Replica<Till> node) {
        return node.read(till -> till.cents).join().orThrow();
    }

    private Path file(String cluster, String settings) throws IOException {
        Path file = directory.resolve(cluster + ".conf");
        return Files.writeString(
                file,
                "quorate { cluster = " + cluster + ", node = n1, protocol = raft, members.n1 = \"" + address
                        + "\", storage-file.directory = \"" + file.toString().replace('\\', '/') + ".data\"\n"
                        + settings + " }");
    }

    private static Replica<Till> start(Path file) {
        Replica<Till> node = Quorate.start(file, MACHINE);
        await(() -> node.status().canServe());
        return node;
    }

    private String admin(int exitCode, Object... words) {
        return run(
                exitCode,
                Stream.concat(Stream.of("admin", "--connect", address), Stream.of(words))
                        .toArray());
    }

    private static String run(int exitCode, Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        String[] line = Stream.of(words).map(Object::toString).toArray(String[]::new);
        assertThat(Main.commandLine().setOut(both).setErr(both).execute(line))
                .as("%s", text)
                .isEqualTo(exitCode);
        return text.toString();
    }

    private static void await(Callable<Boolean> done) {
        Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(AdminNodes.TIMEOUT)
                .until(done);
    }
}
