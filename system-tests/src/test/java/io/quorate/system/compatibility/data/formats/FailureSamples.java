package io.quorate.system.compatibility.data.formats;

import io.quorate.api.CommandFailedException;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.format.Application;
import io.quorate.internal.messages.FailedAnswers;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.state.Applier;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.system.compatibility.data.formats.StoreSamples.Add;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Stream;

/** What commands that fail alone leave behind: verdicts, a snapshot with failures, the remembered rules, and the answer. */
final class FailureSamples {
    private static final Mark END = new Mark(3, 9);
    private static final StateMachine<StoreSamples.Total> MACHINE =
            StoreSamples.PART.failingAlone().version(2).migration((total, context) -> total.sum++);

    private static final Verdict OF_COMMAND =
            Verdict.failed(1, new CommandFailure(2, "the command Add", "a reason", "Add.java:1"));
    private static final Verdict OF_SWITCH = Verdict.failed(2, new CommandFailure(3, "the migration", "another", ""));

    private FailureSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(
                verdict("log/verdict-failed", OF_COMMAND),
                verdict("log/verdict-applied", Verdict.applied(300)),
                Sample.of(
                        "snapshot/with-failures",
                        skipped(),
                        applier -> LogSamples.snapshot(applier, END),
                        FailureSamples::load,
                        Format.SNAPSHOT_HEAD_WITH_FAILURES,
                        Format.CONFIGURATION),
                ApplicationSamples.shape("application/shape-with-rules", MACHINE),
                Sample.of(
                        "client/failed-alone",
                        new CommandFailedException(300, "a reason"),
                        failure -> FailedAnswers.of(1, failure).reason().getBytes(StandardCharsets.UTF_8),
                        bytes -> (CommandFailedException) FailedAnswers.exception(
                                new Failure(1, Cause.FAILED, new String(bytes, StandardCharsets.UTF_8)))));
    }

    private static Sample<Verdict> verdict(String name, Verdict verdict) {
        return Sample.of(name, verdict, Verdict::encode, bytes ->
                (Verdict) SystemEntry.find(ByteBuffer.wrap(bytes)).orElseThrow());
    }

    private static Applier skipped() {
        Application<?> application = new Application<>(MACHINE);
        EntryBlock block = new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, 1, SessionEntry.opening(new SessionBounds(500, 70_000)))
                .addOfSession(
                        LogSamples.ORIGIN,
                        2,
                        SessionEntry.command(1, 1, 0, application.commands().encode(new Add(5))))
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, SystemEntry.switchTo(2))
                .build();
        block.stamp(END.round());
        Applier applier = LogSamples.applier(application);
        applier.judge(Map.of(2L, OF_COMMAND, 3L, OF_SWITCH));
        applier.apply(block);
        return applier;
    }

    private static Applier load(byte[] bytes) {
        Applier applier = LogSamples.applier(new Application<>(MACHINE));
        applier.load(END, new ByteArrayInputStream(bytes));
        return applier;
    }
}
