package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.AfterLoad;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.internal.state.SnapshotPolicy;
import io.quorate.system.sim.Hang;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testsupport.fake.FakeStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads that reorder a map in access order fail, and leave no trace. */
class AccessOrderTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String FIELD = "field entries of the state " + Cache.class.getName();

    static final class Cache {
        final LinkedHashMap<String, Integer> entries = new LinkedHashMap<>(16, 0.75f, true);
        int puts;
        transient AtomicInteger loads = new AtomicInteger();

        @AfterLoad
        void count() {
            loads.incrementAndGet();
        }

        String order() {
            return String.join("", entries.keySet());
        }
    }

    /** Keeps three entries, and returns their order. */
    record Put(String key) implements Command<Cache, String> {
        @Override
        public String apply(Cache cache, Context context) {
            cache.entries.put(key, ++cache.puts);
            if (cache.entries.size() > 3) {
                cache.entries.remove(cache.entries.keySet().iterator().next());
            }
            return cache.order();
        }
    }

    record Fail() implements Command<Cache, Void> {
        @Override
        public Void apply(Cache cache, Context context) {
            cache.entries.clear();
            throw new IllegalStateException("a mistake");
        }
    }

    record Get(String key) implements Query<Cache, Optional<Integer>> {
        @Override
        public Optional<Integer> ask(Cache cache) {
            return Optional.ofNullable(cache.entries.get(key));
        }
    }

    private final AtomicInteger loads = new AtomicInteger();
    private Runnable atEmptyState = () -> {};
    private final StateMachine<Cache> machine = StateMachine.of(() -> {
                atEmptyState.run();
                Cache cache = new Cache();
                cache.loads = loads;
                return cache;
            })
            .command(1, Put.class)
            .query(2, Get.class)
            .command(3, Fail.class);

    private static void put(Client<Cache> client, String keys) {
        keys.chars()
                .forEach(key ->
                        client.propose(new Put(Character.toString(key))).join().orThrow());
    }

    private TestCluster<Cache> withAbc(StateMachine<Cache> release) {
        TestCluster<Cache> cluster = TestCluster.of(3, release);
        put(cluster.replica("n1"), "abc");
        NODES.forEach(node -> assertThat(order(cluster.replica(node))).isEqualTo("abc"));
        loads.set(0);
        return cluster;
    }

    private static String order(Replica<Cache> replica) {
        return replica.read(Cache::order).join().orThrow();
    }

    private static void assertFails(CompletableFuture<?> read) {
        assertThatThrownBy(read::join).hasMessageContaining(FIELD).hasMessageContaining("Call get in a command");
    }

    static Stream<Function<TestCluster<Cache>, CompletableFuture<?>>> reorderingReads() {
        return Stream.of(
                cluster -> cluster.replica("n1").query(new Get("a")),
                cluster -> cluster.replica("n1").watch(new Get("a")),
                cluster -> cluster.client().query(new Get("a")),
                cluster -> cluster.client().watch(new Get("a")),
                cluster -> cluster.replica("n1").read(cache -> cache.entries.get("a") / 0, Consistency.LOCAL),
                cluster -> cluster.replica("n1").read(cache -> cache.entries.computeIfAbsent("x", key -> 0)),
                cluster -> cluster.replica("n1").read(cache -> cache.entries.remove("b")));
    }

    @ParameterizedTest
    @MethodSource("reorderingReads")
    void aRepeatedReadAlwaysFailsButCausesOnlyOneRebuild(Function<TestCluster<Cache>, CompletableFuture<?>> read) {
        TestCluster<Cache> cluster = withAbc(machine);

        for (int i = 0; i < 5; i++) {
            assertFails(read.apply(cluster));
            NODES.forEach(node -> assertThat(order(cluster.replica(node))).isEqualTo("abc"));
        }

        assertThat(loads.get()).isBetween(1, NODES.size());
        put(cluster.replica("n1"), "d");
        cluster.restartFromSnapshot("n1");
        NODES.forEach(node -> assertThat(order(cluster.replica(node))).isEqualTo("bcd"));
    }

    @Test
    void readsThatKeepTheOrderSucceedWithoutARebuild() {
        Replica<Cache> replica = withAbc(machine).replica("n1");

        assertThat(replica.query(new Get("c")).join().orThrow()).contains(3);
        assertThat(replica.query(new Get("missing")).join().orThrow()).isEmpty();
        assertThat(loads).hasValue(0);
    }

    @Test
    void theRestoredOrderHasTheValuesOfTheLatestCommands() {
        Replica<Cache> replica = withAbc(machine).replica("n1");
        assertFails(replica.query(new Get("a")));
        assertThat(order(replica)).isEqualTo("abc");

        put(replica, "c"); // Replaces a value, and keeps the order.
        assertFails(replica.query(new Get("a")));
        assertThat(replica.read(cache -> cache.entries.toString()).join().orThrow())
                .isEqualTo("{a=1, b=2, c=4}");

        put(replica, "d");
        assertFails(replica.query(new Get("b")));
        assertThat(order(replica)).isEqualTo("bcd");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherWatchesNeverSeeTheOrderThatAStandingWatchHasChanged(boolean failsAlone) {
        Replica<Cache> replica =
                withAbc(failsAlone ? machine.failingAlone() : machine).replica("n1");
        Function<Boolean, CompletableFuture<String>> watch = reorders -> replica.await(cache -> {
            boolean isDue = cache.entries.containsKey("d");
            if (isDue && reorders) {
                cache.entries.get("b");
            }
            return Optional.of(cache.order()).filter(any -> isDue);
        });
        CompletableFuture<String> guilty = watch.apply(true);
        CompletableFuture<String> innocent = watch.apply(false);

        put(replica, "d");

        assertFails(guilty);
        assertThat(innocent.join()).isEqualTo("bcd");
    }

    @Test
    void theNextReadOfTheSameBatchWaitsForTheRebuild() {
        Replica<Cache> replica = withAbc(machine).replica("n1");

        var guilty = replica.query(new Get("a"));
        var innocent = replica.read(Cache::order);

        assertFails(guilty);
        assertThat(innocent.join().orThrow()).isEqualTo("abc");
    }

    static final class Other {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartKeepsItsOrderEvenBesideAStoreThatCannotRollBack(boolean isStored) {
        StateMachine<Other> whole = isStored
                ? StateMachine.stored(
                        path -> new FakeStore<>(new Other(), any -> "", any -> {}, (any, text) -> {}).keptIn(path))
                : StateMachine.of(Other::new);
        TestCluster<Other> cluster = TestCluster.of(1, whole.with(100, machine));
        put(cluster.replica("n1").part(machine), "abc");

        assertFails(cluster.replica("n1").part(machine).query(new Get("a")));
        assertFails(cluster.client().part(machine).query(new Get("a")));

        put(cluster.replica("n1").part(machine), "d");
        cluster.restart("n1");
        assertThat(order(cluster.replica("n1").part(machine))).isEqualTo("bcd");
    }

    /** The busy applier collects reads, entries and snapshots, which then follow the reordering read directly. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, false, 1", "raft, false, 2", "omnipaxos, true, 3", "raft, true, 4"})
    @SuppressWarnings("unchecked")
    void commandsReadsAndSnapshotsInFlightSeeOnlyTheOrderOfTheLog(String protocol, boolean failsAlone, long seed) {
        SimSetup usual = SimSetup.of(Quorate.with().protocol(protocol), seed);
        SimSetup setup =
                usual.withSnapshots(new SnapshotPolicy(10, 1 << 20, 1, 0, 1 << 30, 400, 1 << 30), usual.transfers());
        SimCluster sim = new SimCluster(setup, Optional.of(failsAlone ? machine.failingAlone() : machine));
        Function<String, Replica<Cache>> replicas =
                name -> (Replica<Cache>) (Replica<?>) sim.replica(name).orElseThrow();
        sim.await(() -> "service", () -> sim.leader().isPresent() && sim.converged(), 30_000);
        sim.runFor(2_500);
        Random random = new Random(seed);
        List<String> keys = new ArrayList<>();
        List<CompletableFuture<Outcome<String>>> puts = new ArrayList<>();
        List<CompletableFuture<Outcome<String>>> reads = new ArrayList<>();
        List<CompletableFuture<?>> guilty = new ArrayList<>();
        for (int step = 0; step < 120; step++) {
            String name = sim.names().get(step % 3);
            Replica<Cache> replica = replicas.apply(name);
            if (step >= 30 && step % 13 == 0) {
                Hang.applier(sim.node(name), 30_000);
                Hang.snapshots(sim.node(name), 30_000 + random.nextInt(5_000));
                guilty.add(replica.read(cache -> cache.entries.get(cache.order().substring(0, 1)), Consistency.LOCAL));
            }
            reads.add(replica.read(Cache::order, step % 2 == 0 ? Consistency.LOCAL : Consistency.LINEARIZABLE));
            keys.add(Character.toString('a' + random.nextInt(6)));
            puts.add(replica.propose(new Put(keys.get(step))));
            if (failsAlone && step % 17 == 0) {
                replica.propose(new Fail());
            }
            sim.runFor(random.nextInt(6));
        }
        sim.runFor(2_000);

        TreeMap<Long, Integer> steps = new TreeMap<>();
        puts.forEach(put -> steps.put(index(put), puts.indexOf(put)));
        Cache model = new Cache();
        TreeMap<Long, String> orders = new TreeMap<>();
        orders.put(0L, "");
        steps.forEach((index, step) -> orders.put(index, new Put(keys.get(step)).apply(model, null)));
        Stream.concat(puts.stream(), reads.stream())
                .forEach(call -> assertThat(call.getNow(null).orThrow())
                        .isEqualTo(orders.floorEntry(index(call)).getValue()));
        assertThat(guilty).allMatch(CompletableFuture::isCompletedExceptionally);
        for (String name : sim.names()) {
            sim.crash(name);
            sim.restart(name);
            sim.runFor(4_000);
            var order = replicas.apply(name).read(cache -> cache.order() + cache.puts);
            sim.await(() -> "an answer", order::isDone, 30_000);
            assertThat(order.join().orThrow()).isEqualTo(model.order() + model.puts);
        }
    }

    /** That snapshot would let the replica drop the entries and verdicts which the rebuild still has to replay. */
    @ParameterizedTest
    @ValueSource(ints = {50, 100})
    @SuppressWarnings("unchecked")
    void aSnapshotThatIsCompletedDuringTheRebuildLeavesItTheLog(int millisBeforeRead) {
        SimSetup usual =
                SimSetup.of(Quorate.with().protocol("raft"), 1).withNodes(1).withCommandBytes(1 << 20);
        SimSetup setup =
                usual.withSnapshots(new SnapshotPolicy(100, 1 << 29, 1, 0, 0, 400, 1 << 30), usual.transfers());
        SimCluster sim = new SimCluster(setup, Optional.of(machine.failingAlone()));
        sim.runFor(6_000);
        Replica<Cache> replica = (Replica<Cache>) (Replica<?>) sim.replica("n1").orElseThrow();
        for (int i = 0; i < 4; i++) { // The replay then reads the log in several steps.
            replica.propose(new Put("x".repeat(600_000)));
            sim.runFor(200);
        }
        List.<Command<Cache, ?>>of(new Put("a"), new Put("b"), new Fail(), new Put("c"))
                .forEach(replica::propose);
        sim.runFor(1_000);
        Hang.snapshots(sim.node("n1"), 100_000);
        CompletableFuture<Long> snapshot = replica.snapshot();
        sim.runFor(millisBeforeRead);
        atEmptyState = () -> Hang.applier(sim.node("n1"), 1_000_000);

        var guilty = replica.query(new Get("a"));
        sim.runFor(3_000);
        var order = replica.read(Cache::order);
        sim.runFor(100);

        assertThat(guilty).isCompletedExceptionally();
        assertThat(snapshot).isCompleted();
        assertThat(order.getNow(null).orThrow()).isEqualTo("abc");
    }

    @Test
    @SuppressWarnings("unchecked")
    void aDownloadedSnapshotThatHasReplacedTheLogAlsoReplacesTheRebuild() {
        SimSetup usual = SimSetup.of(Quorate.with().protocol("raft"), 1);
        SimSetup setup = usual.withSnapshots(new SnapshotPolicy(10, 1 << 20, 10, 0, 0, 20, 1 << 30), usual.transfers());
        SimCluster sim = new SimCluster(setup, Optional.of(machine));
        Function<String, Replica<Cache>> replicas =
                name -> (Replica<Cache>) (Replica<?>) sim.replica(name).orElseThrow();
        sim.runFor(6_000);
        String leader = sim.leader().orElseThrow();
        String lagging = sim.others(leader).get(0);
        for (int i = 0; i < 63; i++) {
            replicas.apply(leader).propose(new Put(Character.toString('a' + i % 3)));
            sim.runFor(100);
            if (i == 2) {
                sim.isolate(lagging);
            }
        }
        Hang.applier(sim.node(lagging), 4_000_000);
        var guilty = replicas.apply(lagging).read(cache -> cache.entries.get("a"), Consistency.LOCAL);
        var innocent = replicas.apply(lagging).read(Cache::order, Consistency.LOCAL);
        sim.heal();
        sim.runFor(15_000);

        assertThat(guilty).isCompletedExceptionally();
        assertThat(index(innocent))
                .as("the index that the waiting read has seen")
                .isGreaterThan(50);
        var order = replicas.apply(lagging).read(cache -> cache.order() + cache.puts);
        sim.runFor(1_000);
        assertThat(order.getNow(null).orThrow()).isEqualTo("abc63");
    }

    private static long index(CompletableFuture<Outcome<String>> call) {
        return ((Outcome.Decided<String>) call.getNow(null)).index();
    }
}
