package io.quorate.system.sim.failing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Bad requests keep arriving at a state that takes as long to load and to save as a million objects. */
@Tag("slow")
class BadRequestsTest {
    private static final int LOAD_MICROS = 700_000;
    private static final int STORM_MILLIS = 15_000;

    private final Random random = new Random(1);
    private final Tally good = new Tally();
    private final Tally bad = new Tally();
    private StateMachine<Ledger> machine;
    private SimCluster sim;
    private int lastId;
    private int saves;

    static final class Ledger {
        final List<Integer> ids = new ArrayList<>();
        boolean isLocked;
    }

    enum Kind {
        GOOD,
        BAD,
        /** Leaves a half effect that makes all later commands throw. */
        SPOILING
    }

    record Book(int id, Kind kind) implements Command<Ledger, Integer> {
        @Override
        public Integer apply(Ledger ledger, Context context) {
            if (ledger.isLocked) {
                throw new IllegalStateException("the ledger is locked");
            }
            ledger.ids.add(id);
            ledger.isLocked = kind == Kind.SPOILING;
            if (kind != Kind.GOOD) {
                throw new IllegalArgumentException("a bad request");
            }
            return id;
        }
    }

    private final class SlowFormat implements SnapshotFormat<Ledger> {
        @Override
        public void save(Ledger ledger, OutputStream out) throws IOException {
            saves++;
            SlowTask.spend(LOAD_MICROS);
            DataOutputStream data = new DataOutputStream(out);
            data.writeInt(ledger.ids.size());
            for (int id : ledger.ids) {
                data.writeInt(id);
            }
        }

        @Override
        public Ledger load(InputStream in) throws IOException {
            SlowTask.spend(LOAD_MICROS);
            DataInputStream data = new DataInputStream(in);
            Ledger ledger = new Ledger();
            for (int left = data.readInt(); left > 0; left--) {
                ledger.ids.add(data.readInt());
            }
            return ledger;
        }
    }

    /** Sends commands, and keeps their ids by the kind of their outcome. */
    private final class Tally {
        final Map<String, List<Integer>> outcomes = new TreeMap<>();
        int open;
        long slowestMillis;

        void send(Client<Ledger> caller, Kind kind) {
            note(++lastId, caller.propose(new Book(lastId, kind)));
        }

        void note(int id, CompletableFuture<?> answer) {
            long began = sim.nowMillis();
            open++;
            var unused = answer.whenComplete((outcome, thrown) -> {
                Object end = thrown == null ? outcome : thrown.getCause() == null ? thrown : thrown.getCause();
                outcomes.computeIfAbsent(end.getClass().getSimpleName(), name -> new ArrayList<>())
                        .add(id);
                slowestMillis = Math.max(slowestMillis, sim.nowMillis() - began);
                open--;
            });
        }

        List<Integer> of(Class<?> outcome) {
            return outcomes.getOrDefault(outcome.getSimpleName(), List.of());
        }

        @Override
        public String toString() {
            Map<String, Integer> counts = new TreeMap<>();
            outcomes.forEach((name, ids) -> counts.put(name, ids.size()));
            return counts + ", the slowest after " + slowestMillis + " ms";
        }
    }

    private void start(String protocol, boolean isFailingAlone) {
        machine = StateMachine.of(Ledger::new)
                .snapshots(new SlowFormat())
                .value(2, Kind.class)
                .command(1, Book.class);
        machine = isFailingAlone ? machine.failingAlone() : machine;
        SimWorld world = SimWorld.of(SimSetup.of(Quorate.with().protocol(protocol), 1), machine);
        world.hasSlowTasks = true;
        world.expectsExceptions = true;
        sim = new SimCluster(world);
        sim.await(() -> "a leader", () -> sim.leader().isPresent(), 30_000);
        sim.runFor(3_000);
        sim.names().forEach(sim::snapshot);
        sim.runFor(2_000);
        saves = 0;
    }

    @AfterEach
    void stop() {
        sim.names().forEach(sim::crash);
    }

    @SuppressWarnings("unchecked")
    private Replica<Ledger> replica(String node) {
        return (Replica<Ledger>) (Replica<?>) sim.replica(node).orElseThrow();
    }

    private Client<Ledger> anyServer() {
        List<String> running = sim.names().stream()
                .filter(node -> sim.replica(node).isPresent())
                .toList();
        return replica(running.get(random.nextInt(running.size())));
    }

    private SimClient<Ledger> remote(boolean isAtLeader) {
        String leader = sim.leader().orElseThrow();
        return new SimClient<>(
                sim, machine, List.of(isAtLeader ? leader : sim.others(leader).get(0)));
    }

    private Supplier<Client<Ledger>> callers(String place) {
        return place.equals("servers") ? this::anyServer : remote(place.equals("remote at the leader"))::client;
    }

    private void perSecond(int times, Runnable work) {
        for (int after = 0; after < STORM_MILLIS; after += 1_000 / times) {
            sim.at(sim.nowMillis() + after, work);
        }
    }

    private void send(Supplier<Client<Ledger>> callers, int goodPerSecond, int badPerSecond, Kind kind) {
        perSecond(goodPerSecond, () -> good.send(callers.get(), Kind.GOOD));
        perSecond(badPerSecond, () -> bad.send(callers.get(), kind));
    }

    private void awaitAnswers(int millis) {
        sim.runFor(millis);
        sim.await(() -> "all answers", () -> good.open + bad.open == 0, 60_000);
    }

    private <T> T result(CompletableFuture<T> future) {
        sim.await(() -> "a result", future::isDone, 30_000);
        return future.join();
    }

    /** Returns the booked ids, which must be the same on all replicas. */
    private List<Integer> booked() {
        sim.runFor(3_000);
        List<List<Integer>> states = sim.names().stream()
                .map(node -> result(replica(node).read(ledger -> List.copyOf(ledger.ids)))
                        .orThrow())
                .distinct()
                .toList();
        assertThat(states).hasSize(1);
        return states.get(0);
    }

    static Stream<Arguments> modes() {
        return Stream.of("raft", "omnipaxos")
                .flatMap(protocol -> Stream.of(Arguments.of(protocol, true), Arguments.of(protocol, false)));
    }

    static Stream<Arguments> loads() {
        return modes().map(Arguments::get)
                .flatMap(mode -> Stream.of("servers", "remote at the leader", "remote at a follower")
                        .flatMap(place -> Stream.of(2, 100).map(rate -> Arguments.of(mode[0], mode[1], place, rate))));
    }

    @ParameterizedTest(name = "{0}, failingAlone {1}, {2}: {3} bad requests a second")
    @MethodSource("loads")
    void badRequestsCostNoGoodCommandOfTheSameCaller(String protocol, boolean isFailingAlone, String place, int rate) {
        start(protocol, isFailingAlone);
        send(callers(place), 100, rate, Kind.BAD);
        awaitAnswers(STORM_MILLIS);

        assertThat(good.outcomes.keySet()).as("%s", good).containsOnly("Decided");
        assertThat(bad.outcomes.keySet()).as("%s", bad).containsOnly("CommandFailedException", "Dropped");
        assertThat(booked()).containsExactlyInAnyOrderElementsOf(good.of(Outcome.Decided.class));
        assertThat(saves).as("snapshots, which would double each pause").isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "servers, 2",
        "servers, 100",
        "remote at a follower, 2",
        "remote at a follower, 100",
        "remote at the leader, 100"
    })
    void aCallerWithFewGoodCommandsLosesNoneBesideANewClient(String place, int rate) {
        start("raft", false);
        Client<Ledger> other = remote(false).client();
        send(callers(place), 1, rate, Kind.BAD);
        perSecond(20, () -> good.send(other, Kind.GOOD));
        awaitAnswers(STORM_MILLIS);

        assertThat(good.outcomes.keySet()).as("%s", good).containsOnly("Decided");
    }

    /** The nodes' windows are still in their slow start, so the client's first commands are too late. Its backlog must not last. */
    @Test
    void aClientThatHasFallenBehindAtTheClustersFirstCommandsCatchesUp() {
        start("raft", false);
        send(this::anyServer, 1, 100, Kind.BAD);
        Client<Ledger> client = remote(false).client();
        long recovered = sim.nowMillis() + 4_000;
        perSecond(20, () -> (sim.nowMillis() < recovered ? new Tally() : good).send(client, Kind.GOOD));
        awaitAnswers(STORM_MILLIS);

        assertThat(good.outcomes.keySet()).as("%s", good).containsOnly("Decided");
    }

    @ParameterizedTest
    @CsvSource({"servers", "remote at a follower"})
    void aFewBadRequestsGetTheirExceptions(String place) {
        start("raft", false);
        Supplier<Client<Ledger>> callers = callers(place);
        IntStream.range(0, 3).forEach(i -> bad.send(callers.get(), Kind.BAD));
        awaitAnswers(0);

        assertThat(bad.of(CommandFailedException.class)).hasSize(3);
    }

    @ParameterizedTest
    @MethodSource("modes")
    void aHalfEffectDropsGoodCommandsButNeverFailsThem(String protocol, boolean isFailingAlone) {
        start(protocol, isFailingAlone);
        send(this::anyServer, 50, 1, Kind.SPOILING);
        send(remote(false)::client, 50, 1, Kind.SPOILING);
        awaitAnswers(STORM_MILLIS);

        assertThat(good.outcomes.keySet()).as("%s", good).containsOnly("Decided", "Dropped");
        assertThat(booked()).containsExactlyInAnyOrderElementsOf(good.of(Outcome.Decided.class));
    }

    @ParameterizedTest
    @CsvSource({"false, BAD", "true, BAD", "false, SPOILING", "true, SPOILING"})
    void anExplicitSessionHasNoGapsAndGetsItsExceptions(boolean isRemote, Kind others) {
        start("raft", false);
        Client<Ledger> client = isRemote ? remote(false).client() : anyServer();
        Session<Ledger> session = result(client.session());
        perSecond(100, () -> new Tally().send(client, others));
        sim.runFor(4_000);
        for (int i = 0; i < 6; i++) {
            boolean isBad = i % 3 == 1;
            (isBad ? bad : good).note(++lastId, session.propose(new Book(lastId, isBad ? Kind.BAD : Kind.GOOD)));
        }
        awaitAnswers(0);

        assertThat(good.of(Session.Answer.Applied.class)).hasSize(4).isSorted().isEqualTo(booked());
        assertThat(bad.of(CommandFailedException.class)).hasSize(2);
        if (others == Kind.BAD) {
            assertThat(bad.slowestMillis)
                    .as("the session does not wait for the end of the others")
                    .isLessThan(8_000);
        }
    }

    @ParameterizedTest
    @MethodSource("modes")
    void noAnswerIsContradictedAfterBrokenConnectionsAndCrashes(String protocol, boolean isFailingAlone) {
        start(protocol, isFailingAlone);
        SimClient<Ledger> remote = remote(false);
        send(remote::client, 50, 20, Kind.BAD);
        send(remote::client, 1, 1, Kind.SPOILING);
        for (int round = 0; round < 3; round++) {
            sim.runFor(3_100);
            remote.breakConnection();
            sim.names().forEach(node -> replica(node).snapshot());
            sim.runFor(900);
            String node = sim.leader().orElse("n1");
            sim.crash(node);
            sim.runFor(1_000);
            sim.restart(node);
        }
        awaitAnswers(1_000);

        assertThat(good.of(CommandFailedException.class)).isEmpty();
        assertThat(good.of(Outcome.Dropped.class)).isNotEmpty();
        assertThat(booked())
                .doesNotHaveDuplicates()
                .containsAll(good.of(Outcome.Decided.class))
                .isSubsetOf(
                        Stream.concat(good.of(Outcome.Decided.class).stream(), good.of(Outcome.Unknown.class).stream())
                                .toList());
    }
}
