package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A remote subscription looks for a node that has its next command. The client's only seed is n1. */
class SubscriptionSearchTest {
    static final class Counter {
        int count;
    }

    record Add() implements Command<Counter, Integer> {
        @Override
        public Integer apply(Counter counter, Context context) {
            return ++counter.count;
        }
    }

    private static final class Follower implements Subscriber {
        int commands;
        boolean isFailing;
        final List<String> reasons = new ArrayList<>();

        @Override
        public void applied(long index, Command<?, ?> command) {
            if (isFailing) {
                throw new IllegalStateException("the subscriber's database is down");
            }
            commands++;
        }

        @Override
        public void behind(long index) {}

        @Override
        public void behind(long index, String reason) {
            reasons.add(reason);
        }
    }

    private static final StateMachine<Counter> MACHINE =
            StateMachine.of(Counter::new).command(1, Add.class);

    private static final SimSetup SETUP = SimSetup.of(Protocols.RAFT.factory(), 1);

    private SimCluster cluster = new SimCluster(SETUP, Optional.of(MACHINE));
    private final Follower follower = new Follower();
    private SimClient<Counter> process;
    private Client<Counter> client;
    private long last;

    @BeforeEach
    void writeThreeCommands() {
        awaitService();
        connect();
        for (int i = 0; i < 3; i++) {
            last = ((Outcome.Decided<Integer>) await(client.propose(new Add()))).index();
        }
        cluster.runFor(500);
    }

    private void connect() {
        process = new SimClient<>(cluster, MACHINE, List.of("n1"));
        client = process.client();
        until(() -> process.node().isPresent());
    }

    private void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, 20_000)).as(cluster::statuses).isTrue();
    }

    private <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    private void awaitService() {
        until(() -> cluster.names().stream()
                .allMatch(node -> cluster.replicaStatus(node)
                        .filter(ReplicaStatus::canServe)
                        .isPresent()));
    }

    private void restartFromSnapshots(String... nodes) {
        for (String node : nodes) {
            await(cluster.snapshot(node).toCompletableFuture());
            cluster.crash(node);
            cluster.restart(node);
            awaitService();
        }
        connect();
    }

    private void assertStaysAt(String node) {
        assertThat(cluster.runUntil(() -> !process.node().equals(Optional.of(node)), 30_000))
                .as("the client leaves " + node)
                .isFalse();
    }

    @Test
    void theClientStaysAtTheOnlyNodeWithTheCommandsUntilItHasThem() {
        restartFromSnapshots("n1", "n2");
        follower.isFailing = true;
        client.subscribe(0, follower);
        until(() -> process.node().equals(Optional.of("n3")));
        assertStaysAt("n3");

        follower.isFailing = false;
        until(() -> follower.commands == 3 && process.node().equals(Optional.of("n1")));
        assertThat(follower.reasons).isEmpty();
    }

    /** The offset varies whether a command or the subscription's request reaches a follower first. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20, 40, 60, 80})
    void aSearchAmongFollowersThatDoNotForwardLetsCommandsPass(int offsetMillis) {
        cluster = new SimCluster(ClientFailoverTest.withoutForwarding(SETUP), Optional.of(MACHINE));
        writeThreeCommands();
        restartFromSnapshots("n3", "n2", "n1");
        client.subscribe(0, follower);
        cluster.runFor(offsetMillis);

        for (int count = 4; count < 30; count++) {
            assertThat(await(client.propose(new Add())).orThrow()).isEqualTo(count);
        }
        until(() -> !follower.reasons.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"up", "down", "without power", "isolated"})
    void aSubscriberThatIsBehindEverywhereIsToldAndHarmsNobody(String third) {
        restartFromSnapshots("n3", "n2", "n1");
        switch (third) {
            case "down" -> cluster.crash("n3");
            case "without power" -> cluster.switchOff("n3");
            case "isolated" -> cluster.isolate("n3");
            default -> {}
        }
        cluster.runFor(5_000);
        Follower current = new Follower();
        client.subscribe(cluster.decided(), current);
        client.subscribe(0, follower);

        int count = 3;
        while (follower.reasons.isEmpty() && count < 20_000) {
            assertThat(await(client.propose(new Add())).orThrow()).isEqualTo(++count);
        }

        assertThat(follower.reasons).singleElement().asString().contains("8 MiB", "events(");
        int written = count - 3;
        until(() -> current.commands == written && process.node().equals(Optional.of("n1")));
        assertStaysAt("n1");
        assertThat(current.reasons).isEmpty();
    }
}
