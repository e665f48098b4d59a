package io.quorate.internal.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.config.NoTransport;
import io.quorate.internal.format.RequestFormats;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Cause;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteAnswer.Overloaded;
import io.quorate.internal.messages.RemoteAnswer.Value;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;
import io.quorate.internal.messages.RemoteRequest.Ask;
import io.quorate.internal.messages.RemoteRequest.Borrow;
import io.quorate.internal.messages.RemoteRequest.Cancel;
import io.quorate.internal.messages.RemoteRequest.Ping;
import io.quorate.internal.messages.RemoteRequest.Propose;
import io.quorate.internal.messages.RemoteRequest.Pull;
import io.quorate.internal.messages.RemoteRequest.Watch;
import io.quorate.spi.Reception;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nothing that a remote client sends reaches the log unchecked, halts the replica, or costs unbounded memory. */
@Timeout(60)
class ClientServerTest extends ConfCase {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 300);

    static final class Notes {
        private long letters;
    }

    /** Throws for every null, and so would stop the replica. */
    record Note(
            String text,
            Map<String, List<String>> tags,
            @Since(2) String author) implements Command<Notes, Long> {
        @Override
        public Long apply(Notes notes, Context context) {
            tags.forEach((name, values) -> values.forEach(value -> notes.letters += name.length() + value.length()));
            return notes.letters += text.length();
        }
    }

    /** No client has the right to it. It degrades the replica. */
    record Forbidden() implements Command<Notes, Void> {
        @Override
        public Void apply(Notes notes, Context context) {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    /** Its codec writes other bytes than it reads. */
    record Stamp() implements Command<Notes, Void> {
        static final Codec<Stamp> CODEC = new Codec<>() {
            @Override
            public byte[] encode(Stamp stamp) {
                return new byte[0];
            }

            @Override
            public Stamp decode(ByteBuffer bytes) {
                bytes.get();
                return new Stamp();
            }
        };

        @Override
        public Void apply(Notes notes, Context context) {
            return null;
        }
    }

    /** The number of {@link Blank} queries that each state has answered. */
    private static final Map<Notes, Integer> BLANKS = Collections.synchronizedMap(new IdentityHashMap<>());

    record Blank(short kibibytes) implements Query<Notes, byte[]> {
        @Override
        public byte[] ask(Notes notes) {
            BLANKS.merge(notes, 1, Integer::sum);
            return new byte[kibibytes << 10];
        }
    }

    record Page(short kibibytes) implements Command<Notes, byte[]> {
        @Override
        public byte[] apply(Notes notes, Context context) {
            notes.letters++;
            return new byte[kibibytes << 10];
        }
    }

    record Longer(long letters) implements Query<Notes, Optional<Long>> {
        @Override
        public Optional<Long> ask(Notes notes) {
            return Optional.of(notes.letters).filter(found -> found > letters);
        }
    }

    /** Keeps the applier busy until {@link #release} completes. */
    record Held() implements Query<Notes, Boolean> {
        static volatile CompletableFuture<?> release;

        @Override
        public Boolean ask(Notes notes) {
            release.join();
            return true;
        }
    }

    private static final StateMachine<Notes> MACHINE = StateMachine.of(Notes::new)
            .command(1, Note.class)
            .command(2, Forbidden.class)
            .query(3, Blank.class)
            .query(4, Longer.class)
            .command(5, Stamp.class, Stamp.CODEC)
            .command(6, Page.class)
            .query(7, Held.class)
            .version(2);
    private static final RequestFormats FORMATS = RequestFormats.of(MACHINE);
    private static final Note NOTE = new Note("text", Map.of("a", List.of("b", "c")), null);

    private Reception node;
    private Replica<Notes> replica;

    private void serve(String... lines) {
        plugins.set(1, FakePlugin.none(new NoTransport() {
            @Override
            public void receive(Reception reception) {
                node = reception;
            }
        }));
        String rights = "clients.allow { writer = [Note, Stamp, Page, Blank, Longer, Held, subscribe],"
                + " reader = [Blank], anonymous = [] }";
        replica = builder().start(file(withLines(rights, String.join("\n", lines))), MACHINE);
        while (!replica.status().canServe()) {
            settle();
        }
    }

    @AfterEach
    void close() {
        replica.close();
    }

    private FakeClient admitted(String name) {
        FakeClient client = new FakeClient(node, Optional.of(name), false);
        assertThat(node.refusal(client)).isEmpty();
        return client;
    }

    private static long session(FakeClient client) {
        return ((RemoteAnswer.Lent) client.ask(new Borrow(1, false))).session();
    }

    private static ByteBuffer bytes(Command<?, ?> command) {
        return ByteBuffer.wrap(FORMATS.commands().encode(command));
    }

    private static ByteBuffer bytes(Query<?, ?> query) {
        return ByteBuffer.wrap(FORMATS.queries().encode(query, RemoteLimits.CONTENT_BYTES));
    }

    private static List<RemoteRequest> many(int count, LongFunction<RemoteRequest> request) {
        return LongStream.rangeClosed(1, count).mapToObj(request).toList();
    }

    private static void assertRefused(RemoteAnswer answer, String reason) {
        assertThat(answer).isInstanceOfSatisfying(Failure.class, failure -> {
            assertThat(failure.cause()).isEqualTo(Cause.REFUSED);
            assertThat(failure.reason()).contains(reason);
        });
    }

    /** Lets the loop and the applier handle what they have got. */
    private void settle() {
        replica.read(notes -> true, Consistency.LOCAL).join().orThrow();
    }

    /** The reads of different callers take turns, so {@link #settle} may pass them. */
    private void awaitQueries(int count) {
        while (replica.read(notes -> BLANKS.getOrDefault(notes, 0), Consistency.LOCAL)
                        .join()
                        .orThrow()
                < count) {
            settle();
        }
    }

    private double bufferedBytes() {
        return replica.metrics().value(Metric.CLIENT_BUFFERS);
    }

    private void awaitReleasedMemory() {
        while (bufferedBytes() != 0) {
            settle();
        }
    }

    @Test
    void onlyListedClientsAreAdmittedAndThoseWithoutACertificateOnlyFromThisMachine() {
        serve();
        assertThat(node.refusal(new FakeClient(node, Optional.of("stranger"), true))
                        .orElseThrow())
                .contains("quorate.clients.allow.stranger");
        assertThat(node.refusal(new FakeClient(node, Optional.empty(), false)).orElseThrow())
                .contains("quorate.clients.insecure");
        assertThat(node.refusal(new FakeClient(node, Optional.empty(), true))).isEmpty();
        assertThat(replica.metrics().value(Metric.CLIENTS)).isEqualTo(1);
        replica.close();
        plugins.set(0, FakePlugin.memory());
        serve("clients.insecure = true");
        assertThat(node.refusal(new FakeClient(node, Optional.empty(), false))).isEmpty();
    }

    @Test
    void aClientNeverReachesTheAdministration() {
        serve();
        FakeClient client = admitted("writer");
        node.asked(client, ByteBuffer.wrap(new byte[] {2})); // An administrator's request for a snapshot.
        assertThat(client.dismissal.getNow("")).contains("this is not the frame of a client");
    }

    @Test
    void eachKindOfRequestNeedsItsRight() {
        serve();
        FakeClient reader = admitted("reader");
        assertRefused(reader.ask(new Borrow(1, false)), "lacks the right to propose commands");
        assertRefused(reader.ask(new Propose(2, 1, 1, 0, bytes(NOTE))), "use Note");
        assertRefused(reader.ask(new Ask(3, 0, false, bytes(new Longer(0)))), "use Longer");
        assertRefused(reader.ask(new Watch(4, 0, bytes(new Longer(0)))), "use Longer");
        assertRefused(reader.ask(new Pull(5, 0, false)), "subscribe");
        assertThat(reader.ask(new Ask(6, 0, false, bytes(new Blank((short) 1)))))
                .isInstanceOf(Value.class);
    }

    @Test
    void aNullAtAnyDepthOrAnInvalidSequenceIsRefused() {
        serve();
        FakeClient client = admitted("writer");
        long session = session(client);
        Note deep = new Note("", Map.of("a", Arrays.asList("b", null)), null);
        assertRefused(
                client.ask(new Propose(2, session, 1, 0, bytes(deep))), "an item in component tags of Note is null");
        assertRefused(
                client.ask(new Propose(3, session, 1, 0, ByteBuffer.wrap(new byte[] {1, 0}))),
                "the value is null, which a remote client may not send");
        assertRefused(client.ask(new Ask(6, 0, false, ByteBuffer.wrap(new byte[] {3, 0}))), "the query itself is null");
        assertRefused(client.ask(new Propose(4, session, 1, 1, bytes(NOTE))), "invalid sequence");
        assertThat(client.ask(new Propose(5, session, 1, 0, bytes(NOTE))))
                .as("a component of a later version may be null")
                .isInstanceOf(Value.class);
    }

    /** A replica with version 1 could not read a third component, not even an empty one. */
    @Test
    void aCommandEntersTheLogInItsShortestForm() {
        serve("max-application-version = 1");
        FakeClient client = admitted("writer");
        long session = session(client);
        ByteBuffer spelledOut = ByteBuffer.wrap(new byte[] {1, 4, 2, 'x', 1, 0});
        long index = ((Value) client.ask(new Propose(2, session, 1, 0, spelledOut))).index();
        settle();
        ByteBuffer logged = replica.decided(index, 1).join().get(0).payload();
        assertThat(logged).isEqualTo(ByteBuffer.wrap(new byte[] {1, 2, 2, 'x'}));
    }

    @Test
    void theRefusalOfANewerCommandNamesTheNewComponent() {
        serve("max-application-version = 1");
        FakeClient client = admitted("writer");
        assertRefused(
                client.ask(new Propose(2, session(client), 1, 0, bytes(new Note("", Map.of(), "anna")))),
                "New in version 2: component author of " + Note.class.getName());
    }

    @Test
    void aCommandWithACodecEntersTheLogUnchanged() {
        serve();
        FakeClient client = admitted("writer");
        ByteBuffer sent = ByteBuffer.wrap(new byte[] {5, 7});
        long index = ((Value) client.ask(new Propose(2, session(client), 1, 0, sent.duplicate()))).index();
        settle();
        assertThat(replica.decided(index, 1).join().get(0).payload()).isEqualTo(sent);
    }

    @Test
    void aRunGoesOnAfterACommandThatIsRefusedOrSpelledOut() {
        serve();
        FakeClient client = admitted("writer");
        long session = session(client);
        List<ByteBuffer> commands = List.of(
                bytes(NOTE),
                ByteBuffer.wrap(new byte[] {1, 4, 2, 'x', 1, 0}),
                bytes(new Note("yz", Map.of(), "an author of version 2")),
                bytes(NOTE),
                bytes(new Forbidden()),
                bytes(NOTE));

        client.send(many(6, number -> new Propose(10 + number, session, number, 0, commands.get((int) number - 1))));

        assertThat(LongStream.rangeClosed(11, 14)
                        .mapToObj(id -> letters(client.answerTo(id).join())))
                .containsExactly(8L, 9L, 11L, 19L);
        assertRefused(client.answerTo(15).join(), "Forbidden");
        assertThat(client.answerTo(16).join()).hasFieldOrPropertyWithValue("cause", Cause.AHEAD);
        awaitReleasedMemory();
    }

    private static Object letters(RemoteAnswer answer) {
        return FORMATS.commands()
                .decodeResult(NOTE, ((Value) answer).value().orElseThrow().array());
    }

    /** Sends commands from the sequence 1 on, in full frames. The requests have the numbers of their sequences, plus 10. */
    private static void sendNotes(FakeClient client, long session, int count) {
        List<RemoteRequest> all = many(count, number -> new Propose(10 + number, session, number, 0, bytes(NOTE)));
        for (int from = 0; from < count; from += RemoteLimits.FRAME_REQUESTS) {
            client.send(all.subList(from, Math.min(count, from + RemoteLimits.FRAME_REQUESTS)));
        }
    }

    private static int room(FakeClient client, long id) {
        return ((RemoteAnswer.Room) client.ask(new RemoteRequest.Widen(id))).bytes();
    }

    @Test
    void onlyAClientWithRoomHasMoreCommandsOpen() {
        serve();
        FakeClient narrow = admitted("writer");
        sendNotes(narrow, session(narrow), 300);
        assertThat(narrow.answerTo(10 + 256).join()).isInstanceOf(Value.class);
        assertThat(narrow.answerTo(10 + 300).join()).isEqualTo(new Overloaded(310, 256, 256));

        FakeClient wide = admitted("writer");
        long session = session(wide);
        assertThat(room(wide, 2)).isEqualTo(RemoteLimits.ROOM_BYTES);
        wide.reads = false;
        sendNotes(wide, session, 5_000);
        replica.propose(NOTE).join().orThrow();
        wide.reads = true;
        assertThat(letters(wide.answerTo(10 + 5_000).join())).isInstanceOf(Long.class);
        assertThat(room(admitted("reader"), 2)).isZero();
    }

    /** None of them keeps its room, or reads its answers. */
    @Test
    @Tag("slow")
    void allClientsThatANodeAdmitsShareAQuarterOfItsBudgetAsRoom() {
        serve("limits.pending-bytes = 8MiB");
        long budget = 4 << 20;
        List<FakeClient> all =
                Stream.generate(() -> admitted("writer")).limit(1_024).toList();
        all.forEach(client -> client.send(List.of(new RemoteRequest.Widen(2))));
        assertThat(all.stream()
                        .mapToLong(client ->
                                ((RemoteAnswer.Room) client.answerTo(2).join()).bytes())
                        .sum())
                .isEqualTo(budget / 4);

        double max = 0;
        for (FakeClient client : all) {
            client.reads = false;
            sendNotes(client, 1, 1_100);
            max = Math.max(max, bufferedBytes());
        }

        long shortAnswers = 1_024L * 1_024 * 48;
        assertThat(max).isLessThan(budget + shortAnswers);
        all.forEach(node::left);
        awaitReleasedMemory();
    }

    @Test
    void requestsAboveTheLimitsOfAConnectionAreOverloaded() {
        serve();
        FakeClient client = admitted("writer");
        client.send(many(257, id -> new Ask(id, 0, false, bytes(new Blank((short) 0)))));
        assertThat(client.answerTo(257).join()).isEqualTo(new Overloaded(257, 256, 256));
        assertThat(client.answerTo(256).join()).isInstanceOf(Value.class);

        FakeClient watcher = admitted("writer");
        watcher.send(many(65, id -> new Watch(id, 0, bytes(new Longer(1)))));
        assertThat(watcher.answerTo(65).join()).isEqualTo(new Overloaded(65, 64, 64));
        assertThat(watcher.ask(new Cancel(7))).isInstanceOf(Failure.class);
        watcher.send(List.of(new Watch(66, 0, bytes(new Longer(1)))));
        replica.propose(NOTE).join().orThrow();
        assertThat(watcher.answerTo(66).join()).isInstanceOf(Value.class);
    }

    @Test
    void anAnswerDoesNotWaitForASlowQueryOfTheSameFrame() {
        serve();
        FakeClient client = admitted("writer");
        Held.release = new CompletableFuture<>();
        try {
            client.send(List.of(new Ask(1, 0, false, bytes(new Longer(0))), new Ask(2, 0, false, bytes(new Held()))));

            assertThat(client.answerTo(1))
                    .succeedsWithin(Duration.ofSeconds(30))
                    .isInstanceOf(Value.class);
            assertThat(client.answerTo(2)).isNotDone();
        } finally {
            Held.release.complete(null);
        }
        assertThat(client.answerTo(2).join()).isInstanceOf(Value.class);
    }

    @Test
    void aClientThatDoesNotReadHoldsLittleMemoryAndGetsItsAnswersLater() {
        serve("limits.pending-bytes = 8MiB");
        FakeClient client = admitted("writer");
        client.reads = false;
        client.send(many(200, id -> new Ask(id, 0, false, bytes(new Blank((short) 500)))));
        awaitQueries(2);
        LongStream.range(0, 200).forEach(turn -> settle());
        assertThat(bufferedBytes()).isBetween(500_000.0, 2_200_000.0);

        client.reads = true;
        assertThat(LongStream.rangeClosed(1, 200)
                        .mapToObj(id -> client.answerTo(id).join()))
                .hasOnlyElementsOfType(Value.class);
        awaitReleasedMemory();
    }

    /** A command cannot wait for its client, as a query does. */
    @Test
    void theResultsForAClientThatDoesNotReadTakeAtMostHalfOfTheBudget() {
        serve("limits.pending-bytes = 8MiB");
        FakeClient client = admitted("writer");
        long session = session(client);
        client.reads = false;
        client.send(many(20, number -> new Propose(10 + number, session, number, 0, bytes(new Page((short) 300)))));
        assertThat(admitted("writer").ask(new Watch(1, 0, bytes(new Longer(19)))))
                .isInstanceOf(Value.class);
        settle();
        assertThat(bufferedBytes()).isBetween(1_500_000.0, 2_200_000.0);

        client.reads = true;
        assertThat(client.answerTo(10 + 1).join()).isInstanceOf(Value.class);
        assertThat(client.answerTo(10 + 20).join())
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.cause()).isEqualTo(Cause.UNCERTAIN));
        awaitReleasedMemory();
    }

    @Test
    void theDeferredQueriesOfAClientEndWhenItLeaves() {
        serve("limits.pending-bytes = 8MiB");
        FakeClient client = admitted("writer");
        client.reads = false;
        client.send(many(10, id -> new Ask(id, 0, false, bytes(new Blank((short) 500)))));
        awaitQueries(2);
        node.left(client);
        awaitReleasedMemory();
    }

    private static RemoteRequest.Piece firstPiece(long id, int total) {
        return new RemoteRequest.Piece(id, total, 0, ByteBuffer.allocate(100));
    }

    @Test
    void anOversizedUploadIsRefusedAtItsFirstPiece() {
        serve();
        FakeClient client = admitted("writer");
        assertRefused(
                client.ask(firstPiece(1, Integer.MAX_VALUE)), "at most 1048576 are allowed (limits.command-bytes");
        client.send(List.of(new RemoteRequest.Piece(1, Integer.MAX_VALUE, 100, ByteBuffer.allocate(100))));
        assertThat(client.ask(new Borrow(2, false))).isInstanceOf(RemoteAnswer.Lent.class);
        awaitReleasedMemory();
    }

    @Test
    void anUploadAsLargeAsTheBudgetLeavesRoomForSmallRequests() {
        serve("limits.pending-bytes = 2MiB");
        FakeClient client = admitted("writer");
        client.send(List.of(firstPiece(1, 1 << 20)));
        assertThat(client.ask(new Borrow(2, false))).isInstanceOf(RemoteAnswer.Lent.class);
        assertThat(client.answerTo(1)).isNotDone();
    }

    @Test
    void aCancelledUploadIsAnsweredAndReleasesItsMemory() {
        serve();
        FakeClient client = admitted("writer");
        client.send(List.of(firstPiece(1, 500_000)));
        assertThat(bufferedBytes()).isGreaterThanOrEqualTo(500_000);
        assertThat(client.ask(new Cancel(1))).isEqualTo(new Failure(1, Cause.DROPPED, "cancelled"));
        awaitReleasedMemory();
    }

    @Test
    @Tag("slow")
    void aThousandStalledUploadsLeaveRoomForSmallRequestsAndExpire() {
        serve("clients.max = 1001");
        List<FakeClient> stalled =
                Stream.generate(() -> admitted("writer")).limit(1_000).toList();
        stalled.forEach(client -> client.send(List.of(firstPiece(1, 1 << 20))));
        assertThat(bufferedBytes()).isBetween(15e6, 17.5e6);

        FakeClient other = admitted("writer");
        assertThat(other.ask(new Propose(2, session(other), 1, 0, bytes(NOTE)))).isInstanceOf(Value.class);
        assertThat(((Failure) stalled.get(999).answerTo(1).join()).reason()).contains("limits.pending-bytes");
        assertThat(((Failure) stalled.get(0).answerTo(1).join()).reason()).contains("has stalled");
        awaitReleasedMemory();
    }

    @Test
    void allClientsShareOneBudgetThatLeavesRoomForSmallRequests() {
        serve("limits.pending-bytes = 4MiB");
        List<FakeClient> deaf = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            deaf.add(admitted("writer"));
            deaf.get(i).reads = false;
            deaf.get(i).send(List.of(new Ask(1, 0, false, bytes(new Blank((short) 900)))));
        }
        awaitQueries(20);
        assertThat(bufferedBytes()).isBetween(800_000.0, 1_600_000.0);
        assertThat(admitted("writer").ask(new Borrow(1, false))).isInstanceOf(RemoteAnswer.Lent.class);
        deaf.forEach(node::left);
        awaitReleasedMemory();
    }

    @Test
    void aClientThatOnlyAsksIsDismissed() {
        serve();
        FakeClient client = admitted("writer");
        client.reads = false;
        LongStream.range(1, 10_000).forEach(id -> client.send(List.of(new Ping(id))));
        assertThat(client.dismissal.getNow("")).contains("does not read");
        assertThat(bufferedBytes()).isZero();
    }

    @Test
    void theWaitsOfAClientEndWhenItLeaves() {
        serve();
        FakeClient client = admitted("writer");
        client.send(List.of(new Watch(1, 0, bytes(new Longer(9))), new Pull(2, 1_000, false)));
        assertThat(bufferedBytes()).isPositive();
        node.left(client);
        awaitReleasedMemory();
    }

    @Test
    void aNodeThatCannotServeKeepsNoWatch() {
        serve();
        replica.propose(new Forbidden()).join();
        while (replica.status().canServe()) {
            Thread.onSpinWait();
        }
        assertThat(admitted("writer").ask(new Watch(1, 0, bytes(new Longer(9)))))
                .isEqualTo(new Failure(1, Cause.DROPPED, "n1 cannot serve clients now"));
    }

    @Test
    void aWatchSeesNoOlderStateThanItsClient() {
        serve();
        FakeClient client = admitted("writer");
        long next = replica.status().applied() + 3;
        client.send(List.of(new Watch(1, next, bytes(new Longer(-1)))));
        CompletableFuture<RemoteAnswer> answer = client.answerTo(1);
        settle();
        while (!answer.isDone()) {
            replica.propose(NOTE).join().orThrow();
        }
        assertThat(((Value) answer.join()).index()).isGreaterThanOrEqualTo(next);
    }

    @Test
    @Tag("slow")
    void changedFramesLeaveTheReplicaServingAndKeepNoMemory() {
        serve();
        long session = session(admitted("writer"));
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            for (int round = 0; round < 50; round++) {
                long settled = 100L * seed + round;
                byte[] whole = FakeClient.frame(List.of(new Ask(6, 0, false, bytes(new Longer(0)))));
                byte[] frame = FakeClient.frame(List.of(
                        Cancel.SENDS_PIECES,
                        new RemoteRequest.Piece(6, whole.length, 0, ByteBuffer.wrap(Arrays.copyOf(whole, 3))),
                        new RemoteRequest.Greet(1, 0),
                        new Propose(2, session, settled + 1, settled, bytes(NOTE)),
                        new Ask(3, 0, false, bytes(new Longer(0))),
                        new Watch(4, 0, bytes(new Longer(Long.MAX_VALUE))),
                        new Pull(5, settled, false),
                        new RemoteRequest.Piece(
                                6, whole.length, 3, ByteBuffer.wrap(Arrays.copyOfRange(whole, 3, whole.length))),
                        firstPiece(7, 200_000),
                        new Cancel(4)));
                for (int changes = random.nextInt(4); changes > 0; changes--) {
                    frame[random.nextInt(frame.length)] = (byte) random.nextInt(random.nextBoolean() ? 5 : 256);
                }
                FakeClient client = admitted("writer");
                node.asked(client, ByteBuffer.wrap(frame, 0, frame.length - Math.max(0, random.nextInt(40) - 35)));
                node.left(client);
            }
            assertThat(replica.propose(NOTE).join().orThrow())
                    .as("seed %d", seed)
                    .isPositive();
        }
        assertThat(replica.read(notes -> notes.letters, Consistency.LOCAL)
                        .join()
                        .orThrow())
                .as("the letters, including those of intact frames")
                .isGreaterThan(8L * SEEDS);
        awaitReleasedMemory();
    }
}
