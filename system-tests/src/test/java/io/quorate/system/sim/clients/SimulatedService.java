package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.coordination.Coordination;
import io.quorate.system.sim.clients.ClientFailoverTest.Containing;
import io.quorate.system.sim.clients.ClientFailoverTest.Journal;
import io.quorate.system.sim.clients.ClientFailoverTest.Write;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A simulated cluster with a journal, for the scenarios of remote clients. */
final class SimulatedService {
    static final StateMachine<Journal> MACHINE = StateMachine.of(Journal::new)
            .command(1, Write.class)
            .query(2, Containing.class)
            .with(100, Coordination.MACHINE);
    static final Containing ALL = new Containing("");

    /** Notes its calls as text. */
    static final class Events implements Subscriber {
        final List<String> seen = new ArrayList<>();

        @Override
        public void applied(long index, Command<?, ?> command) {
            seen.add(command.toString());
        }

        @Override
        public void behind(long index) {
            throw new AssertionError("a call without the reason");
        }

        @Override
        public void behind(long index, String reason) {
            seen.add("behind: " + reason);
        }

        String last() {
            return seen.isEmpty() ? "" : seen.get(seen.size() - 1);
        }
    }

    final SimCluster cluster;

    SimulatedService(SimSetup setup) {
        this(setup, MACHINE);
    }

    SimulatedService(SimSetup setup, StateMachine<Journal> machine) {
        cluster = new SimCluster(setup, Optional.of(machine));
        until(() -> cluster.names().stream().allMatch(this::serves));
    }

    boolean serves(String node) {
        return cluster.replicaStatus(node).filter(ReplicaStatus::canServe).isPresent();
    }

    SimClient<Journal> process(String... seeds) {
        return new SimClient<>(cluster, MACHINE, seeds.length == 0 ? cluster.names() : List.of(seeds));
    }

    /** Returns the replica of a node that runs. */
    Client<Journal> replica(String node) {
        return cluster.replica(node).orElseThrow().part(MACHINE);
    }

    String leader() {
        return cluster.leader().orElseThrow();
    }

    void until(BooleanSupplier done) {
        assertThat(cluster.runUntil(done, 30_000)).as(cluster::statuses).isTrue();
    }

    <T> T await(CompletableFuture<T> future) {
        until(future::isDone);
        return future.join();
    }

    String write(Client<Journal> client, String letter) {
        return await(client.propose(new Write(letter))).orThrow();
    }
}
