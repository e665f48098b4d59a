package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.Session;
import io.quorate.api.Session.Answer;
import io.quorate.api.SessionToken;
import io.quorate.api.StateMachine;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.session.SessionBounds;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Remote clients that have thousands of commands under way, 20 ms from their nodes. */
@Tag("slow")
class FarClientTest {
    private static final int ONE_WAY_MILLIS = 20;
    private static final SimSetup SETUP = SimSetup.of(Quorate.with().protocol("raft"), 1);

    static final class Tally {
        long count;
    }

    /** Returns its place among all applied commands. */
    record Step() implements Command<Tally, Long> {
        @Override
        public Long apply(Tally tally, Context context) {
            return ++tally.count;
        }
    }

    record Page() implements Command<Tally, byte[]> {
        @Override
        public byte[] apply(Tally tally, Context context) {
            return new byte[20_000];
        }
    }

    private static final StateMachine<Tally> MACHINE =
            StateMachine.of(Tally::new).command(1, Step.class).command(2, Page.class);

    private SimCluster cluster;

    private void start(SimSetup setup) {
        cluster = new SimCluster(setup, Optional.of(MACHINE));
        until(() -> cluster.names().stream()
                .allMatch(node -> cluster.replicaStatus(node)
                        .filter(ReplicaStatus::canServe)
                        .isPresent()));
    }

    private void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, 120_000)).as(cluster::statuses).isTrue();
    }

    private <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    private SimClient<Tally> far() {
        SimClient<Tally> process = new SimClient<>(cluster, MACHINE, cluster.names());
        process.moveAway(ONE_WAY_MILLIS);
        return process;
    }

    private <R> List<CompletableFuture<Outcome<R>>> burst(Client<Tally> client, Command<Tally, R> command, int count) {
        return Stream.generate(() -> client.propose(command)).limit(count).toList();
    }

    private <R> void assertDecided(List<CompletableFuture<Outcome<R>>> outcomes) {
        assertThat(outcomes.stream()
                        .map(this::await)
                        .filter(outcome -> !(outcome instanceof Outcome.Decided))
                        .findFirst())
                .isEmpty();
    }

    /** Proposes the next command whenever one is decided. */
    private static void keepOpen(Client<Tally> client, AtomicLong decided) {
        var unused = client.propose(new Step()).thenAccept(outcome -> {
            decided.set(outcome.orThrow());
            keepOpen(client, decided);
        });
    }

    /** Simulated threads handle only some thousand single commands in a second, so this link is longer. */
    @Test
    void aClientFillsTheLink() {
        start(SETUP);
        SimClient<Tally> process = far();
        process.moveAway(200);
        Client<Tally> client = process.client();
        AtomicLong decided = new AtomicLong();
        IntStream.range(0, 1_024).forEach(any -> keepOpen(client, decided));
        cluster.runFor(6_000);
        long before = decided.get();

        cluster.runFor(4_000); // Longer than a room lasts.

        double allowed = 1_024 * 4_000 / 400.0;
        assertThat((decided.get() - before) / allowed).isBetween(0.85, 1.02);
    }

    /** Returns a session that the table would evict first. */
    private Session<Tally> idleSession() {
        Session<Tally> session = await(far().client().session());
        await(session.propose(new Step())).orThrow();
        return session;
    }

    @Test
    void largeResultsAfterSmallOnesLoseNoSession() {
        start(SETUP);
        Session<Tally> idle = idleSession();
        Client<Tally> client = far().client();
        burst(client, new Step(), 30_000);
        assertDecided(burst(client, new Page(), 1_500));
        assertThat(await(idle.propose(new Step())).orThrow()).isEqualTo(30_002);
    }

    @Test
    void anIdleSessionKeepsOnlyTheResultsOfAUsualWindow() {
        start(SETUP);
        Session<Tally> session = await(far().client().session());
        SessionToken first = session.token();
        Stream.generate(() -> session.propose(new Step())).limit(6_000).toList().forEach(this::await);
        cluster.runFor(1_000);

        Session<Tally> again = far().client().session(new SessionToken(first.cluster(), first.session(), 5_745));
        Session<Tally> earlier = far().client().session(new SessionToken(first.cluster(), first.session(), 5_744));
        assertThat(await(earlier.propose(new Step()))).isNotInstanceOf(Answer.Applied.class);
        assertThat(await(again.propose(new Step())).orThrow()).isEqualTo(5_745);
    }

    @Test
    void aSmallTableOfSessionsLosesNoSession() {
        start(SETUP.withSessions(new SessionBounds(100, 100_000)));
        Session<Tally> idle = idleSession();
        assertDecided(burst(far().client(), new Step(), 15_000));
        assertThat(await(idle.propose(new Step())).orThrow()).isEqualTo(15_002);
    }

    @Test
    void aSmallBudgetOfTheNodeOverloadsNoCommand() {
        ReplicaLimits usual = ReplicaLimits.DEFAULT;
        start(SETUP.with(new ReplicaLimits(
                true,
                usual.deadlineTicks(),
                200_000,
                1_000,
                usual.messageBytes(),
                usual.tailBytes(),
                usual.inboxBytes(),
                usual.waitingReads())));
        assertDecided(burst(far().client(), new Step(), 10_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aWideWindowKeepsOrderAndExactlyOnceAmongFaults(String protocol) {
        for (long seed = 1; seed <= Level.seeds(1, 3, 100); seed++) {
            start(SimSetup.of(Quorate.with().protocol(protocol), seed));
            Randomness random = new Randomness(seed);
            SimClient<Tally> process = far();
            Session<Tally> session = await(process.client().session());
            List<CompletableFuture<Answer<Long>>> answers = Stream.generate(() -> session.propose(new Step()))
                    .limit(60_000)
                    .toList();
            for (int faults = 0; faults < 3; faults++) {
                int reached = (int) random.between(15_000 * faults + 5_000, 15_000 * faults + 15_000);
                until(answers.get(reached)::isDone);
                cluster.runFor(random.below(2 * ONE_WAY_MILLIS));
                strike(process, random);
            }
            for (int i = 0; i < answers.size(); i++) {
                assertThat(await(answers.get(i)).orThrow()).as("seed %d", seed).isEqualTo(i + 1);
            }
            assertThat(await(process.client().propose(new Step())).orThrow()).isEqualTo(answers.size() + 1);
        }
    }

    private void strike(SimClient<Tally> process, Randomness random) {
        String victim = random.any(List.of(cluster.leader(), process.node())).orElse("n1");
        switch ((int) random.below(4)) {
            case 0 -> process.stall(random.below(3_000));
            case 1 -> process.disturb(2_000);
            case 2 -> cluster.isolate(victim);
            default -> cluster.crash(victim);
        }
        cluster.runFor(random.below(3_000));
        cluster.heal();
        if (!cluster.isUp(victim)) {
            cluster.restart(victim);
        }
    }
}
