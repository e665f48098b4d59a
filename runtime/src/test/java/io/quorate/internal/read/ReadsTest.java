package io.quorate.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.internal.Tasks;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.spi.Admission;
import io.quorate.spi.Ballot;
import io.quorate.spi.ReadPermit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class ReadsTest {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final KnownLeader LED = new KnownLeader(Optional.of(N2), Ballot.of(1, 0, N2));

    private final Tasks applier = new Tasks();
    private final ReadScheduler turns = new ReadScheduler(applier, () -> 0, 100);
    private final List<Long> asked = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private boolean answers = true;
    private Reads reads = reads(N1, true);

    /** All other nodes keep only one request of each replica. */
    private Reads reads(NodeId self, boolean forwards) {
        return new Reads(self, new ReplicaLimits(forwards, 100, 0, 0, 0, 0, 0, 3), applier, turns, 0);
    }

    private void route() {
        reads.next().ifPresent(request -> {
            asked.add(request);
            if (!answers) {
                reads.answer(request, -1);
            }
        });
    }

    private void answer(long request, long index, long applied) {
        reads.applied(applied);
        reads.answer(request, index);
    }

    private boolean add(String name) {
        if (!reads.admit()) {
            return false;
        }
        reads.add(read(name));
        return true;
    }

    private PendingRead<String> read(String name) {
        PendingRead<String> read = new PendingRead<>(String.class, () -> new Outcome.Decided<>(1, name));
        read.outcome().thenAccept(outcome -> heard.add(described(name, outcome)));
        return read;
    }

    private static String described(String name, Outcome<String> outcome) {
        if (outcome instanceof Outcome.NotLeader<String> other) {
            return name + " belongs to " + other.leader().orElseThrow();
        }
        return outcome instanceof Outcome.Decided<String> decided ? decided.result() : name + " dropped";
    }

    @Test
    void aQuestionIsAskedAgainWhenTheLinkToTheLeaderIsNew() {
        reads.lead(LED);
        add("a");
        route();
        reads.reconnected(NodeId.of("another"));
        route();
        assertThat(asked).containsExactly(1L);
        reads.reconnected(LED.leader().orElseThrow());
        route();
        assertThat(asked).containsExactly(1L, 2L);
    }

    @Test
    void allThatWaitShareOneQuestion() {
        reads.lead(LED);
        add("a");
        add("b");
        route();
        add("c");
        route();
        assertThat(asked).containsExactly(1L);
        answer(1, 5, 5);
        applier.runAll();
        assertThat(heard).containsExactly("a", "b");
        route();
        assertThat(asked).containsExactly(1L, 2L);
    }

    @Test
    void aReadWaitsUntilItsIndexIsApplied() {
        reads.lead(LED);
        add("a");
        route();
        answer(1, 5, 4);
        assertThat(applier.size()).isZero();
        reads.applied(5);
        applier.runAll();
        assertThat(heard).containsExactly("a");
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            reads.tick();
            route();
        }
    }

    /** The leader may be so far away that each answer arrives only after the request was repeated. */
    @Test
    void aLateAnswerCountsForTheRepeatedQuestion() {
        reads.lead(LED);
        add("a");
        route();
        ticks(31);
        add("b");
        ticks(10);
        assertThat(asked).containsExactly(1L, 1L, 2L);
        answer(1, 5, 9);
        applier.runAll();
        assertThat(heard).containsExactly("a");
        answer(2, 5, 9);
        applier.runAll();
        assertThat(heard).containsExactly("a", "b");
    }

    /** A new question would cancel the first one, which a quorum may be about to confirm. */
    @Test
    void theLeaderAsksItsProtocolOnceForARepeatedQuestion() {
        List<Long> rounds = new ArrayList<>();
        LeaderReads leader = new LeaderReads();
        LeaderReads.Question question = new LeaderReads.Question(N2, 7, 1);
        LongFunction<Admission> protocol = number -> {
            rounds.add(number);
            return Admission.ACCEPTED;
        };
        assertThat(leader.ask(question, protocol)).isTrue();
        assertThat(leader.ask(question, protocol)).isTrue();
        assertThat(rounds).hasSize(1);
        assertThat(leader.answered(new ReadPermit(rounds.get(0), 5))).contains(question);
        leader.ask(question, protocol);
        assertThat(rounds).as("the answer was lost").hasSize(2);
    }

    @Test
    void aReadDoesNotWaitForAnIndexThatTheNextLeaderLacks() {
        grantThenChangeLeader(9);
        answer(2, 7, 7);
        applier.runAll();
        assertThat(heard).containsExactly("a");
    }

    @Test
    void aFormerLeaderThatForwardsNothingAlsoAsksAgain() {
        reads = reads(N2, false);
        aReadDoesNotWaitForAnIndexThatTheNextLeaderLacks();
    }

    @Test
    void aReadOfALaggingReplicaKeepsItsLowerIndexUnderTheNextLeader() {
        grantThenChangeLeader(9);
        answer(2, 1_000, 8);
        applier.runAll();
        assertThat(heard).isEmpty();
        reads.applied(9);
        applier.runAll();
        assertThat(heard).containsExactly("a");
    }

    @Test
    void aRemovedReplicaDoesNotKeepAsking() {
        grantThenChangeLeader(9);
        reads.refuseWhileRemoved(Optional.of("removed"));
        assertThat(reads.next()).isEmpty();
    }

    private void grantThenChangeLeader(long index) {
        reads.lead(LED);
        add("a");
        route();
        answer(1, index, 0);
        NodeId next = NodeId.of("n3");
        reads.lead(new KnownLeader(Optional.of(next), Ballot.of(2, 0, next)));
        for (int tick = 0; tick < 5; tick++) {
            route();
            reads.tick();
        }
        assertThat(asked).containsExactly(1L, 2L);
    }

    /** Reads that share an index have different deadlines. */
    @Test
    void eachReadHasItsOwnDeadline() {
        add("early");
        ticks(60);
        add("late");
        reads.lead(LED);
        route();
        answer(1, 1_000, 9);
        ticks(40);
        assertThat(heard).containsExactly("early dropped");
        reads.applied(1_000);
        applier.runAll();
        assertThat(heard).containsExactly("early dropped", "late");
    }

    /** The state machine does not return. Its lane still has the reads, so they count for the limit. */
    @Test
    void aReadThatTheStateMachineDoesNotAnswerEndsAtItsDeadline() {
        reads.lead(LED);
        add("early");
        ticks(60);
        add("late");
        route();
        answer(1, 5, 5);
        ticks(1);
        answer(2, 5, 5);
        ticks(39);
        assertThat(heard).containsExactly("early dropped");
        ticks(60);
        assertThat(heard).containsExactly("early dropped", "late dropped");
        assertThat(add("third")).isTrue();
        assertThat(add("fourth")).isFalse();
        applier.runAll();
        assertThat(add("fourth")).isTrue();
    }

    /** An answer to an earlier request must not serve this read. */
    @Test
    void anAnswerToAnOlderQuestionIsIgnored() {
        reads.lead(LED);
        add("a");
        route();
        reads.reconnected(N2);
        add("b");
        route();
        assertThat(asked).containsExactly(1L, 2L);
        answer(1, 5, 9);
        assertThat(applier.size()).isZero();
        answer(2, 6, 9);
        applier.runAll();
        assertThat(heard).containsExactly("a", "b");
    }

    @Test
    void aRefusalIsAskedAgainWithTheNextTick() {
        reads.lead(LED);
        add("a");
        route();
        answer(1, -1, 9);
        route();
        assertThat(asked).hasSize(1);
        reads.tick();
        route();
        assertThat(asked).hasSize(2);
    }

    @Test
    void aNewLeaderIsAskedAtOnce() {
        reads.lead(LED);
        add("a");
        route();
        reads.lead(new KnownLeader(Optional.of(N2), Ballot.of(2, 0, N2)));
        route();
        assertThat(asked).containsExactly(1L, 2L);
    }

    @Test
    void withoutALeaderAReadEndsAtItsDeadline() {
        add("a");
        for (int i = 0; i < 99; i++) {
            reads.tick();
            route();
        }
        assertThat(heard).isEmpty();
        reads.tick();
        assertThat(heard).containsExactly("a dropped");
    }

    @Test
    void aReplicaThatIsTooFarBehindGivesUpAtTheDeadline() {
        reads.lead(LED);
        add("a");
        route();
        answer(1, 1_000, 9);
        for (int i = 0; i < 100; i++) {
            reads.tick();
        }
        assertThat(heard).containsExactly("a dropped");
    }

    @Test
    void allThatAreDueGiveUpAtOnce() {
        reads.lead(LED);
        add("a");
        route();
        answer(1, 1_000, 9);
        add("b");
        route();
        answer(2, 1_000, 9);
        for (int i = 0; i < 100; i++) {
            reads.tick();
        }
        assertThat(heard).containsExactlyInAnyOrder("a dropped", "b dropped");
    }

    @Test
    void tooManyAreRefused() {
        assertThat(add("a")).isTrue();
        assertThat(add("b")).isTrue();
        assertThat(add("c")).isTrue();
        assertThat(add("d")).isFalse();
        assertThat(heard).isEmpty();
    }

    @Test
    void theBoundCountsReadsUntilTheyAreServed() {
        reads.lead(LED);
        add("a");
        add("b");
        add("c");
        route();
        answer(1, 5, 5);
        assertThat(add("d")).isFalse();
        applier.runAll();
        assertThat(add("d")).isTrue();
    }

    @Test
    void whereNothingIsForwardedTheLeaderIsNamed() {
        reads = reads(N1, false);
        reads.lead(LED);
        add("a");
        route();
        assertThat(asked).isEmpty();
        assertThat(heard).containsExactly("a belongs to n2");
        assertThat(add("b") && add("c") && add("d")).isTrue();
    }

    @Test
    void closingDropsAllOfThem() {
        reads.lead(LED);
        add("asked");
        route();
        add("waiting");
        reads.close("over");
        add("late");
        assertThat(heard).containsExactlyInAnyOrder("asked dropped", "waiting dropped", "late dropped");
    }

    @Test
    void closingDropsThoseThatTheStateMachineDoesNotAnswer() {
        reads.lead(LED);
        add("a");
        route();
        answer(1, 5, 5);
        reads.admit();
        reads.addLocal(read("local"), Runnable::run);
        reads.close("over");
        assertThat(heard).containsExactly("a dropped", "local dropped");
    }

    /** The replica asks the other members first if its directory is the newest. */
    @Test
    void aLocalReadWaitsForTheStartNoLongerThanItsDeadline() {
        Tasks start = new Tasks();
        reads.admit();
        reads.addLocal(read("early"), start);
        ticks(60);
        reads.admit();
        reads.addLocal(read("late"), start);
        ticks(40);
        start.runAll();
        applier.runAll();
        assertThat(heard).containsExactly("early dropped", "late");
    }

    @Test
    void whereNoLeaderAnswersReadsAreDroppedAtOnce() {
        reads.lead(LED);
        add("asked");
        route();
        add("waiting");
        reads.refuseWhileRemoved(Optional.of("removed"));
        add("late");
        assertThat(heard).containsExactlyInAnyOrder("asked dropped", "waiting dropped", "late dropped");
        reads.refuseWhileRemoved(Optional.empty());
        add("later");
        assertThat(heard).hasSize(3);
    }

    @Test
    void aLeaderAsksItselfWithoutForwardingAndKeepsSeveralRequests() {
        reads = reads(N2, false);
        reads.lead(LED);
        add("a");
        route();
        reads.tick();
        add("b");
        route();
        assertThat(asked).containsExactly(1L, 2L);
    }
}
