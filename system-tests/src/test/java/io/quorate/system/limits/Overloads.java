package io.quorate.system.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Consistency;
import io.quorate.api.DecidedEntry;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.Session.Answer;
import io.quorate.system.limits.Store.Block;
import io.quorate.system.limits.Store.Cancel;
import io.quorate.system.limits.Store.Get;
import io.quorate.system.limits.Store.Later;
import io.quorate.system.limits.Store.Put;
import io.quorate.system.limits.Store.Resize;
import io.quorate.testkit.FreePorts;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The process of {@link LimitsTest}: gives one replica ten times too much of everything. Ten times a limit in bytes is
 * more than the heap, and the first lack of memory ends the process.
 */
final class Overloads {
    private static final int TOO_MUCH = 10;
    private static final int COMMAND_BYTES = 1 << 20;
    private static final int BUFFER_BYTES = 5 << 20;
    private static final int READS = 1_000;
    private static final int SESSIONS = 100;
    private static final int PIECE = 256 << 10;
    /** So many pieces are ten times a buffer. */
    private static final int PIECES = TOO_MUCH * BUFFER_BYTES / PIECE;

    private static final Put SMALL = new Put(ByteBuffer.allocate(1));

    /**
     * One kind of overload.
     *
     * @param name says what happens
     * @param settings the limits that it exceeds; none if only the heap limits it
     */
    record Case(String name, Consumer<Overloads> run, List<String> settings) {
        Case(String name, Consumer<Overloads> run, String... settings) {
            this(name, run, List.of(settings));
        }
    }

    static final List<Case> CASES = List.of(
            new Case("a state without room for a copy gets its snapshot", Overloads::largeState),
            new Case("a large command is refused", Overloads::largeCommand, "limits.command-bytes"),
            new Case("too many commands are refused", Overloads::pendingCommands, "limits.pending-bytes"),
            new Case("too many session commands are refused", Overloads::pendingOfSession, "limits.pending-bytes"),
            new Case("too many reads are refused", Overloads::reads, "limits.waiting-reads"),
            new Case("too many questions are refused", Overloads::questions, "limits.waiting-reads"),
            new Case("the oldest of too many sessions is forgotten", Overloads::sessions, "sessions.max"),
            new Case("the oldest of too many results is forgotten", Overloads::results, "sessions.max-bytes"),
            new Case(
                    "a long log stays on disk, and scans return parts of it",
                    Overloads::longLog,
                    "limits.tail-bytes",
                    "limits.message-bytes",
                    "snapshots.bytes"),
            new Case("removed timers keep no memory", Overloads::timers),
            new Case("many requests share their snapshots", Overloads::snapshotRequests),
            new Case("a second change is refused", Overloads::changes));

    private final Replica<Store> replica;

    private Overloads(Replica<Store> replica) {
        this.replica = replica;
    }

    /** Prints the name of each case that has passed. The argument is an empty directory. */
    public static void main(String[] arguments) {
        String settings = String.join(
                "\n",
                "cluster = limits, node = n1, protocol = raft, members.n1 = \"127.0.0.1:" + FreePorts.next() + "\"",
                "storage-file { segment-bytes = 4MiB, spare-bytes = 16MiB }",
                "limits { deadline = 2m, message-bytes = 100KiB, waiting-reads = " + READS,
                "  command-bytes = " + COMMAND_BYTES + ", pending-bytes = " + BUFFER_BYTES,
                "  tail-bytes = " + BUFFER_BYTES + " }",
                "sessions { max = " + SESSIONS + ", max-bytes = " + BUFFER_BYTES + " }",
                "snapshots { bytes = " + BUFFER_BYTES + ", margin-bytes = 1GiB }");
        try (Replica<Store> replica = Quorate.start(
                ConfigFactory.parseMap(Map.of("storage-file.directory", arguments[0]))
                        .withFallback(ConfigFactory.parseString(settings))
                        .atKey("quorate"),
                Store.MACHINE)) {
            Overloads overloads = new Overloads(replica);
            overloads.serves();
            for (Case one : CASES) {
                one.run.accept(overloads);
                overloads.serves();
                System.out.println("passed: " + one.name);
            }
        }
    }

    private void serves() {
        replica.propose(SMALL).join().orThrow();
        replica.read(store -> store.rings).join().orThrow();
    }

    private static <T> List<T> times(int count, Supplier<T> request) {
        return Stream.generate(request).limit(count).toList();
    }

    /** Runs a step while the applier is busy. A future that the step sees complete has not waited for the applier. */
    private <T> T whileBlocked(Supplier<T> step) {
        CompletableFuture<Outcome<Void>> block = replica.propose(new Block());
        Store.BLOCKED.acquireUninterruptibly();
        try {
            return step.get();
        } finally {
            Store.RELEASED.release();
            block.join().orThrow();
        }
    }

    /** Asserts that most requests were refused at once, and that all others succeed. */
    private <T> void mostAreRefused(
            int count, Supplier<CompletableFuture<T>> request, String refusal, Class<?> success) {
        List<CompletableFuture<T>> accepted = new ArrayList<>();
        List<T> refusals = whileBlocked(() -> {
            List<T> early = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                CompletableFuture<T> answer = request.get();
                if (answer.isDone()) {
                    early.add(answer.join());
                } else {
                    accepted.add(answer);
                }
            }
            return early;
        });
        assertThat(refusals).allMatch(answer -> answer.toString().contains(refusal));
        assertThat(accepted).hasSizeBetween(count / TOO_MUCH / 2, count / TOO_MUCH);
        assertThat(accepted).allMatch(answer -> success.isInstance(answer.join()));
    }

    private void largeCommand() {
        Put large = new Put(ByteBuffer.allocate(TOO_MUCH * COMMAND_BYTES));
        assertThat(replica.propose(large).getNow(null))
                .isInstanceOf(Outcome.Dropped.class)
                .asString()
                .contains("limits.command-bytes");
        assertThat(replica.session().join().propose(large).getNow(null))
                .isInstanceOf(Answer.Refused.class)
                .asString()
                .contains("limits.command-bytes");
    }

    private void pendingCommands() {
        Put piece = new Put(ByteBuffer.allocate(PIECE));
        mostAreRefused(PIECES, () -> replica.propose(piece), "Overloaded", Outcome.Decided.class);
    }

    private void pendingOfSession() {
        Put piece = new Put(ByteBuffer.allocate(PIECE));
        Session<Store> session = replica.session().join();
        mostAreRefused(PIECES, () -> session.propose(piece), "limits.pending-bytes", Answer.Applied.class);
    }

    private void reads() {
        for (Consistency consistency : Consistency.values()) {
            mostAreRefused(
                    TOO_MUCH * READS, () -> replica.read(store -> 0, consistency), "Overloaded", Outcome.Decided.class);
        }
    }

    private void questions() {
        List<CompletableFuture<Object>> all = times(TOO_MUCH * READS, () -> replica.await(store -> Optional.empty()));
        for (CompletableFuture<Object> refused : all.subList(READS, all.size())) {
            assertThat(refused.exceptionally(Throwable::toString).join())
                    .asString()
                    .contains("limits.waiting-reads");
        }
        serves();
        assertThat(all.subList(0, READS)).allMatch(waiting -> waiting.cancel(false));
    }

    private void sessions() {
        List<Session<Store>> all = times(TOO_MUCH * SESSIONS, replica::session).stream()
                .map(CompletableFuture::join)
                .toList();
        onlyTheNewestIsKept(all);
    }

    private void results() {
        onlyTheNewestIsKept(times(TOO_MUCH * BUFFER_BYTES / (3 * PIECE), () -> {
            Session<Store> session = replica.session().join();
            assertThat(session.propose(new Get(3 * PIECE)).join().orThrow()).hasSize(3 * PIECE);
            return session;
        }));
    }

    private static void onlyTheNewestIsKept(List<Session<Store>> all) {
        assertThat(all.get(0).propose(SMALL).join())
                .isInstanceOf(Answer.Forgotten.class)
                .asString()
                .contains("sessions.max");
        assertThat(all.get(all.size() - 1).propose(SMALL).join()).isInstanceOf(Answer.Applied.class);
    }

    /** Each command is also ten times as large as a message may be. */
    private void longLog() {
        long first = replica.snapshot().join() + 1;
        Put large = new Put(ByteBuffer.allocate(COMMAND_BYTES - 100));
        for (int i = 0; i < TOO_MUCH * BUFFER_BYTES / COMMAND_BYTES; i++) {
            replica.propose(large).join().orThrow();
        }
        await().atMost(Duration.ofMinutes(1)).until(() -> replica.status().snapshot() >= first);
        List<DecidedEntry> found = replica.decided(first, Integer.MAX_VALUE).join();
        assertThat(found.stream()
                        .mapToLong(entry -> entry.payload().remaining())
                        .sum())
                .isBetween(1L, (long) BUFFER_BYTES);
        List<CompletableFuture<Integer>> scans =
                times(TOO_MUCH * READS, () -> replica.decided(first, 1).thenApply(List::size));
        assertThat(scans).allMatch(scan -> scan.join() == 1);
    }

    private void timers() {
        for (int i = 0; i < PIECES; i++) {
            long timer = replica.propose(new Later(Duration.ofHours(1), PIECE))
                    .join()
                    .orThrow();
            replica.propose(new Cancel(timer)).join().orThrow();
        }
        int together = BUFFER_BYTES / PIECE;
        for (int set = together; set <= PIECES; set += together) {
            int all = set;
            times(together, () -> replica.propose(new Later(Duration.ZERO, PIECE)))
                    .forEach(timer -> timer.join().orThrow());
            replica.await(store -> Optional.of(store.rings).filter(rings -> rings == all))
                    .join();
        }
    }

    private void snapshotRequests() {
        List<CompletableFuture<Long>> all = whileBlocked(() -> times(TOO_MUCH * READS, replica::snapshot));
        assertThat(all.stream().map(CompletableFuture::join).distinct()).hasSizeBetween(1, 2);
    }

    private void largeState() {
        System.gc();
        Runtime heap = Runtime.getRuntime();
        long free = heap.maxMemory() - heap.totalMemory() + heap.freeMemory();
        Outcome<Void> grown = replica.propose(new Resize((int) (free * 3 / 5 / Integer.BYTES)))
                .join();
        assertThat(replica.snapshot().join()).isGreaterThanOrEqualTo(((Outcome.Decided<Void>) grown).index());
        replica.propose(new Resize(0)).join().orThrow();
    }

    private void changes() {
        List<Change> all = times(READS, () -> replica.addLearner(NodeId.of("absent"), true));
        assertThat(all.subList(1, all.size()))
                .allMatch(change -> change.result().toCompletableFuture().join() instanceof Change.Result.Refused);
    }
}
