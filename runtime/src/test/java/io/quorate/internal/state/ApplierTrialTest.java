package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Context;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.internal.Tasks;
import io.quorate.internal.command.CommandPath;
import io.quorate.internal.data.Caller;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.LeaderRound;
import io.quorate.internal.data.LeaderTime;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.data.Rulings;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.data.TimeStamp;
import io.quorate.internal.format.Application;
import io.quorate.internal.messages.Era;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.spi.Ballot;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The applier shows the effects of a trial when it is confirmed, and never if it is undone. Each trial begins at index 2. */
class ApplierTrialTest {
    private static final Member SELF = new Member(NodeId.of("n1"), new UUID(0, 1), "n1:1");
    private static final Origin OWN = new Origin(SELF.id(), 1);
    private static final Rulings REFUSED =
            new Rulings(Map.of(), List.of(new SystemEntry.Refusal(2, 2, Caller.of(OWN))));

    private final Application<Counter> application = new Application<>(StateMachine.of(Counter::new)
            .failingAlone()
            .command(1, Add.class)
            .version(2)
            .migration((counter, context) -> counter.sum = 100));
    private final Tasks loop = new Tasks();
    private final CommandPath path =
            CommandPath.of(SELF.id(), OWN.start(), new ReplicaLimits(true, 9, 999, 99, 99, 0, 0, 0), loop);
    private final Applier applier = new Applier(SELF.id(), SELF.incarnation(), OWN.start(), application, path.open());
    private long sequence;

    static final class Counter {
        int sum;
    }

    record Add(int amount) implements Command<Counter, Integer> {
        @Override
        public Integer apply(Counter counter, Context context) {
            counter.sum += amount;
            if (amount < 0) {
                throw new IllegalArgumentException("a negative amount");
            }
            return counter.sum;
        }
    }

    @BeforeEach
    void beginTrial() {
        applier.state().begin(Configuration.genesis("toy", List.of(SELF)), List.of(), Long.MAX_VALUE);
        applyMarker();
        applier.beginTrial();
    }

    private void applyMarker() {
        applyOfLeader(new byte[] {SystemEntry.MARKER});
    }

    private void applyOfLeader(byte[] entry) {
        applier.apply(new EntryBlock.Builder()
                .addOfSession(OWN, SystemEntry.OF_LEADER, entry)
                .build());
    }

    private CompletableFuture<Outcome<Object>> propose(byte[] payload) {
        CompletableFuture<Outcome<Object>> outcome = path.propose(payload, 1);
        loop.runAll();
        return outcome;
    }

    private CompletableFuture<Outcome<Object>> add(int amount) {
        byte[] command = application.commands().encode(new Add(amount));
        CompletableFuture<Outcome<Object>> outcome = propose(command);
        applier.apply(new EntryBlock.Builder().add(OWN, ++sequence, command).build());
        return outcome;
    }

    private CompletableFuture<Outcome<Object>> applyOfSession(byte[] entry) {
        CompletableFuture<Outcome<Object>> outcome = propose(entry);
        applier.apply(
                new EntryBlock.Builder().addOfSession(OWN, ++sequence, entry).build());
        return outcome;
    }

    private int sum() {
        return application.ask(counter -> counter.sum);
    }

    private void undoTrial() {
        applier.beginReplay();
        applier.state().empty();
        applyMarker();
        applier.endReplay();
    }

    @Test
    void aResultWaitsForTheConfirmation() {
        CompletableFuture<Outcome<Object>> outcome = add(5);
        assertThat(outcome).isNotDone();

        applier.confirmTrial();
        assertThat(outcome).isCompletedWithValue(new Outcome.Decided<>(2, 5));
    }

    @Test
    void theAnswerToASessionWaitsForTheConfirmation() {
        CompletableFuture<Outcome<Object>> outcome = applyOfSession(SessionEntry.opening(SessionBounds.DEFAULT));
        assertThat(outcome).isNotDone();

        applier.confirmTrial();
        assertThat(outcome).isCompleted();
    }

    /** The next leader may lack the refusal and apply the command, which the caller would have sent again by then. */
    @Test
    void aRefusalWaitsForTheConfirmation() {
        applier.judge(REFUSED);
        CompletableFuture<Outcome<Object>> outcome = add(5);
        assertThat(outcome).isNotDone();

        applier.confirmTrial();
        assertThat(outcome).isCompletedWithValueMatching(Outcome.Dropped.class::isInstance);
        assertThat(applier.takeExceptions()).containsOnlyKeys(2L);
        assertThat(sum()).isZero();
    }

    @Test
    void aRefusalOfASessionCoversOnlyItsOwnEntries() {
        applier.judge(new Rulings(Map.of(), List.of(new SystemEntry.Refusal(4, 5, Caller.ofSession(2)))));
        var unused = applyOfSession(SessionEntry.opening(SessionBounds.DEFAULT));
        addInSession(1, 1);
        addInSession(2, 10);
        unused = add(100);
        addInSession(2, 1_000);
        assertThat(sum()).isEqualTo(1_101);
    }

    private void addInSession(long number, int amount) {
        var unused = applyOfSession(
                SessionEntry.command(2, number, 0, application.commands().encode(new Add(amount))));
    }

    @Test
    void aMigrationIsCommittedOnlyAtTheConfirmation() {
        List<Integer> committed = new ArrayList<>();
        applier.aroundMigration(() -> committed.add(sum()));
        applyOfLeader(SystemEntry.switchTo(2));
        assertThat(committed).containsExactly(0);

        applier.confirmTrial();
        assertThat(committed).containsExactly(0, 100);
    }

    @Test
    void theNextConfirmationShowsNothingOfAnUndoneTrial() {
        CompletableFuture<Outcome<Object>> outcome = add(5);
        undoTrial();

        applier.beginTrial();
        applier.confirmTrial();
        assertThat(outcome).isNotDone();
    }

    @Test
    void subscribersSkipNoEntryBecauseOfAnUndoneTrial() {
        applier.judge(REFUSED);
        var unused = add(5);
        undoTrial();
        assertThat(applier.takeExceptions()).isEmpty();
    }

    @Test
    void aStateThatHasAppliedAFailedEntryBeforeTheMarkerStopsAtItsVerdict() {
        applier.beginReplay();
        applier.state().empty();
        applier.endReplay();
        var unused = add(5);
        byte[] verdict = SystemEntry.Verdict.failed(1, new CommandFailure(1, "the command", "a bug", ""))
                .encode();
        assertThatThrownBy(() -> applyOfLeader(verdict)).hasMessageContaining("has failed on the others");
    }

    @Test
    void anUndoneTrialBeginsNoEra() {
        Era before = applier.state().eras().newest();
        LeaderRound round = new LeaderRound(0, Ballot.of(7, 0, SELF.id()));
        applier.apply(EntryBlock.of(EntryKind.NOOP, 7, new byte[0]));
        applyOfLeader(SystemEntry.stamp(new TimeStamp(round, LeaderTime.NONE, 1, 1).encode()));
        undoTrial();
        assertThat(applier.state().eras().newest()).isEqualTo(before);
    }

    @Test
    void anExceptionAsksForAVerdictOnlyWithinATrial() {
        assertThatThrownBy(() -> add(-1)).isInstanceOf(Thrown.class);
        undoTrial();
        assertThatThrownBy(() -> add(-1)).isInstanceOf(ApplyFailure.class).hasMessageNotContaining("failingAlone");
    }
}
