package io.quorate.system.compatibility.data.formats;

import io.quorate.api.CommandFailedException;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.SystemEntry.Drop;
import io.quorate.internal.data.SystemEntry.Due;
import io.quorate.internal.data.SystemEntry.FailedTimerOrder;
import io.quorate.internal.data.SystemEntry.Refusal;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.data.Trust;
import io.quorate.internal.data.Trust.Rule;
import io.quorate.internal.format.Application;
import io.quorate.internal.messages.FailedAnswers;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionCommand;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.session.SessionSnapshot;
import io.quorate.internal.session.SessionTable;
import io.quorate.internal.state.Applier;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Mark;
import io.quorate.system.compatibility.data.formats.StoreSamples.Add;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What commands that fail alone leave behind: verdicts, refusals, drops, the marker, trust entries, snapshots, the remembered rules, and the answer. */
final class FailureSamples {
    private static final Mark END = new Mark(3, 9);
    private static final Mark AFTER_MARKER = new Mark(7, 9);
    private static final Mark AFTER_TRUST = new Mark(8, 9);
    private static final Mark AFTER_TIMER = new Mark(5, 9);
    private static final Trust TRUST =
            new Trust(Rule.FAIL, List.of(new Trust.NodeProcess(Values.N1, -5), new Trust.NodeProcess(Values.N2, 300)));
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
                        bytes -> load(bytes, END),
                        Format.SNAPSHOT_HEAD_WITH_FAILURES,
                        Format.CONFIGURATION),
                Sample.of("log/marker", new SystemEntry.Marker(), marker -> new byte[] {SystemEntry.MARKER}, bytes ->
                        (SystemEntry.Marker) find(bytes)),
                refusal("log/refusal-of-origin", Caller.of(LogSamples.ORIGIN)),
                refusal("log/refusal-of-session", Caller.ofSession(300)),
                Sample.of("log/drop", new Drop(List.of(299L, 400L)), Drop::encode, bytes -> (Drop) find(bytes)),
                Sample.of("log/command-with-deadline", withDeadline(), bytes -> bytes, FailureSamples::readDeadline),
                Sample.of("snapshot/session-with-drop", dropped(), FailureSamples::write, FailureSamples::readSessions),
                Sample.of(
                        "snapshot/with-marker",
                        marked(),
                        applier -> LogSamples.snapshot(applier, AFTER_MARKER),
                        bytes -> load(bytes, AFTER_MARKER),
                        Format.SNAPSHOT_HEAD_WITH_MARKER,
                        Format.CONFIGURATION),
                trust("log/trust", TRUST),
                trust("log/trust-stopping", new Trust(Rule.STOP, List.of())),
                trust("log/trust-dropping-timers", new Trust(Rule.FAIL_AND_DROP_TIMERS, List.of())),
                Sample.of(
                        "snapshot/with-trust",
                        trusting(),
                        applier -> LogSamples.snapshot(applier, AFTER_TRUST),
                        bytes -> load(bytes, AFTER_TRUST),
                        Format.SNAPSHOT_HEAD_WITH_TRUST,
                        Format.CONFIGURATION),
                Sample.of(
                        "log/timer-retry",
                        new Due(300, 301),
                        due -> SystemEntry.retry(due.number(), due.failedAt()),
                        bytes -> (Due) find(bytes)),
                Sample.of("log/failed-timer-order", new FailedTimerOrder(true, 300), FailedTimerOrder::encode, bytes ->
                        (FailedTimerOrder) find(bytes)),
                Sample.of(
                        "snapshot/with-failed-timer",
                        withFailedTimer(),
                        applier -> LogSamples.snapshot(applier, AFTER_TIMER),
                        bytes -> load(SampleState.MACHINE, bytes, AFTER_TIMER),
                        Format.SNAPSHOT_HEAD_WITH_TRUST,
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
        return Sample.of(name, verdict, Verdict::encode, bytes -> (Verdict) find(bytes));
    }

    private static Sample<Refusal> refusal(String name, Caller caller) {
        return Sample.of(name, new Refusal(299, 400, caller), Refusal::encode, bytes -> (Refusal) find(bytes));
    }

    private static byte[] withDeadline() {
        return SessionEntry.head(300, 1, 0, true, ByteBuffer.allocate(SessionEntry.HEAD))
                .array();
    }

    private static byte[] readDeadline(byte[] bytes) {
        SessionCommand head = new SessionCommand();
        return head.read(ByteBuffer.wrap(bytes)) && head.hasDeadline() ? bytes : new byte[0];
    }

    private static SessionSnapshot dropped() {
        SessionTable table = new SessionTable();
        SessionCommand head = new SessionCommand();
        table.open(300, new SessionBounds(500, 70_000));
        head.read(ByteBuffer.wrap(withDeadline()));
        table.keepDropped(head, 301);
        return table.kept();
    }

    private static byte[] write(SessionSnapshot sessions) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        sessions.write(out);
        return out.toByteArray();
    }

    private static SessionSnapshot readSessions(byte[] bytes) throws IOException {
        return SessionSnapshot.read(new ByteArrayInputStream(bytes));
    }

    private static Sample<Trust> trust(String name, Trust trust) {
        return Sample.of(name, trust, Trust::encode, bytes -> (Trust) find(bytes));
    }

    private static SystemEntry find(byte[] bytes) {
        return SystemEntry.find(ByteBuffer.wrap(bytes)).orElseThrow();
    }

    private static Applier withFailedTimer() {
        Application<?> application = new Application<>(SampleState.MACHINE);
        EntryBlock block = new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, TRUST.encode())
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, LogSamples.stamp(100))
                .add(LogSamples.ORIGIN, 1, application.commands().encode(new SampleState.Schedule()))
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, LogSamples.stamp(200))
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, SystemEntry.due(1))
                .build();
        block.stamp(AFTER_TIMER.round());
        Verdict failed = Verdict.failed(1, new CommandFailure(5, "the timer", "a reason", "Add.java:1"));
        Applier applier = LogSamples.applier(application);
        applier.judge(new Rulings(Map.of(5L, failed), List.of()));
        applier.apply(block);
        return applier;
    }

    private static Applier trusting() {
        EntryBlock block = new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, TRUST.encode())
                .build();
        block.stamp(AFTER_TRUST.round());
        Applier applier = marked();
        applier.apply(block);
        return applier;
    }

    /** The marker follows the two failures. Then one command is refused, and another one works. */
    private static Applier marked() {
        byte[] add = new Application<>(MACHINE).commands().encode(new Add(7));
        Refusal refusal = new Refusal(5, 5, Caller.of(LogSamples.ORIGIN));
        EntryBlock block = new EntryBlock.Builder()
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, new byte[] {SystemEntry.MARKER})
                .add(LogSamples.ORIGIN, 3, add)
                .add(LogSamples.ORIGIN, 4, add)
                .addOfSession(LogSamples.ORIGIN, SystemEntry.OF_LEADER, refusal.encode())
                .build();
        block.stamp(AFTER_MARKER.round());
        Applier applier = skipped();
        applier.judge(new Rulings(Map.of(6L, Verdict.applied(6)), List.of(refusal)));
        applier.apply(block);
        return applier;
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
        applier.judge(new Rulings(Map.of(2L, OF_COMMAND, 3L, OF_SWITCH), List.of()));
        applier.apply(block);
        return applier;
    }

    private static Applier load(byte[] bytes, Mark end) {
        return load(MACHINE, bytes, end);
    }

    private static Applier load(StateMachine<?> machine, byte[] bytes, Mark end) {
        Applier applier = LogSamples.applier(new Application<>(machine));
        applier.load(end, new ByteArrayInputStream(bytes));
        return applier;
    }
}
