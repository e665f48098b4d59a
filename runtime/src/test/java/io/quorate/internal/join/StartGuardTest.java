package io.quorate.internal.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.data.KnownStart;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeCodec;
import io.quorate.internal.wire.RuntimeMessage.Refused;
import io.quorate.spi.Hello;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Message;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The test is also the transport of the guard. */
class StartGuardTest implements Transport {
    private static final NodeId N1 = NodeId.of("n1");
    private static final NodeId N2 = NodeId.of("n2");
    private static final UUID DIRECTORY = new UUID(0, 7);

    private static final String SILENT = "drops packets";

    private final Map<String, Hello> listening = new TreeMap<>();
    private final List<String> told = new ArrayList<>();
    private final List<Hello> accepted = new ArrayList<>();
    /** Runs between each question to an address and its answer. */
    private Runnable whileAsked = () -> {};

    private final Outbox outbox =
            new Outbox(this, new EntryLoader(null, null), channel -> RuntimeCodec.CODEC, 1_000, () -> 0);
    private KnownMembers members = new KnownMembers(N2, Map.of(N1, "a:1"), new CurrentEpoch());
    private StartGuard guard = guard();

    StartGuardTest() {
        outbox.address(new Frame.Address(1, 0, 0));
        form();
    }

    /** Forms the cluster, of which n1 is a member. */
    private void form() {
        members.begin(List.of(Configuration.genesis("raft", List.of(new Member(N1, DIRECTORY, "a:1")))));
    }

    /** Begins again. The operator has not named the address of n1 yet. */
    private void beginWithoutAddresses() {
        members = new KnownMembers(N2, Map.of(), new CurrentEpoch());
        guard = guard();
    }

    private StartGuard guard(KnownStart... known) {
        return new StartGuard(List.of(known), members, outbox, this::probe, accepted::add);
    }

    @Override
    public void start(Hello self, Receiver receiver) {}

    @Override
    public void dial(Map<NodeId, String> peers) {}

    @Override
    public void close() {}

    @Override
    public CompletionStage<Hello> probe(String address) {
        Hello there = listening.get(address);
        whileAsked.run();
        if (address.equals(SILENT)) {
            return new CompletableFuture<>();
        }
        return there == null
                ? CompletableFuture.failedFuture(new IOException("nobody"))
                : CompletableFuture.completedFuture(there);
    }

    @Override
    public void reply(Hello to, List<ByteBuffer> frame) {
        told.add(to.start().id() + " " + reason(frame));
    }

    @Override
    public void send(NodeId to, List<ByteBuffer> frame) {
        told.add(to + " " + reason(frame));
    }

    private static String reason(List<ByteBuffer> frame) {
        ByteBuffer whole = ByteBuffer.allocate(MAX_REPLY_BYTES);
        frame.forEach(whole::put);
        List<Message> messages = new Frame.Reader(whole.flip()).messages(RuntimeCodec.CODEC);
        return ((Refused) messages.get(0)).reason();
    }

    private Hello start(long number, long id, long writes, String address) {
        return start(new Hello.Start(number, id, writes), address);
    }

    private Hello start(Hello.Start start, String address) {
        return new Hello("c", N1, DIRECTORY, start, address, List.of("raft"));
    }

    /** Starts a process that listens at its address. Its frames count. */
    private Hello running(long number, long id, long writes) {
        Hello hello = start(number, id, writes, "a:1");
        listening.put("a:1", hello);
        assertThat(guard.connected(hello)).as("before the judgement").isFalse();
        assertThat(guard.heard(hello, writes)).isTrue();
        return hello;
    }

    /** Advances time. In each tick, a frame of each given start arrives. */
    private void ticks(int count, Hello... speaking) {
        for (int i = 0; i < count; i++) {
            guard.tick();
            for (Hello start : speaking) {
                outbox.flush();
                guard.heard(start, start.start().writes());
            }
            outbox.flush();
        }
    }

    @Test
    void aRestartCountsAtOnceAndTheFormerStartNoMore() {
        Hello first = running(1, 11, 5);
        Hello second = running(2, 12, 9);
        assertThat(guard.heard(first, 5)).isFalse();
        assertThat(guard.heard(second, 10)).isTrue();
        assertThat(accepted).containsExactly(first, second);
    }

    @Test
    void aMemberThatAnswersIsNeverDisplacedWhateverTheCopySays() {
        Hello original = running(8, 11, 5);
        for (long number : List.of(7L, 8L, 9L, Long.MAX_VALUE)) {
            Hello copy = start(number, 100 + number, Long.MAX_VALUE, number == 8 ? "a:1" : "b:1");
            assertThat(guard.heard(copy, Long.MAX_VALUE)).isFalse();
            ticks(2 * StartGuard.TIMEOUT_TICKS, original, copy);
            assertThat(guard.heard(copy, Long.MAX_VALUE)).isFalse();
            assertThat(told.get(0)).contains("is a copy").contains("a:1");
            assertThat(told.get(1)).startsWith("n1 ");
            assertThat(told.get(2)).startsWith(Long.toString(copy.start().id()));
            told.clear();
        }
        assertThat(guard.heard(original, 6)).isTrue();
    }

    @Test
    void aRefusedCopyStaysRefusedWhileTheOriginalIsDown() {
        Hello original = running(8, 11, 5);
        Hello copy = start(9, 12, 5, "b:1");
        ticks(50, original, copy);
        assertThat(told).isNotEmpty();
        listening.clear();
        ticks(2 * StartGuard.TIMEOUT_TICKS);
        assertThat(guard.heard(copy, 5)).isFalse();
        assertThat(guard.heard(original, 5)).isTrue();
    }

    @Test
    void aDirectoryThatDoesNotAnswerHasMoved() {
        Hello original = running(8, 11, 5);
        listening.clear();
        Hello moved = start(8, 12, 5, "b:1");
        listening.put("b:1", moved);
        assertThat(guard.heard(moved, 5)).isFalse();
        ticks(StartGuard.TIMEOUT_TICKS - 1, moved);
        assertThat(guard.heard(moved, 5)).isFalse();
        ticks(100, moved);
        assertThat(guard.heard(moved, 6)).isTrue();
        Hello again = start(9, 13, 5, "a:1");
        listening.put("a:1", again);
        for (Hello old : List.of(original, again)) {
            ticks(100, moved, old);
            assertThat(guard.heard(old, 6)).isFalse();
            assertThat(told.get(0))
                    .startsWith(old.start().id() + " ")
                    .contains("is a copy")
                    .contains("b:1");
            told.clear();
        }
    }

    /** This node has missed a move. Its old process counts here, but waits until other members accept it. */
    @Test
    void aNewerDirectoryIsNotRefusedWhileTheStartThatCountsWaits() {
        Hello old = running(8, 11, 5);
        Hello moved = start(9, 12, 6, "b:1");
        Hello copy = start(9, 13, 5, "c:1");
        for (int i = 0; i < StartGuard.TIMEOUT_TICKS; i++) {
            guard.entering(old);
            ticks(1, old, moved);
        }
        assertThat(told).isEmpty();
        ticks(50, old, copy);
        assertThat(told.get(0)).startsWith("13 ").contains("is a copy");
        told.clear();
        ticks(StartGuard.TIMEOUT_TICKS, old, moved);
        assertThat(told.get(0)).as("once the old process takes part").startsWith("12 ");
    }

    /** This node has heard the copy of a waiting node first. The operator adds the node while the copy is asked. */
    @Test
    void theAnswerOfACopyDoesNotCountOnceAnotherAddressIsNamed() {
        beginWithoutAddresses();
        Hello original = start(1, 11, 0, "a:1");
        Hello copy = start(2, 12, 0, "b:1");
        listening.putAll(Map.of("a:1", original, "b:1", copy));
        ticks(1, copy, original);
        whileAsked = this::form;
        ticks(100, copy, original);
        assertThat(accepted).containsExactly(copy, original);
        assertThat(told.get(0)).startsWith("12 ").contains("is a copy").contains("a:1");
    }

    /** Only the copy was heard while the node waited. Its first write would make the original look outdated. */
    @Test
    void aCopyStopsCountingWhenTheNodeJoinsWithAnotherAddress() {
        beginWithoutAddresses();
        Hello original = start(1, 11, 0, "a:1");
        Hello copy = start(2, 12, 0, "b:1");
        listening.putAll(Map.of("a:1", original, "b:1", copy));
        ticks(1, copy);
        form();
        assertThat(guard.heard(copy, 1)).isFalse();
        ticks(100, copy, original);
        assertThat(accepted).containsExactly(copy, original);
        assertThat(told.get(0)).startsWith("12 ").contains("is a copy");
    }

    /** No process has answered at the address of the copy. This says nothing about the address that is named now. */
    @Test
    void theOriginalHasTimeToAnswerOnceItsAddressIsNamed() {
        beginWithoutAddresses();
        Hello copy = start(2, 12, 0, "b:1");
        Hello other = start(3, 13, 0, "c:1");
        ticks(1, copy);
        ticks(StartGuard.TIMEOUT_TICKS - 50, other);
        whileAsked = this::form;
        ticks(StartGuard.TIMEOUT_TICKS, other);
        assertThat(accepted).containsExactly(copy);
        ticks(100, other);
        assertThat(accepted).containsExactly(copy, other);
    }

    /**
     * Without this rule, a copy that ran for a moment could exclude an original that was disconnected for a few
     * seconds.
     */
    @Test
    void aStartThatHasEndedDisplacesNothing() {
        Hello original = running(8, 11, 5);
        listening.clear();
        assertThat(guard.heard(start(9, 12, 5, "b:1"), 5)).isFalse();
        ticks(2 * StartGuard.TIMEOUT_TICKS);
        assertThat(guard.heard(original, 5)).isTrue();
        assertThat(told).isEmpty();
    }

    /** The machine hangs, and its volume is attached to another one. */
    @Test
    void aListenerThatTakesNoPartIsNoReasonToRefuse() {
        running(8, 11, 5);
        ticks(1);
        Hello next = start(9, 12, 5, "b:1");
        ticks(2 * StartGuard.TIMEOUT_TICKS, next);
        assertThat(told).isEmpty();
        listening.put("b:1", next);
        listening.remove("a:1");
        ticks(StartGuard.TIMEOUT_TICKS, next);
        assertThat(guard.heard(next, 5)).isTrue();
    }

    /** The copy has waited for a long time, but the address of the original was silent only for a moment. */
    @Test
    void anOriginalWhoseDiskHangsMayBeRestarted() {
        running(8, 11, 5);
        ticks(1);
        Hello copy = start(9, 12, 5, "b:1");
        ticks(2 * StartGuard.TIMEOUT_TICKS, copy);
        listening.clear();
        ticks(StartGuard.TIMEOUT_TICKS / 2, copy);
        assertThat(guard.heard(copy, 5)).isFalse();
        running(9, 13, 5);
    }

    @Test
    void anOlderCopyIsRefusedAtTheSameAddressAlsoAfterARestartOfTheWitness() {
        Hello original = running(8, 11, 5);
        assertThat(guard.heard(original, 70)).isTrue();
        Map<Cell, byte[]> saved = guard.unsaved();
        assertThat(guard.unsaved()).isEmpty();
        List<KnownStart> known = IdentityFormat.starts(saved.get(Cell.PEERS), saved.get(Cell.PEER_WRITES));
        guard = guard(known.toArray(KnownStart[]::new));
        assertThat(guard.heard(original, 70)).as("the same start").isTrue();
        Hello older = start(9, 12, 69, "a:1");
        listening.put("a:1", older);
        assertThat(guard.heard(older, 69)).isFalse();
        assertThat(guard.heard(older, 1_000)).isFalse();
        assertThat(told.get(0))
                .startsWith("12 ")
                .contains("holds 69 writes, but n1 has reported 70 to n2")
                .contains("--replace n1");
        running(9, 13, 70);
    }

    /**
     * The machine is off, and its backup runs on another one. A probe ends later than the new node waits for its
     * judgement.
     */
    @Test
    void anOlderCopyIsRefusedInTimeThoughTheFormerAddressDropsPackets() {
        Hello original = start(8, 11, 5, SILENT);
        guard = guard(new KnownStart(N1, DIRECTORY, 11, SILENT, 70, 11));
        assertThat(guard.heard(original, 70)).isTrue();
        Hello older = start(9, 12, 69, "b:1");
        ticks(StartAdmission.UNREACHABLE_TICKS, older);
        assertThat(told.get(0)).startsWith("12 ").contains("holds 69 writes, but n1 has reported 70 to n2");
    }

    /** An older image took part while this node was away. It has written more since then than it had lost. */
    @Test
    void aDirectoryWithOtherWritesIsRefusedHoweverManyItHolds() {
        Hello original = running(8, 11, 5);
        assertThat(guard.heard(original, 70)).isTrue();
        Hello image = start(original.start().next(12, 60), "a:1");
        listening.put("a:1", image);
        assertThat(guard.heard(image, 1_000)).isFalse();
        assertThat(told.get(0)).startsWith("12 ").contains("some of them different");
        Hello restarted = start(original.start().next(13, 70).next(14, 90), "a:1");
        listening.put("a:1", restarted);
        guard.heard(restarted, 90);
        assertThat(guard.heard(restarted, 90)).isTrue();
    }

    /** The other node has written before this node knows that it is a member. It writes nothing afterwards. */
    @Test
    void theWritesOfALaterMemberAreSaved() {
        members = new KnownMembers(N2, Map.of(N1, "a:1"), new CurrentEpoch());
        guard = guard();
        running(8, 11, 5);
        assertThat(guard.unsaved()).isEmpty();
        form();
        assertThat(guard.unsaved()).containsEntry(Cell.PEER_WRITES, IdentityFormat.encode(5));
    }

    /** Otherwise, the first process that speaks would count after a restart of this node, also a copy. */
    @Test
    void theStartsOfRemovedMembersAreSavedUpToALimit() {
        List<KnownStart> removed = new ArrayList<>();
        for (int i = 0; i <= StartGuard.MAX_REMOVED; i++) {
            removed.add(new KnownStart(NodeId.of("n2"), new UUID(1, i), i, "x:1", 9, i));
        }
        guard = guard(removed.toArray(KnownStart[]::new));
        running(8, 11, 5);
        Map<Cell, byte[]> saved = guard.unsaved();
        List<KnownStart> kept = IdentityFormat.starts(saved.get(Cell.PEERS), saved.get(Cell.PEER_WRITES));
        assertThat(kept).hasSize(StartGuard.MAX_REMOVED + 1).doesNotContain(removed.get(0));
        assertThat(kept).containsAll(removed.subList(1, removed.size()));
    }

    /** This node has met the member first, and has forgotten many others since. */
    @Test
    void theLastRemovedMemberIsForgottenLast() {
        List<KnownStart> known = new ArrayList<>(List.of(new KnownStart(N1, DIRECTORY, 11, "a:1", 5, 11)));
        for (int i = 0; i < StartGuard.MAX_REMOVED; i++) {
            known.add(new KnownStart(NodeId.of("n2"), new UUID(1, i), i, "x:1", 9, i));
        }
        guard = guard(known.toArray(KnownStart[]::new));
        guard.unsaved();
        members.begin(List.of(Configuration.genesis("raft", List.of(new Member(N2, DIRECTORY, "b:1")))));
        Map<Cell, byte[]> saved = guard.unsaved();
        assertThat(IdentityFormat.starts(saved.get(Cell.PEERS), saved.get(Cell.PEER_WRITES)))
                .contains(known.get(0))
                .doesNotContain(known.get(1));
    }

    @Test
    void inventedDirectoriesDoNotCrowdOutAMember() {
        Hello original = running(8, 11, 5);
        for (int i = 0; i < 1_000; i++) {
            UUID invented = new UUID(1, i);
            Hello.Start start = new Hello.Start(1, i, 0);
            guard.heard(new Hello("c", N1, invented, start, "x:1", List.of("raft")), 9);
        }
        assertThat(guard.unsaved()).containsEntry(Cell.PEER_WRITES, IdentityFormat.encode(5));
        Hello older = start(9, 12, 4, "a:1");
        listening.put("a:1", older);
        assertThat(guard.heard(older, 4)).isFalse();
        assertThat(told.get(0)).contains("holds 4 writes, but n1 has reported 5 to n2");
        assertThat(guard.heard(original, 5)).isTrue();
    }

    /** A copy replaced an original that was disconnected, and has ended without a write. */
    @Test
    void anOriginalThatWasCutOffCountsAgain() {
        Hello original = running(8, 11, 5);
        listening.clear();
        Hello copy = start(original.start().next(12, 5), "b:1");
        ticks(StartGuard.TIMEOUT_TICKS + 100, copy);
        assertThat(guard.heard(copy, 5)).isTrue();
        listening.put("a:1", original);
        ticks(StartGuard.TIMEOUT_TICKS + 100, original);
        assertThat(guard.heard(original, 5)).isTrue();
    }

    @Test
    void aRefusedCopyIsJudgedAgainWhenTheOriginalHasBeenGoneForLong() {
        Hello original = running(8, 11, 5);
        Hello copy = start(original.start().next(12, 5), "b:1");
        ticks(50, original, copy);
        assertThat(told).isNotEmpty();
        listening.clear();
        ticks(StartGuard.MEMORY_TICKS - 100, copy);
        assertThat(guard.heard(copy, 5)).isFalse();
        ticks(StartGuard.TIMEOUT_TICKS + 200, copy);
        assertThat(guard.heard(copy, 5)).isTrue();
    }

    @Test
    void aNewDirectoryNeedsNoJudgement() {
        Hello blank = new Hello("c", N1, new UUID(0, 8), new Hello.Start(1, 1, 0), "c:1", List.of("raft"));
        assertThat(guard.heard(blank, 0)).isTrue();
        assertThat(guard.unsaved()).as("nothing to remember").isEmpty();
    }
}
