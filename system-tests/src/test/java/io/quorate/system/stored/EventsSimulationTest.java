package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Configuration;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.admin.StateCheck;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.stored.Emitter.Entry;
import io.quorate.system.stored.Emitter.Tick;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes a consumer that lags behind through every way in which a replica loads a state. */
@Tag("slow")
class EventsSimulationTest {
    private static final SnapshotPolicy SHORT_LOGS = new SnapshotPolicy(10, 1 << 20, 10, 0, 1 << 30, 15, 1 << 30);
    private static final long TIMEOUT_MILLIS = 60_000;
    private static final int BATCH = 15;

    @TempDir
    private Path directory;

    private Emitter emitter;
    private SimCluster cluster;
    private Client<?> client;
    private List<String> members = List.of("n1", "n2", "n3");
    private long emitted;
    private long consumed;
    private long position;

    @Test
    void aConsumerMissesNothingThroughAConversionAndEveryLoadOfTheDatabase() throws IOException {
        convertAndGoOn("raft");
    }

    @Test
    @Tag("search")
    void theSameHoldsWithOmniPaxos() throws IOException {
        convertAndGoOn("omnipaxos");
    }

    private void convertAndGoOn(String protocol) throws IOException {
        start(Emitter.MEMORY, protocol);
        emitter = Emitter.SQLITE;
        for (String node : members) {
            cluster.crash(node);
            cluster.restart(node, emitter.machine);
            awaitServing();
        }
        connect();
        consumeAndCompare();
        killAll();
        letFallBehind("n2");
    }

    @ParameterizedTest
    @Tag("search")
    @CsvSource({
        "MEMORY, raft", "CUSTOM_FORMAT, raft", "SQLITE, raft", "ROCKSDB, raft",
        "MEMORY, omnipaxos", "CUSTOM_FORMAT, omnipaxos", "SQLITE, omnipaxos", "ROCKSDB, omnipaxos"
    })
    void aConsumerMissesNothingThroughCrashesDownloadsChangesARestoreAndARecovery(Emitter chosen, String protocol)
            throws IOException {
        start(chosen, protocol);
        killAll();
        letFallBehind("n2");
        restore();
        change(now -> now.withProtocol(other(protocol)));
        replaceThirdNode();
        recover();
        Throwable lost = get(client.events(Tick.class, 0).handle((events, e) -> e));
        assertThat(lost).as("pages were dropped").isInstanceOf(EventsLostException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMORY", "SQLITE"})
    void aCheckFindsReplicasThatDifferOnlyInAnEvent(Emitter chosen) throws IOException {
        start(chosen, "raft");
        cluster.world.applied.expectUnequalSnapshots();
        assertThat(check().isEqual()).isTrue();
        cluster.runFor(1_000);
        Emitter.DEVIATES.set(true);
        propose(emitter.tick.apply(0));
        StateCheck check = check();
        assertThat(check.isComplete() && !check.isEqual()).as("%s", check).isTrue();
    }

    private static String other(String protocol) {
        return protocol.equals("raft") ? "omnipaxos" : "raft";
    }

    private void start(Emitter chosen, String protocol) {
        emitter = chosen;
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), Long.getLong("quorate.seed", 1))
                .withLater(0, Quorate.with().protocol(other(protocol)))
                .withSnapshots(SHORT_LOGS, TransferSettings.DEFAULT);
        cluster = new SimCluster(setup, Optional.of(emitter.machine));
        connect();
        emit();
    }

    private void killAll() throws IOException {
        await(
                "the logs are compacted",
                () -> members.stream().allMatch(node -> status(node).base() > 0));
        members.forEach(cluster::crash);
        members.forEach(node -> cluster.restart(node, emitter.machine));
        consumeAndCompare();
    }

    private void letFallBehind(String node) throws IOException {
        long last = status(node).last();
        long fetched = cluster.snapshotsFetched();
        cluster.crash(node);
        emit();
        emit();
        await(
                "the logs are compacted",
                () -> cluster.others(node).stream().allMatch(one -> status(one).base() > last));
        cluster.restart(node, emitter.machine);
        consumeAndCompare();
        assertThat(cluster.snapshotsFetched()).as("downloads").isGreaterThan(fetched);
    }

    private void restore() throws IOException {
        SimDisasters disasters = new SimDisasters(cluster);
        cluster.runFor(1_000);
        long saved = emitted;
        disasters.backUp("n2", directory.resolve("backup"));
        emit();
        disasters.restore(directory.resolve("backup"), "copy");
        emitted = saved;
        connect();
        consumeAndCompare();
    }

    private void replaceThirdNode() throws IOException {
        cluster.crash("n3");
        cluster.join("n4");
        await(
                "n4 waits to join",
                () -> status("n1").canServe() && !status("n1").waiting().isEmpty());
        members = List.of("n1", "n2", "n4");
        change(now -> now.withVoters("n1", "n2", "n4"));
    }

    private void change(UnaryOperator<Configuration> how) throws IOException {
        Change change = cluster.replica("n1")
                .orElseThrow()
                .reconfigure(how.apply(status("n1").configuration().orElseThrow()));
        assertThat(get(change.result().toCompletableFuture())).isInstanceOf(Change.Result.Done.class);
        connect();
        consumeAndCompare();
    }

    private void recover() throws IOException {
        cluster.runFor(1_000);
        new SimDisasters(cluster).recover("n4");
        members = List.of("n4");
        connect();
        consumeAndCompare();
    }

    /** Emits a batch of each class. One more command emits and then fails. */
    private void emit() {
        for (int i = 0; i < BATCH; i++) {
            if (i == BATCH / 2) {
                assertThatThrownBy(() -> propose(emitter.tick.apply(-1)))
                        .hasCauseInstanceOf(CommandFailedException.class);
            }
            propose(emitter.tick.apply(++emitted)).orThrow();
            get(client.part(Emitter.Journal.MACHINE).propose(new Emitter.Enter()))
                    .orThrow();
        }
    }

    /** The model judges the node that answers, and the comparison judges the others. The last batch stays unread. */
    private void consumeAndCompare() throws IOException {
        awaitServing();
        position = consume(client, Tick.class, Tick::number, position, consumed);
        consumed = emitted;
        consume(client.part(Emitter.Journal.MACHINE), Entry.class, Entry::number, 0, 0);
        emit();
        StateCheck check = check();
        assertThat(check.isComplete() && check.isEqual()).as("%s", check).isTrue();
        assertThat(check.digests()).hasSameSizeAs(members);
    }

    private <E> long consume(Client<?> from, Class<E> type, ToLongFunction<E> number, long after, long known) {
        List<Long> numbers = new ArrayList<>();
        long last = after;
        while (known + numbers.size() < emitted) {
            for (Event<E> event : get(from.events(type, last))) {
                numbers.add(number.applyAsLong(event.value()));
                last = event.position();
            }
        }
        assertThat(numbers)
                .isNotEmpty()
                .isEqualTo(LongStream.rangeClosed(known + 1, emitted).boxed().toList());
        return last;
    }

    private StateCheck check() throws IOException {
        awaitServing();
        return SimOperator.at(cluster, members.get(0)).check();
    }

    @SuppressWarnings("unchecked") // The command belongs to the emitter's machine.
    private Outcome<Long> propose(Command<?, Long> command) {
        return get(((Client<Object>) client).propose((Command<Object, Long>) command));
    }

    private void connect() {
        awaitServing();
        client = new SimClient<>(cluster, emitter.machine, members).client();
    }

    private ReplicaStatus status(String node) {
        return cluster.replicaStatus(node).orElseThrow();
    }

    private void awaitServing() {
        await(
                "all members serve",
                () -> members.stream()
                        .allMatch(node -> cluster.replicaStatus(node)
                                .filter(ReplicaStatus::canServe)
                                .isPresent()));
    }

    private <T> T get(CompletableFuture<T> future) {
        await("an answer", future::isDone);
        return future.join();
    }

    private void await(String what, BooleanSupplier condition) {
        cluster.await(() -> what, condition, TIMEOUT_MILLIS);
    }
}
