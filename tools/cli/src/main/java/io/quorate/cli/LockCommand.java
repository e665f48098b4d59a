package io.quorate.cli;

import io.quorate.api.Client;
import io.quorate.api.StartException;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.LeaseLock;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "lock",
        customSynopsis = "quorate lock --connect=HOST:PORT [OPTIONS] NAME -- COMMAND...",
        description = {
            "Runs a command while it holds a lock of the cluster.",
            "",
            "The command finds the fencing number in QUORATE_FENCING_NUMBER. After a signal, the lock is held until the"
                    + " command and all its descendants have ended. If the lease is lost or this program gets SIGTERM, they"
                    + " get SIGTERM, and then SIGKILL. After kill -9 of this program, the command continues, and the lock"
                    + " goes to the next candidate when the lease has ended.",
            "",
            "SIGUSR1, SIGUSR2 and similar signals are passed on to the command alone. If only the command gets SIGKILL, or"
                    + " exits with 137, the lock is held until its descendants have ended, so use setsid for a daemon that"
                    + " does not need the lock.",
            "",
            "After Ctrl-Z, all processes continue, because a suspended holder would lose its lease. A command that reads the"
                    + " terminal from the background waits for fg and keeps the lock, although the shell shows it as running.",
            ""
        },
        exitCodeListHeading = "%nExit codes, besides that of the command:%n",
        exitCodeList = {
            "2:the command line or the certificate cannot be used, or the cluster refuses this client",
            "69:no node answers, or the cluster has not answered in time",
            "75:the lock is still taken after --wait",
            "76:the lease was lost, and the command was ended",
            "126:the command is not executable",
            "127:the command was not found",
            "129, 130, 143:ended by SIGHUP, Ctrl-C or SIGTERM",
        })
final class LockCommand implements Callable<Integer> {
    private static final int UNAVAILABLE = 69;
    private static final int TAKEN = 75;
    private static final int TERMINATED = 143;

    /** A tenth of it must be enough to end the command. */
    private static final int SHORTEST_LEASE_SECONDS = 5;

    /** Java puts this character in place of bytes that the charset of the locale lacks. */
    private static final char UNDECODABLE = 0xFFFD;

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the lock, as for Coordination.lock.")
    private String name;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "The program and its arguments. No shell reads them.")
    private List<String> command = new ArrayList<>();

    @Mixin
    private final LockConnection connection = new LockConnection();

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            defaultValue = "30",
            converter = TypedDuration.Seconds.class,
            description = "The time for which the lock outlasts a silent holder, in seconds or with a unit, such as 2m;"
                    + " at least 5s. Default: 30s.")
    private Duration duration;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = TypedDuration.Seconds.class,
            description = "The longest time to wait for another holder; 0 for not at all. Default: no limit.")
    private Duration wait;

    @Override
    public Integer call() {
        check();
        Signals signals = new Signals(Main.ownsProcess(spec.commandLine()));
        int exitCode = connectAndRun(signals);
        return signals.ending().map(Signals.Caught::exitCode).orElse(exitCode);
    }

    private int connectAndRun(Signals signals) {
        InterruptOnExit exit = new InterruptOnExit();
        try (exit;
                Client<?> client = connection.connect(spec.commandLine());
                Coordination coordination = Coordination.of(client)) {
            return run(JobStarter.ofThisMachine(), coordination.lock(name), signals);
        } catch (StartException e) {
            return signals.ending().isPresent()
                    ? TERMINATED
                    : fail(
                            e.subject() == StartException.Subject.ADDRESS ? UNAVAILABLE : ExitCode.UNUSABLE,
                            LockConnection.explain(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return TERMINATED;
        }
    }

    private void check() {
        List<String> all = spec.commandLine().getParent().getParseResult().originalArgs();
        UsageException.check(
                !command.isEmpty() && Main.own(all).size() + 1 + command.size() == all.size(),
                "write the name of the lock, then --, and then the command: lock --connect HOST:PORT NAME -- COMMAND."
                        + " Write several addresses with commas and without spaces");
        UsageException.check(
                all.stream().allMatch(argument -> argument.indexOf(UNDECODABLE) < 0),
                "an argument has characters that the locale lacks, so it cannot be passed on unchanged; set LC_ALL to a"
                        + " locale with its encoding, for instance C.UTF-8");
        UsageException.check(!name.isEmpty(), "the name of the lock is empty");
        UsageException.check(
                duration.toSeconds() >= SHORTEST_LEASE_SECONDS,
                "--lease must be at least " + SHORTEST_LEASE_SECONDS + " seconds, not " + TypedDuration.text(duration));
        UsageException.check(
                duration.toSeconds() <= Integer.MAX_VALUE, "--lease must be at most " + Integer.MAX_VALUE + " seconds");
        if (wait != null && wait.isNegative()) {
            throw new UsageException("--wait must be 0 or more, not " + TypedDuration.text(wait));
        }
    }

    private int run(JobStarter starter, LeaseLock lock, Signals signals) throws InterruptedException {
        Optional<Lease> lease;
        try {
            lease = wait == null ? Optional.of(lock.acquire(duration)) : lock.tryAcquire(duration, wait);
        } catch (IllegalStateException e) {
            return e.getCause() instanceof TimeoutException
                    ? fail(UNAVAILABLE, "the command was not started, because " + e.getMessage())
                    : fail(ExitCode.UNUSABLE, e.getMessage() + LockConnection.ADVICE_ON_PART);
        }
        return lease.isPresent()
                ? new LeasedProcess(lease.get(), duration, signals, this::complain).run(starter, command)
                : fail(TAKEN, "the lock '" + name + "' is taken, so the command was not started");
    }

    private int fail(int exitCode, String reason) {
        complain(reason);
        return exitCode;
    }

    private void complain(String text) {
        PrintWriter err = spec.commandLine().getErr();
        err.println("quorate: " + AnswerPrinter.printable(text));
        err.flush();
    }
}
