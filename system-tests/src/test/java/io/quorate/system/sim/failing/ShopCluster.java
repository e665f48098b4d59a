package io.quorate.system.sim.failing;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StateMachine;
import io.quorate.internal.admin.AdminClient;
import io.quorate.testkit.internal.life.SimOperator;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A simulated cluster that runs a {@link Shop}. Its replicas may be degraded. */
final class ShopCluster {
    private static final long TIMEOUT_MILLIS = 30_000;

    final SimCluster sim;

    ShopCluster(SimSetup setup, StateMachine<Shop> machine) {
        this(setup, machine, node -> {});
    }

    /** Lets {@code atSetUp} change each node before its first start. */
    ShopCluster(SimSetup setup, StateMachine<Shop> machine, Consumer<SimNode> atSetUp) {
        SimWorld world = SimWorld.of(setup, machine);
        world.atSetUp = atSetUp;
        sim = new SimCluster(world);
        sim.world.expectsDegraded = true;
    }

    @SuppressWarnings("unchecked")
    Replica<Shop> replica(String node) {
        return (Replica<Shop>) (Replica<?>) sim.replica(node).orElseThrow();
    }

    Health health(String node) {
        return sim.replicaStatus(node).orElseThrow().health();
    }

    boolean is(String node, Health.State state) {
        return sim.replicaStatus(node)
                .map(ReplicaStatus::health)
                .filter(now -> now.state() == state)
                .isPresent();
    }

    AdminClient admin(String node) {
        return SimOperator.at(sim, node);
    }

    void until(String what, BooleanSupplier done) {
        sim.await(() -> what, done, TIMEOUT_MILLIS);
    }

    void untilAllServe() {
        until("service", () -> sim.names().stream().allMatch(node -> is(node, Health.State.SERVING)));
    }

    void untilServing(String node) {
        until("the service of " + node, () -> is(node, Health.State.SERVING));
    }

    String leader() {
        until("a leader", () -> sim.leader().isPresent());
        return sim.leader().orElseThrow();
    }

    /** Runs the cluster until a future is done, and returns it. */
    <T> CompletableFuture<T> done(CompletableFuture<T> future) {
        until("an answer", future::isDone);
        return future;
    }

    <T> T result(CompletableFuture<Outcome<T>> future) {
        return done(future).join().orThrow();
    }

    List<String> view(String node) {
        return result(replica(node).read(Shop::view));
    }

    /** Closes a node in the normal way, and starts it with a release. */
    void upgrade(String node, StateMachine<Shop> release) {
        sim.node(node).close();
        until("the end of " + node, () -> !sim.isUp(node));
        sim.restart(node, release);
    }
}
