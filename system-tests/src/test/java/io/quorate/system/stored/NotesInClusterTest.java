package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.store.sqlite.Sql;
import io.quorate.store.sqlite.SqliteStore;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the notes of a snapshot through a cluster. {@link ExchangeSimulationTest} covers backups, replacements and undone commands. */
class NotesInClusterTest {
    private static final SnapshotPolicy SHORT_LOGS = new SnapshotPolicy(10, 1 << 20, 10, 0, 0, 20, 1 << 30);
    private static final StateMachine<Lists> MACHINE =
            withProbe(StateMachine.of(Lists::new).command(1, Share.class).command(3, AddProbe.class));
    private static final int COMMANDS = 60;

    private SimCluster cluster;

    static final class Lists {
        final ArrayList<long[]> first = new ArrayList<>();
        final ArrayList<long[]> second = new ArrayList<>();

        Probe probe;

        /** Lets a node differ from the others, as a cache can. */
        transient boolean copies;

        transient long error;

        long shared() {
            return IntStream.range(0, first.size())
                    .filter(i -> first.get(i) == second.get(i))
                    .count();
        }
    }

    /** A value whose saving can lack heap. */
    static final class Probe {
        boolean isHeapFull;

        int stored() {
            if (isHeapFull) {
                throw new OutOfMemoryError("thrown by the test");
            }
            return 0;
        }
    }

    private static StateMachine<Lists> withProbe(StateMachine<Lists> machine) {
        return machine.value(2, Probe.class, Integer.class, Probe::stored, stored -> new Probe());
    }

    record AddProbe() implements Command<Lists, Void> {
        @Override
        public Void apply(Lists lists, Context context) {
            lists.probe = new Probe();
            return null;
        }
    }

    record Share() implements Command<Lists, Void> {
        @Override
        public Void apply(Lists lists, Context context) {
            long[] value = {context.index() + lists.error};
            lists.first.add(value);
            lists.second.add(lists.copies ? value.clone() : value);
            return null;
        }
    }

    @Test
    void equalStatesWithDifferentNotesRaiseNoAlarmAndADownloadPrefersNotes() throws IOException {
        start();
        replica("n1").read(lists -> lists.copies = true);
        cluster.crash("n3");
        share();
        cluster.crash("n2");
        cluster.restart("n2");
        awaitServing(List.of("n1", "n2"));
        cluster.restart("n3");
        awaitServing(cluster.names());
        cluster.runFor(3_000);

        assertThat(cluster.snapshotsFetched()).isPositive();
        assertThat(cluster.names().stream().map(this::shared)).containsExactly(0L, (long) COMMANDS, (long) COMMANDS);
        assertThat(cluster.names()).noneMatch(this::hasAlarm);
        assertThat(SimOperator.at(cluster, "n1").check().isEqual()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatIsDownOrDeafDoesNotPreventADownloadWithoutNotes(boolean isDeaf) {
        start();
        cluster.names().forEach(node -> replica(node).read(lists -> lists.copies = true));
        cluster.crash("n3");
        share();
        String other = cluster.others("n3", cluster.leader().orElseThrow()).get(0);
        if (isDeaf) {
            cluster.cutOneWay("n3", other);
        } else {
            cluster.crash(other);
        }

        cluster.restart("n3");

        await(
                "a download",
                () -> cluster.replicaStatus("n3")
                        .filter(now -> now.snapshot() > COMMANDS / 2)
                        .isPresent());
    }

    @Test
    void aSnapshotWithNotesThatANodeFindsAtItsStartIsCompared() {
        start();
        cluster.world.applied.expectUnequalSnapshots();
        replica("n1").read(lists -> lists.error = 1);
        share();
        cluster.names().forEach(cluster::crash);
        cluster.names().forEach(cluster::restart);

        await("an alarm", () -> cluster.names().stream().allMatch(this::hasAlarm));
    }

    @Test
    void aSnapshotWithoutEnoughHeapFailsAndTheLogIsKept() {
        start();
        get(replica("n2").propose(new AddProbe())).orThrow();
        replica("n2").read(lists -> lists.probe.isHeapFull = true);
        share();
        assertThat(status("n2").base()).isZero();
        assertThat(status("n2").canServe()).isTrue();
        assertThat(status("n2").toString()).contains("cannot take snapshots", "the heap has no room");

        replica("n2").read(lists -> lists.probe.isHeapFull = false);
        await("a snapshot", () -> status("n2").snapshot() > COMMANDS);
        cluster.crash("n2");
        cluster.restart("n2");
        awaitServing(cluster.names());

        assertThat(shared("n2")).isEqualTo(COMMANDS);
    }

    @Test
    void aRecoveredClusterKeepsSharedValues() {
        start();
        share();

        new SimDisasters(cluster).recover("n2");
        awaitServing(List.of("n2"));

        assertThat(status("n2").base()).isPositive();
        assertThat(shared("n2")).isEqualTo(COMMANDS);
    }

    @Test
    void aConversionIntoADatabaseSeesSharedValues() {
        TestCluster<Lists> memory = TestCluster.of(1, MACHINE);
        memory.replica("n1").propose(new Share()).join();
        memory.restartFromSnapshot("n1");
        StateMachine<Sql> release = StateMachine.stored(SqliteStore::open)
                .convertingFrom(
                        withProbe(StateMachine.of(Lists::new)),
                        (lists, db) -> db.update("create table shared as select " + lists.shared()));

        TestCluster<Sql> stored = memory.as(release);
        stored.restart("n1", release);

        assertThat(stored.replica("n1")
                        .read(db -> db.one(Long.class, "select * from shared"))
                        .join()
                        .orThrow())
                .isEqualTo(1);
    }

    private void start() {
        SimSetup setup = SimSetup.of(Quorate.with().protocol("raft"), Long.getLong("quorate.seed", 1))
                .withSnapshots(SHORT_LOGS, TransferSettings.DEFAULT);
        cluster = new SimCluster(setup, Optional.of(MACHINE));
        awaitServing(cluster.names());
    }

    private void share() {
        cluster.runFor(3_000);
        for (int i = 0; i < COMMANDS; i++) {
            get(replica("n2").propose(new Share())).orThrow();
        }
        cluster.runFor(10_000);
    }

    private long shared(String node) {
        return get(replica(node).read(Lists::shared)).orThrow();
    }

    private boolean hasAlarm(String node) {
        return cluster.replicaStatus(node).toString().contains("differs from");
    }

    @SuppressWarnings("unchecked") // The cluster runs MACHINE.
    private Replica<Lists> replica(String node) {
        return (Replica<Lists>) (Replica<?>) cluster.replica(node).orElseThrow();
    }

    private ReplicaStatus status(String node) {
        return cluster.replicaStatus(node).orElseThrow();
    }

    private void awaitServing(List<String> nodes) {
        await(
                "service",
                () -> nodes.stream()
                        .allMatch(node -> cluster.replicaStatus(node)
                                .filter(ReplicaStatus::canServe)
                                .isPresent()));
    }

    private <T> T get(CompletableFuture<T> future) {
        await("an answer", future::isDone);
        return future.join();
    }

    private void await(String what, BooleanSupplier condition) {
        cluster.await(() -> what, condition, 60_000);
    }
}
