package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Context;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.internal.Tasks;
import io.quorate.internal.command.CommandPath;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.Trust;
import io.quorate.internal.format.Application;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionCommand;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.session.SessionSnapshot;
import io.quorate.internal.session.SessionTable;
import io.quorate.internal.session.SessionVerdict;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Origin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a probe finds, and what a drop does. The session has the number 2, and the entries of each test begin at index 3. */
class ProbeTest {
    private static final Member SELF = new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1");
    private static final Origin OWN = new Origin(SELF.id(), 1);
    private static final long SESSION = 2;

    private final Application<Counter> application =
            new Application<>(StateMachine.of(Counter::new).failingAlone().command(1, Add.class));
    private final Tasks loop = new Tasks();
    private final CommandPath path =
            CommandPath.of(SELF.id(), OWN.start(), new ReplicaLimits(true, 9, 99_999, 99, 99, 0, 0, 0), loop);
    private final Applier applier = new Applier(SELF.id(), SELF.incarnation(), OWN.start(), application, path.open());
    private final EntryBlock.Builder entries = new EntryBlock.Builder();
    private final List<CompletableFuture<Outcome<Object>>> outcomes = new ArrayList<>();
    private long nanos;

    static final class Counter {
        int sum;
    }

    /** An amount of 0 starts a timer that throws. */
    record Add(int amount) implements Command<Counter, Integer> {
        @Override
        public Integer apply(Counter counter, Context context) {
            counter.sum += amount;
            if (amount < 0) {
                throw new IllegalArgumentException("a negative amount");
            } else if (amount == 0) {
                context.after(Duration.ZERO, new Add(-1));
            }
            return counter.sum;
        }
    }

    @BeforeEach
    void openSession() {
        applier.state().begin(Configuration.genesis("toy", List.of(SELF)), List.of(), Long.MAX_VALUE);
        byte[] opening = SessionEntry.opening(SessionBounds.DEFAULT);
        applier.apply(new EntryBlock.Builder()
                .addOfSession(OWN, SystemEntry.OF_LEADER, new byte[] {SystemEntry.MARKER})
                .addOfSession(OWN, propose(opening), opening)
                .build());
    }

    private long propose(byte[] payload) {
        outcomes.add(path.propose(payload, 1));
        loop.runAll();
        return outcomes.size();
    }

    private void add(int... amounts) {
        for (int amount : amounts) {
            byte[] command = application.commands().encode(new Add(amount));
            entries.add(OWN, propose(command), command);
        }
    }

    private byte[] inSession(long number, int amount, boolean hasDeadline) {
        byte[] command = application.commands().encode(new Add(amount));
        return SessionEntry.head(
                        SESSION, number, 0, hasDeadline, ByteBuffer.allocate(SessionEntry.HEAD + command.length))
                .put(command)
                .array();
    }

    private void addInSession(long number, int amount, boolean hasDeadline) {
        byte[] entry = inSession(number, amount, hasDeadline);
        entries.addOfSession(OWN, propose(entry), entry);
    }

    /** The first entry must throw. */
    private ProbeRun probe(long nanosPerEntry) {
        EntryBlock block = entries.build();
        applier.beginTrial();
        assertThatThrownBy(() -> applier.apply(block)).isInstanceOf(Thrown.class);
        return ProbeRun.run(applier, List.of(block), Rulings.NONE, () -> nanos += nanosPerEntry);
    }

    private int sumAfterDropping(Long... indexes) {
        applier.judge(new Rulings(Map.of(), List.of(), Set.of(indexes)));
        applier.apply(entries.build());
        return application.ask(counter -> counter.sum);
    }

    /** Release 0.10.0 can read neither a drop nor a command with a deadline. */
    @Test
    void probesBeginWithTheFirstTrustEntry() {
        assertThat(applier.state().isProbed()).isFalse();
        entries.addOfSession(OWN, SystemEntry.OF_LEADER, new Trust(Trust.Rule.FAIL, List.of()).encode());
        applier.apply(entries.build());
        assertThat(applier.state().isProbed()).isTrue();
    }

    @Test
    void aProbeFindsTheCommandsThatThrowButNoTimer() {
        add(-1, 0, -2);
        entries.addOfSession(OWN, SystemEntry.OF_LEADER, SystemEntry.due(1));
        add(-3, 1);
        ProbeRun probe = probe(0);

        assertThat(application.<Integer>ask(counter -> counter.sum)).isEqualTo(-6);
        assertThat(probe.thrown()).containsExactly(5L, 7L);
        assertThat(probe.last()).isEqualTo(8);
    }

    @Test
    void aProbeGoesOnBehindTheFailuresOfASession() {
        addInSession(1, -1, true);
        addInSession(2, -1, true);
        addInSession(3, 1, false);
        addInSession(4, -1, false);
        addInSession(5, -1, false);
        ProbeRun probe = probe(0);

        assertThat(probe.thrown()).containsExactly(4L, 6L, 7L);
        assertThat(probe.firstToRepeat()).isEqualTo(6);
    }

    @Test
    void aProbeEndsAfterItsTime() {
        add(-1, -1, -1, -1, -1);
        ProbeRun probe = probe(40_000_000);

        assertThat(probe.thrown()).containsExactly(4L, 5L);
        assertThat(probe.last()).isEqualTo(5);
    }

    @Test
    void aProbeEndsBeforeAnUnreadableCommandAndDegradesNothing() {
        add(-1, -1);
        entries.add(OWN, 9, new byte[] {99});
        ProbeRun probe = probe(0);

        assertThat(probe.thrown()).containsExactly(4L);
        assertThat(probe.last()).isEqualTo(4);
        assertThat(applier.state().failure()).isEmpty();
    }

    @Test
    void aProbeShowsNothingToCallersAndSubscribers() {
        add(-1, 1);
        addInSession(1, 1, true);
        addInSession(1, 1, true);
        assertThat(probe(0).last()).isEqualTo(6);
        assertThat(applier.takeExceptions()).isEmpty();

        applier.beginReplay();
        applier.endReplay();
        applier.beginTrial();
        applier.confirmTrial();
        assertThat(outcomes.subList(1, 5)).noneMatch(CompletableFuture::isDone);
    }

    /** The next leader may lack the drop, and apply the command. */
    @Test
    void aDropIsAnsweredOnlyAtTheConfirmation() {
        add(1, 10);
        applier.beginTrial();
        assertThat(sumAfterDropping(3L)).isEqualTo(10);
        assertThat(outcomes.get(1)).isNotDone();

        applier.confirmTrial();
        assertThat(outcomes.get(1)).isCompletedWithValueMatching(Outcome.Dropped.class::isInstance);
        assertThat(applier.takeExceptions()).containsOnlyKeys(3L);
    }

    @Test
    void aDroppedCommandWithADeadlineUsesUpItsSequence() throws IOException {
        addInSession(1, 1, true);
        addInSession(2, 10, true);
        addInSession(1, 1, true);
        assertThat(sumAfterDropping(3L)).isEqualTo(10);
        assertThat(applier.takeExceptions()).containsOnlyKeys(3L, 5L);

        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        applier.state().sessions.kept().write(snapshot);
        SessionTable loaded = new SessionTable();
        loaded.become(SessionSnapshot.read(new ByteArrayInputStream(snapshot.toByteArray())));
        SessionCommand repeated = new SessionCommand();
        assertThat(repeated.read(ByteBuffer.wrap(inSession(1, 1, true)))).isTrue();
        assertThat(loaded.judge(repeated)).contains(SessionVerdict.Refusal.DROPPED);
    }

    @Test
    void aDropLeavesNoGapInASessionWithoutDeadlines() {
        addInSession(1, 1, false);
        addInSession(2, 10, false);
        addInSession(1, 1, false);
        assertThat(sumAfterDropping(3L)).isEqualTo(1);
    }

    @Test
    void theDropOfARepetitionLeavesTheSessionAsItIs() {
        addInSession(1, 1, true);
        addInSession(1, 1, true);
        addInSession(2, 10, true);
        assertThat(sumAfterDropping(4L)).isEqualTo(11);
    }
}
