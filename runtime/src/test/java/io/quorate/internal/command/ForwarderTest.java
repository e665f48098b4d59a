package io.quorate.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.data.CallTime;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.flow.Backlog;
import io.quorate.internal.messages.ClientFrame;
import io.quorate.internal.messages.CommandRun;
import io.quorate.internal.messages.RemoteCodec;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.session.SessionVerdict;
import io.quorate.internal.wire.RuntimeMessage.Forward;
import io.quorate.internal.wire.RuntimeMessage.ForwardAck;
import io.quorate.spi.Ballot;
import io.quorate.spi.wire.WireOutput;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ForwarderTest {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final int DEADLINE = 100;

    private final Tasks loop = new Tasks();
    private final List<String> sent = new ArrayList<>();
    private final List<Long> after = new ArrayList<>();
    private long known;
    private KnownLeader leadership = KnownLeader.NONE;
    private CommandPath path = with(true);

    private CommandPath with(boolean forward) {
        return CommandPath.of(N1, 1, new ReplicaLimits(forward, DEADLINE, 2_100, 1_000, 10_000, 0, 0, 0), loop);
    }

    private void lead(KnownLeader next) {
        leadership = next;
        path.forwarder().lead(next);
    }

    /** Notes the messages to the leader. Only n1 answers at once. */
    private void route() {
        for (Optional<Forward> next = path.forwarder().next();
                next.isPresent();
                next = path.forwarder().next()) {
            Forward message = next.get();
            NodeId leader = leadership.leader().orElseThrow();
            after.add(message.after());
            Blocks.payloads(message.entries().block().orElseThrow())
                    .forEach(payload -> sent.add(leader + ":" + payload));
            if (leader.equals(N1)) {
                path.forwarder().acknowledgedLocally(message, known);
            }
        }
    }

    private CompletableFuture<Outcome<Object>> propose(String command) {
        return propose(command, 1);
    }

    private CompletableFuture<Outcome<Object>> propose(String command, int version) {
        CompletableFuture<Outcome<Object>> future = path.propose(command.getBytes(StandardCharsets.UTF_8), version);
        loop.runAll();
        return future;
    }

    private static KnownLeader leader(NodeId node, long round) {
        return new KnownLeader(Optional.of(node), Ballot.of(round, 0, node));
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            path.forwarder().tick();
            route();
        }
    }

    private void batch() {
        path.forwarder().inbox().beginBatching(new CommandInbox.Batch(Long.MAX_VALUE, Integer.MAX_VALUE));
    }

    /** With a completed future, a callback that retries would run on the caller's thread, and overflow its stack. */
    @Test
    void aHaltedReplicaRefusesCommandsOnTheLoop() {
        path.forwarder().close("the replica has halted");
        loop.runAll();
        CompletableFuture<Outcome<Object>> outcome = path.propose(new byte[1], 1);
        assertThat(outcome).isNotDone();
        loop.runAll();
        assertThat(outcome).isCompletedWithValue(new Outcome.Dropped<>("the replica has halted"));
    }

    @Test
    void commandsAreBatchedOnlyAfterSeveralOpenOnesAndUntilTheNextTick() {
        lead(leader(N2, 1));
        for (String command : List.of("a", "b", "c")) {
            if (path.open().hasSeveral()) {
                batch();
            }
            assertThat(propose(command)).isNotDone();
            route();
        }
        assertThat(sent).containsExactly("n2:a", "n2:b");
        ticks(1);
        assertThat(sent).containsExactly("n2:a", "n2:b", "n2:c");
    }

    @Test
    void closingAnswersBatchedAndLaterCommands() {
        assertThat(List.of(propose("a"), propose("b"))).noneMatch(CompletableFuture::isDone);
        batch();
        CompletableFuture<Outcome<Object>> batched = propose("c");
        path.forwarder().close("closed");
        loop.runAll();
        assertThat(batched).isCompletedWithValue(new Outcome.Dropped<>("closed"));
        assertThat(propose("d")).isCompletedWithValue(new Outcome.Dropped<>("closed"));
    }

    /** Proposes commands of 100 bytes as one run, and returns the list that gets their ends. */
    private List<String> relay(int count) {
        WireOutput frame = new WireOutput(1 << 16).number(RemoteCodec.MESSAGES);
        for (int i = 1; i <= count; i++) {
            RemoteCodec.REQUESTS.write(new RemoteRequest.Propose(i, 9, i, 0, ByteBuffer.allocate(100)), frame);
        }
        CommandRun run =
                (CommandRun) ClientFrame.read(ByteBuffer.wrap(frame.toBytes())).get(0);
        List<String> ends = new ArrayList<>();
        path.proposals()
                .offer(new RelayedCommands(
                        run, String.class, 1, new CallTime(0, Backlog.NEVER), new RelayedCommands.Answers() {
                            @Override
                            public void judged(int position, SessionVerdict verdict) {
                                ends.add(position + " " + verdict);
                            }

                            @Override
                            public void undecided(int position, Outcome<?> outcome, boolean isTooNew) {
                                ends.add(position + " " + outcome.getClass().getSimpleName());
                            }
                        }));
        loop.runAll();
        return ends;
    }

    @Test
    void eachCommandOfARunEndsOnceAndByItself() {
        path = CommandPath.of(N1, 1, new ReplicaLimits(true, DEADLINE, 2_100, 200, 400, 0, 0, 0), loop);
        lead(leader(N2, 1));
        var unused = propose("a");
        List<String> ends = relay(5);
        assertThat(relay(4)).containsExactly("0 Overloaded", "1 Overloaded", "2 Overloaded", "3 Overloaded");
        route();
        assertThat(after).as("the beginnings of the messages").containsExactly(0L, 3L, 5L);

        path.open().judged(3, 70, SessionVerdict.Refusal.AHEAD);
        sent.clear();
        lead(leader(N2, 2));
        route();
        assertThat(sent).hasSize(3);
        ticks(DEADLINE);

        assertThat(ends).containsExactly("0 Dropped", "1 AHEAD", "2 Unknown", "3 Unknown", "4 Unknown");
        assertThat(path.open().bytes().now()).isZero();
        assertThat(path.open().counters().pending()).isZero();
    }

    @Test
    void areHeldUntilSomebodyLeads() {
        propose("a");
        route();
        assertThat(sent).isEmpty();
        lead(leader(N2, 1));
        route();
        route();
        assertThat(sent).containsExactly("n2:a");
    }

    @Test
    void goToANewLeaderAgainInOrder() {
        propose("a");
        propose("b");
        lead(leader(N2, 1));
        route();
        propose("c");
        route();
        sent.clear();
        lead(leader(N2, 2));
        route();
        assertThat(sent).containsExactly("n2:a", "n2:b", "n2:c");
        assertThat(after).containsExactly(0L, 2L, 0L);
    }

    @Test
    void goAgainAfterAReconnectAndWhenTheLeaderIsSilent() {
        propose("a");
        lead(leader(N2, 1));
        route();
        path.forwarder().reconnected(NodeId.of("n3"));
        route();
        assertThat(sent).hasSize(1);
        path.forwarder().reconnected(N2);
        route();
        assertThat(sent).hasSize(2);
        ticks(31);
        assertThat(sent).hasSize(3);
    }

    @Test
    void goAgainIfTheLeaderMissesOneAndOnlySaysSoToThoseThatFollow() {
        propose("lost");
        lead(leader(N2, 1));
        route();
        for (int i = 0; i < 8; i++) {
            propose("later");
            ticks(5);
            path.forwarder().acknowledged(N2, new ForwardAck(1, 1, 0));
        }
        assertThat(sent.stream().filter("n2:lost"::equals)).hasSize(2);
    }

    @Test
    void areNotSentAgainOnceTheLeaderHasThem() {
        propose("a");
        lead(leader(N2, 1));
        route();
        path.forwarder().acknowledged(N2, new ForwardAck(1, 1, 1));
        ticks(60);
        assertThat(sent).hasSize(1);
    }

    /** More commands than the replica sends without an answer. The leader has all of them. */
    @Test
    void thatTheLeaderHasAreNotSentAgainAfterAReconnect() {
        path = CommandPath.of(N1, 1, new ReplicaLimits(true, DEADLINE, 100_000, 1_000, 100, 0, 0, 0), loop);
        lead(leader(N2, 1));
        for (long sequence = 1; sequence <= 20; sequence++) {
            var unused = path.proposals().proposeUrgently(new byte[60], 1, true); // Renewals pass the window.
            loop.runAll();
            route();
            path.forwarder().acknowledged(N2, new ForwardAck(1, 1, sequence));
        }
        path.forwarder().reconnected(N2);
        route();
        path.forwarder().acknowledged(N2, new ForwardAck(1, 1, 20));
        sent.clear();
        propose("new");
        route();
        assertThat(sent).containsExactly("n2:new");
    }

    /** The same leader lost its commands between two of its rounds. */
    @Test
    void areNotTakenByAnAnswerFromAnEarlierRound() {
        lead(leader(N2, 1));
        propose("a");
        route();
        lead(leader(N2, 3));
        route();
        sent.clear();
        path.forwarder().acknowledged(N2, new ForwardAck(1, 1, 1));
        ticks(31);
        assertThat(sent).containsExactly("n2:a");
    }

    @Test
    void settleOnceWhateverWasOvertakenIsDropped() {
        CompletableFuture<Outcome<Object>> a = propose("a");
        CompletableFuture<Outcome<Object>> b = propose("b");
        CompletableFuture<Outcome<Object>> c = propose("c");
        lead(leader(N2, 1));
        route();
        path.open().applied(2, 17, "result");
        assertThat(a.join()).isInstanceOf(Outcome.Dropped.class);
        assertThat(b.join()).isEqualTo(new Outcome.Decided<>(17, "result"));
        assertThat(c).isNotDone();
    }

    @Test
    void aSnapshotEndsOnlyThoseThatItContains() {
        CompletableFuture<Outcome<Object>> contained = propose("a");
        CompletableFuture<Outcome<Object>> later = propose("b");
        path.open().crossed(1);
        assertThat(contained.join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(later).isNotDone();
    }

    @Test
    void atTheDeadlineOnlyWhatMayHaveBeenDecidedIsUnknown() {
        CompletableFuture<Outcome<Object>> exposed = propose("a");
        lead(leader(N2, 1));
        route();
        lead(KnownLeader.NONE);
        CompletableFuture<Outcome<Object>> held = propose("b");
        ticks(DEADLINE);
        assertThat(exposed.join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(held.join()).isInstanceOf(Outcome.Dropped.class);
        sent.clear();
        lead(leader(N2, 2));
        route();
        assertThat(sent).isEmpty();
    }

    @Test
    void ofALeaderThatIsFullAreOfferedAgainWithTheNextTick() {
        propose("a");
        lead(leader(N1, 1));
        route();
        route();
        assertThat(sent).hasSize(1);
        ticks(1);
        assertThat(sent).hasSize(2);
        known = 1;
        ticks(2);
        assertThat(sent).hasSize(3);
    }

    @Test
    void areNotForwardedWhereThatIsOff() {
        path = with(false);
        CompletableFuture<Outcome<Object>> a = propose("a");
        lead(leader(N2, 1));
        route();
        assertThat(a.join()).isEqualTo(new Outcome.NotLeader<>(Optional.of(N2)));
        assertThat(sent).isEmpty();
    }

    @Test
    void nothingIsLeftOpenAfterClosing() {
        CompletableFuture<Outcome<Object>> held = propose("a");
        path.forwarder().close("over");
        assertThat(held.join()).isEqualTo(new Outcome.Dropped<>("over"));
        assertThat(propose("b").join()).isEqualTo(new Outcome.Dropped<>("over"));
    }

    /** Commands of one replica are applied in order. */
    @Test
    void commandsWaitBehindOneOfANewerVersion() {
        Rules rules = new Rules();
        path = CommandPath.of(N1, 1, path.proposals().limits, loop, rules);
        lead(leader(N2, 1));
        propose("a");
        propose("newer", 2);
        propose("b");
        route();
        assertThat(sent).containsExactly("n2:a");
        rules.inForce = 2;
        route();
        assertThat(sent).containsExactly("n2:a", "n2:newer", "n2:b");
    }

    @Test
    void aCommandOfANewerVersionIsRefusedWithAReason() {
        Rules rules = new Rules();
        path = CommandPath.of(N1, 1, path.proposals().limits, loop, rules);
        CompletableFuture<Outcome<Object>> newer = propose("newer", 2);
        propose("b");
        rules.refusal = Optional.of("n3 is old");
        lead(leader(N2, 1));
        route();
        assertThat(newer).isCompletedWithValue(Outcome.Dropped.retryable("n3 is old"));
        assertThat(sent).containsExactly("n2:b");
    }

    /** The versions that the test puts in force. */
    private static final class Rules implements Forwarder.Versions {
        private int inForce = 1;
        private Optional<String> refusal = Optional.empty();

        @Override
        public boolean isInForce(int version) {
            return version <= inForce;
        }

        @Override
        public Optional<String> refusal(int version) {
            return refusal;
        }
    }
}
