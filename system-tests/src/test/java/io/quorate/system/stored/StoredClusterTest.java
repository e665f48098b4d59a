package io.quorate.system.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.internal.catchup.TransferSettings;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.stored.NotesStore.Notes;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.toy.ToyFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link TestCluster} with a stored state, and the move of an application from memory into a store. */
@Tag("slow")
class StoredClusterTest {
    /** The release before the store. */
    static final class Lines {
        final ArrayList<String> all = new ArrayList<>();
    }

    record Write(String line) implements Command<Lines, Integer> {
        @Override
        public Integer apply(Lines lines, Context context) {
            lines.all.add(line);
            return lines.all.size();
        }
    }

    static final StateMachine<Lines> IN_MEMORY = StateMachine.of(Lines::new).command(1, Write.class);

    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int LONGEST_LOG = 20;

    private final NotesStore.Opened stores = new NotesStore.Opened();

    static StateMachine<Notes> converting(NotesStore.Opened stores) {
        return stores.machine()
                .convertingFrom(StateMachine.of(Lines::new), (lines, notes) -> notes.lines.addAll(lines.all));
    }

    /** Starts a cluster with a short log, whose first node always leads. */
    private static <S> TestCluster<S> start(StateMachine<S> machine) {
        SnapshotPolicy shortLog = new SnapshotPolicy(10, 1 << 20, 1, 0, 0, LONGEST_LOG, 1 << 20);
        return new TestCluster<>(
                SimSetup.of(new ToyFactory(), 1).withSnapshots(shortLog, TransferSettings.DEFAULT), machine);
    }

    private static List<String> lines(TestCluster<Notes> cluster, String node) {
        return cluster.replica(node)
                .read(notes -> List.copyOf(notes.lines))
                .join()
                .orThrow();
    }

    private static void write(TestCluster<Notes> cluster, String line) {
        cluster.replica("n1").propose(new NotesStore.Write(line)).join().orThrow();
    }

    /** Writes until the log of n1 lacks entries that a stopped node needs. */
    private static void outrun(TestCluster<Notes> cluster) {
        for (int i = 0; i < 3 * LONGEST_LOG; i++) {
            write(cluster, "line " + i);
        }
        cluster.advance(Duration.ofSeconds(2));
    }

    @Test
    void aRestartedNodeContinuesWithItsOwnStore() {
        TestCluster<Notes> cluster = start(stores.machine());
        assertThat(stores.all).extracting(store -> store.directory).hasSize(3).doesNotHaveDuplicates();
        assertThat(cluster.client().propose(new NotesStore.Write("a")).join().orThrow())
                .isEqualTo(1);
        cluster.advance(Duration.ofSeconds(2));
        cluster.stop("n2");
        assertThat(stores.stillOpen()).isEqualTo(2);
        write(cluster, "b");
        cluster.restart("n2");
        assertThat(stores.all.get(3).found).containsExactly("a");
        assertThat(lines(cluster, "n2")).containsExactly("a", "b");
        cluster.restartFromSnapshot("n2");
        assertThat(lines(cluster, "n2")).containsExactly("a", "b");
    }

    @Test
    void aNodeThatLagsTooFarLoadsTheExportOfAnother() {
        TestCluster<Notes> cluster = start(stores.machine());
        cluster.stop("n3");
        outrun(cluster);
        cluster.restart("n3");
        assertThat(lines(cluster, "n3")).hasSize(3 * LONGEST_LOG).isEqualTo(lines(cluster, "n1"));
        assertThat(cluster.replica("n3").status().snapshot()).isPositive();
    }

    @Test
    void aViewIsClosedBeforeItsStoreWhenANodeCrashes() {
        SimCluster cluster = new SimCluster(SimSetup.of(new ToyFactory(), 1), Optional.of(stores.machine()));
        for (int round = 0; round < 8; round++) {
            Replica<?> replica = cluster.replica("n3").orElseThrow();
            assertThat(cluster.runUntil(() -> replica.status().canServe(), 10_000))
                    .isTrue();
            assertThat(cluster.runUntil(replica.session()::isDone, 5_000)).isTrue(); // Gives the snapshot a new entry.
            NotesStore store = stores.all.get(stores.all.size() - 1);
            store.atFreeze = () -> cluster.at(cluster.nowMillis(), () -> {
                assertThat(store.openViews).isOne();
                cluster.crash("n3");
            });
            cluster.snapshot("n3");
            assertThat(cluster.runUntil(() -> !cluster.isUp("n3"), 5_000)).isTrue();
            assertThat(stores.stillOpen()).isEqualTo(2);
            assertThat(store.viewsAtClose).as("open views in round %d", round).isZero();
            cluster.restart("n3");
        }
    }

    @Test
    void nodesMoveFromMemoryIntoStoresOneByOne() {
        TestCluster<Lines> cluster = start(IN_MEMORY);
        cluster.replica("n1").propose(new Write("in a snapshot")).join();
        NODES.forEach(cluster::restartFromSnapshot);
        StateMachine<Notes> release = converting(stores);
        TestCluster<Notes> stored = cluster.as(release);
        List<String> expected = new ArrayList<>(List.of("in a snapshot"));
        for (String node : NODES) {
            cluster.replica("n3").propose(new Write("before " + node)).join().orThrow();
            stored.restart(node, release);
            stored.replica(node)
                    .propose(new NotesStore.Write("on " + node))
                    .join()
                    .orThrow();
            expected.addAll(List.of("before " + node, "on " + node));
            assertThat(lines(stored, node)).isEqualTo(expected);
        }
        NODES.forEach(stored::restart);
        assertThat(NODES).allSatisfy(node -> assertThat(lines(stored, node)).isEqualTo(expected));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12, 3 * LONGEST_LOG})
    void aReturnToMemoryAndASecondMoveNeitherLoseNorRepeatACommand(int writesInMemory) {
        TestCluster<Lines> cluster = start(IN_MEMORY);
        List<String> expected = new ArrayList<>(List.of("in a snapshot", "in the store"));
        cluster.replica("n1").propose(new Write("in a snapshot")).join().orThrow();
        cluster.restartFromSnapshot("n3");
        StateMachine<Notes> release = converting(stores);
        TestCluster<Notes> stored = cluster.as(release);
        stored.restart("n3", release);
        stored.replica("n3")
                .propose(new NotesStore.Write("in the store"))
                .join()
                .orThrow();

        cluster.restart("n3", IN_MEMORY);
        for (int i = 0; i < writesInMemory; i++) {
            expected.add("line " + i);
            assertThat(cluster.replica("n3")
                            .propose(new Write("line " + i))
                            .join()
                            .orThrow())
                    .isEqualTo(expected.size());
        }
        cluster.replica("n3").snapshot().join();

        stored.restart("n3", release);
        assertThat(stores.all.get(1).found).containsExactly("in a snapshot", "in the store");
        assertThat(lines(stored, "n3")).isEqualTo(expected);
    }

    @Test
    void aReturnToMemoryIsRefusedOnceTheLogHasLostItsBeginning() {
        TestCluster<Lines> cluster = start(IN_MEMORY);
        cluster.replica("n1").propose(new Write("in a snapshot")).join().orThrow();
        cluster.restartFromSnapshot("n1");
        StateMachine<Notes> release = converting(stores);
        TestCluster<Notes> stored = cluster.as(release);
        stored.restart("n1", release);
        outrun(stored);
        assertThatThrownBy(() -> cluster.restart("n1", IN_MEMORY))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("If a database has them, start the release that uses it");
        stored.restart("n1", release);
        assertThat(lines(stored, "n1")).hasSize(1 + 3 * LONGEST_LOG);
    }

    @Test
    void aNodeInMemoryIsDegradedByTheSnapshotOfAStore() {
        TestCluster<Notes> stored = withStoresAheadOfN3();
        assertThatThrownBy(() -> stored.restart("n3"))
                .hasMessageContaining("n3 is degraded")
                .hasMessageContaining("it contains a database, but this release has its state in memory");
    }

    @Test
    void aConvertingNodeLoadsTheSnapshotOfAStore() {
        TestCluster<Notes> stored = withStoresAheadOfN3();
        stored.restart("n3", converting(stores));
        assertThat(lines(stored, "n3")).hasSize(1 + 3 * LONGEST_LOG).isEqualTo(lines(stored, "n1"));
    }

    private TestCluster<Notes> withStoresAheadOfN3() {
        TestCluster<Lines> cluster = start(IN_MEMORY);
        cluster.replica("n1").propose(new Write("first")).join();
        cluster.restartFromSnapshot("n3");
        StateMachine<Notes> release = converting(stores);
        TestCluster<Notes> stored = cluster.as(release);
        stored.restart("n1", release);
        stored.restart("n2", release);
        stored.stop("n3");
        outrun(stored);
        return stored;
    }

    @Test
    void aStoreWithoutAConversionIsRefusedWithAdvice() {
        TestCluster<Lines> cluster = start(IN_MEMORY);
        cluster.replica("n1").propose(new Write("a")).join();
        assertThatThrownBy(() -> cluster.as(stores.machine()).restart("n2", stores.machine()))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("add .convertingFrom(...)");
        assertThat(stores.all).isEmpty();
        cluster.restart("n2", IN_MEMORY);
        assertThat(cluster.replica("n2").read(lines -> lines.all.size()).join().orThrow())
                .isEqualTo(1);
    }
}
