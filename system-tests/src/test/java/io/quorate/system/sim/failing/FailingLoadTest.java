package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Metric;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many commands and timers throw. That costs neither other callers their deadlines, nor an importer its good rows. */
@Tag("slow")
class FailingLoadTest {
    private StateMachine<Table> machine;
    private SimCluster sim;
    private String leader;
    private int failingClients;

    static final class Table {
        long rows;
    }

    record Insert(boolean isBad) implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            if (isBad) {
                throw new IllegalArgumentException("a duplicate");
            }
            return ++table.rows;
        }
    }

    record Plan(int timers, int badOneIn) implements Command<Table, Integer> {
        @Override
        public Integer apply(Table table, Context context) {
            for (int i = 0; i < timers; i++) {
                context.after(Duration.ofSeconds(1), new Insert(i % badOneIn == 0));
            }
            return timers;
        }
    }

    /** Sends good commands, and counts their outcomes. */
    private final class Tally {
        final Map<String, Integer> outcomes = new TreeMap<>();
        int open;
        long slowestMillis;

        void send(Client<Table> caller) {
            long began = sim.nowMillis();
            open++;
            var unused = caller.propose(new Insert(false)).thenAccept(outcome -> {
                open--;
                outcomes.merge(outcome.getClass().getSimpleName(), 1, Integer::sum);
                slowestMillis = Math.max(slowestMillis, sim.nowMillis() - began);
            });
        }

        void assertDecidedWithin(long millis) {
            sim.await(() -> "all answers", () -> open == 0, 60_000);
            assertThat(outcomes).containsOnlyKeys("Decided");
            assertThat(slowestMillis).isLessThan(millis);
        }
    }

    private void start(int roundTripMillis, int rewindMillis) {
        machine = StateMachine.of(() -> {
                    SlowTask.spend(rewindMillis * 1_000L);
                    return new Table();
                })
                .failingAlone()
                .command(1, Insert.class)
                .command(2, Plan.class);
        SimWorld world = SimWorld.of(SimSetup.of(Quorate.with().protocol("raft"), 1), machine);
        world.hasSlowTasks = rewindMillis > 0;
        sim = new SimCluster(world);
        sim.names().forEach(node -> world.network.roundTrip(NodeId.of(node), roundTripMillis));
        sim.await(() -> "a leader", () -> sim.leader().isPresent(), 30_000);
        sim.runFor(3_000);
        leader = sim.leader().orElseThrow();
    }

    @AfterEach
    void stop() {
        sim.names().forEach(sim::crash);
    }

    @SuppressWarnings("unchecked")
    private Replica<Table> replica(String node) {
        return (Replica<Table>) (Replica<?>) sim.replica(node).orElseThrow();
    }

    private Client<Table> caller(String place) {
        String follower = sim.others(leader).get(0);
        return place.equals("remote")
                ? new SimClient<>(sim, machine, List.of(follower)).client()
                : replica(place.equals("leader") ? leader : follower);
    }

    private Client<Table> other() {
        return replica(sim.others(leader).get(1));
    }

    private long failures() {
        return (long) replica(leader).metrics().value(Metric.COMMANDS_THROWN);
    }

    private void every(int millis, int forMillis, Runnable work) {
        for (int after = 0; after < forMillis; after += millis) {
            sim.at(sim.nowMillis() + after, work);
        }
    }

    private Tally lightCaller(int forMillis) {
        Tally tally = new Tally();
        every(200, forMillis, () -> tally.send(other()));
        return tally;
    }

    /** The last {@code bad} of each {@code period} rows throw. Returns the tally of the good ones. */
    private Tally insert(Client<Table> caller, int rows, int bad, int period) {
        Tally good = new Tally();
        for (int i = 0; i < rows; i++) {
            if (i % period < period - bad) {
                good.send(caller);
            } else {
                var unused = caller.propose(new Insert(true));
            }
        }
        return good;
    }

    @ParameterizedTest(name = "{0}, {1} ms: of {2} rows, {3} in {4} throw")
    @CsvSource({
        "follower, 20, 5000, 1, 100",
        "leader, 80, 2000, 1, 100",
        "remote, 20, 5000, 1, 100",
        "follower, 20, 500, 1, 5",
        "remote, 20, 1000, 1, 10",
        "follower, 20, 3000, 50, 2000",
        "remote, 20, 3000, 50, 2000"
    })
    void anImporterLosesNoGoodRow(String place, int roundTripMillis, int rows, int bad, int period) {
        start(roundTripMillis, 0);
        Client<Table> importer = caller(place);
        Tally light = lightCaller(15_000);
        for (int batch = 0; batch < 3; batch++) {
            insert(importer, rows, bad, period).assertDecidedWithin(5_000);
        }
        light.assertDecidedWithin(2_000);
    }

    @ParameterizedTest(name = "{0}, {1} ms, rewinds of {2} ms: one in {3} throws")
    @CsvSource({
        "follower, 20, 0, 1",
        "leader, 80, 0, 1",
        "remote, 20, 0, 1",
        "follower, 2, 200, 1",
        "follower, 40, 0, 10",
        "remote, 40, 0, 10"
    })
    void aCallerThatTurnsBadWithAWideWindowStallsNobody(
            String place, int roundTripMillis, int rewindMillis, int period) {
        start(roundTripMillis, rewindMillis);
        Client<Table> bad = caller(place);
        insert(bad, 3_000, 0, 1).assertDecidedWithin(5_000);
        Tally light = lightCaller(12_000);
        every(3_000, 12_000, () -> insert(bad, 2_000, 1, period));
        sim.runFor(12_000);
        light.assertDecidedWithin(3_000);
    }

    @ParameterizedTest(name = "{0} clients, {1} ms, rewinds of {2} ms")
    @CsvSource({"2, 20, 0", "20, 20, 0", "100, 20, 0", "10, 10, 100"})
    void badClientsShareOneLimitThatEndsWithTheirFailures(int count, int roundTripMillis, int rewindMillis) {
        start(roundTripMillis, rewindMillis);
        List<Client<Table>> clients =
                Stream.generate(() -> caller("remote")).limit(count).toList();
        // Beside any other caller, a command waits for the verdict that is under way, and then for its own.
        int besideGoodClients = throughput() / 2;
        Tally light = lightCaller(40_000);
        long end = sim.nowMillis() + 12_000;
        clients.forEach(client -> failUntil(client, end));
        sim.runFor(8_000);
        int beside = throughput();
        assertThat(beside).isGreaterThan(besideGoodClients * 2 / 3);

        sim.await(() -> "the end of all bad commands", () -> failingClients == 0, 30_000);
        sim.runFor(2_000);
        Tally cured = new Tally();
        clients.forEach(cured::send);
        cured.assertDecidedWithin(500);
        light.assertDecidedWithin(3_000);
    }

    private void failUntil(Client<Table> client, long endMillis) {
        if (sim.nowMillis() < endMillis) {
            failingClients++;
            var unused = client.propose(new Insert(true)).whenComplete((outcome, failure) -> {
                failingClients--;
                failUntil(client, endMillis);
            });
        }
    }

    private int throughput() {
        int decided = 0;
        for (long end = sim.nowMillis() + 4_000; sim.nowMillis() < end; decided++) {
            CompletableFuture<Outcome<Long>> answer = other().propose(new Insert(false));
            sim.await(() -> "an answer", answer::isDone, 30_000);
        }
        return decided;
    }

    @Test
    void clientsThatAllFailOftenDoNotLimitEachOther() {
        start(40, 0);
        List<Client<Table>> clients =
                Stream.generate(() -> caller("remote")).limit(20).toList();
        Random random = new Random(1);
        Tally good = new Tally();
        every(
                500,
                30_000,
                () -> clients.forEach(client -> {
                    if (random.nextBoolean()) {
                        good.send(client);
                    } else {
                        insert(client, 1, 1, 1);
                    }
                }));
        sim.runFor(30_000);
        good.assertDecidedWithin(5_000);
    }

    @Test
    void aClientWithOneFailureIsServedBesideBadClients() {
        start(20, 0);
        Client<Table> unlucky = caller("remote");
        lightCaller(10_000);
        Stream.generate(() -> caller("remote")).limit(5).forEach(client -> failUntil(client, Long.MAX_VALUE));
        sim.runFor(4_000);
        insert(unlucky, 1, 1, 1);
        Tally good = new Tally();
        every(200, 4_000, () -> good.send(unlucky));
        sim.runFor(4_000);
        good.assertDecidedWithin(500);
    }

    @ParameterizedTest(name = "{0} ms, rewinds of {1} ms: of {2} timers, one in {3} throws")
    @CsvSource({"20, 0, 400, 1", "80, 0, 1000, 10", "2, 50, 100, 1"})
    void timersThatThrowStallNobodyAndAllFire(int roundTripMillis, int rewindMillis, int timers, int badOneIn) {
        start(roundTripMillis, rewindMillis);
        var unused = other().propose(new Plan(timers, badOneIn));
        Tally light = lightCaller(20_000);
        sim.runFor(20_000);
        light.assertDecidedWithin(1_500);
        assertThat(failures()).isEqualTo(timers / badOneIn);
    }

    @ParameterizedTest
    @CsvSource({"leader", "follower", "remote"})
    void failuresNarrowTheWindowOfTheirCaller(String place) {
        start(20, 0);
        Client<Table> importer = caller(place);
        every(100, 8_000, () -> insert(importer, 100, 1, 10));
        sim.runFor(4_000);
        Tally light = lightCaller(4_000);
        sim.runFor(4_000);
        light.assertDecidedWithin(1_000);
    }

    @ParameterizedTest
    @CsvSource({"leader", "follower", "remote"})
    void theIdleTimeBeforeAFailureIsNoWork(String place) {
        long withoutIdleTime = burstAfterFailure(place, 0);
        stop();
        assertThat(burstAfterFailure(place, 3_000)).isLessThan(withoutIdleTime + 20);
    }

    /** Returns the duration of a burst, which shows how far one failure has narrowed the window. */
    private long burstAfterFailure(String place, int idleMillis) {
        start(20, 0);
        Client<Table> caller = caller(place);
        insert(caller, 1, 0, 1).assertDecidedWithin(1_000);
        sim.runFor(idleMillis);
        insert(caller, 1, 1, 1);
        sim.runFor(200);
        Tally burst = insert(caller, 100, 0, 1);
        burst.assertDecidedWithin(5_000);
        return burst.slowestMillis;
    }
}
