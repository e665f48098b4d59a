package io.quorate.cli;

import io.quorate.api.Client;
import io.quorate.api.StartException;
import io.quorate.cli.Answer.Outcome;
import io.quorate.coordination.internal.LeaseEnding;
import io.quorate.coordination.internal.LockTable;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "locks",
        description = {
            "Lists the held locks, or ends the lease of a dead holder.",
            "",
            "--end watches the holder for 25 seconds, and refuses if it renews its lease. A holder that is paused or cut"
                    + " off looks dead, and may go on working beside its successor. Check its process first.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the locks were listed, or the lease has ended",
            "1:refused: the holder is alive, has another number, or needs --force",
            "2:the command line or the certificate cannot be used, or the cluster refuses this client",
            "4:no node answers",
            "5:it is unknown if the lease has ended; the same command can be repeated",
            "6:the cluster does not serve now; nothing was changed",
        })
final class LocksCommand implements Callable<Integer> {
    private static final int MAX_LOCKS = 1_000_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private final LockConnection connection = new LockConnection();

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Lists only names that begin with this text, such as role/ or lock/backup.")
    private String prefix = "";

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "1000",
            description = "The greatest number of locks to list. Default: 1000.")
    private int limit;

    @Option(
            names = "--end",
            paramLabel = "NAME",
            description = "Ends a lease of this lock, named as in the list, such as lock/backup. Needs --number.")
    private String ended;

    @Option(names = "--number", paramLabel = "N", description = "The fencing number of the lease to end.")
    private Long number;

    @Option(
            names = "--force",
            description = "Also ends a lease whose holder cannot be watched, such as that of ShedLock.")
    private boolean force;

    @Option(names = "--json", description = "Prints one JSON object per line.")
    private boolean json;

    private static final class RealClock implements LeaseEnding.Clock {
        @Override
        public long millis() {
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        }

        @Override
        public void pause(long millis) throws InterruptedException {
            TimeUnit.MILLISECONDS.sleep(millis);
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        check();
        AnswerPrinter printer = new AnswerPrinter(spec.commandLine(), json);
        try (Client<?> client = connection.connect(spec.commandLine())) {
            LockTable table = LockTable.of(client);
            return printer.print(
                    ended == null ? LockAnswers.list(table.list(prefix, limit + 1), limit) : end(table, printer));
        } catch (StartException e) {
            Outcome outcome = e.subject() == StartException.Subject.ADDRESS ? Outcome.UNREACHABLE : Outcome.UNUSABLE;
            return printer.print(Answer.failed(outcome, LockConnection.explain(e)));
        } catch (LockTable.Failure e) {
            return printer.print(Answer.failed(e.isPermanent() ? Outcome.UNUSABLE : Outcome.TRY_AGAIN, e.getMessage()));
        }
    }

    private void check() {
        UsageException.check(
                limit > 0 && limit <= MAX_LOCKS, "--limit must be between 1 and " + MAX_LOCKS + ", not " + limit);
        if (ended == null) {
            UsageException.check(number == null && !force, "--number and --force need --end NAME");
            return;
        }
        UsageException.check(prefix.isEmpty(), "--prefix is for the list; leave it out with --end");
        UsageException.check(
                Stream.of("lock/", "role/", "shedlock/").anyMatch(ended::startsWith),
                "--end needs the name as the list shows it, beginning with lock/, role/ or shedlock/");
        UsageException.check(
                number != null && number > 0,
                "--end needs --number with the fencing number from the list, so that it cannot end a later lease");
    }

    private Answer end(LockTable table, AnswerPrinter printer) throws InterruptedException {
        Runnable watching = () -> printer.progress(
                "watching", "the lease ends if its holder is silent for " + LeaseEnding.SILENCE_MILLIS / 1_000 + " s");
        return LockAnswers.ending(
                ended, number, new LeaseEnding(table, new RealClock(), ended, number).run(force, watching));
    }
}
