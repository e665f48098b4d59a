package io.quorate.system.sim.overload;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Query;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.spi.support.Ticks;
import io.quorate.system.sim.failing.Shop;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.internal.life.UserProcess;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A serving cluster whose commands, timers and queries take virtual time on the applier of each node. */
public final class BusyCluster implements AutoCloseable {
    static final int USUAL_DEADLINE_MILLIS = 5_000;

    /** The kind of cluster. The round trip is that between the nodes, and that of each remote client. */
    public record Shape(boolean isStored, boolean failsAlone, int roundTripMillis) {
        public static final Shape PLAIN = new Shape(false, false, 0);
    }

    /** Takes some time. */
    public record Work(int micros) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            SlowTask.spend(micros);
            return micros;
        }
    }

    /** A fast command of another class. */
    public record Touch() implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            SlowTask.spend(100);
            return 0;
        }
    }

    /** Sets timers that are all due after a second. */
    public record Plan(int timers, int micros) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            for (int i = 0; i < timers; i++) {
                context.after(Duration.ofSeconds(1), new Bill(micros));
            }
            return timers;
        }
    }

    record Bill(int micros) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            SlowTask.spend(micros);
            shop.lines.add("bill");
            return 0;
        }
    }

    /** Counts the timers that have fired. */
    public record Bills(int micros) implements Query<Shop, Integer> {
        @Override
        public Integer ask(Shop shop) {
            SlowTask.spend(micros);
            return (int) shop.lines.stream().filter("bill"::equals).count();
        }
    }

    public final SimCluster sim;
    private final Shape shape;
    private final StateMachine<Shop> machine;
    private long processes;

    public BusyCluster(SimSetup setup, Shape shape) {
        this(setup, shape, world -> {});
    }

    BusyCluster(SimSetup setup, Shape shape, Consumer<SimWorld> prepare) {
        this.shape = shape;
        StateMachine<Shop> plain = RequestMix.register(Shop.plain(Shop.Release.FIXED, shape.isStored))
                .command(10, Work.class)
                .command(11, Touch.class)
                .command(12, Plan.class)
                .command(13, Bill.class)
                .query(14, Bills.class)
                .with(200, Coordination.MACHINE);
        machine = shape.failsAlone ? plain.failingAlone() : plain;
        SimWorld world = SimWorld.of(setup, machine);
        world.hasSlowTasks = true;
        prepare.accept(world);
        sim = new SimCluster(world);
        sim.names().forEach(node -> world.network.roundTrip(NodeId.of(node), shape.roundTripMillis));
        sim.await(() -> "all nodes serve", () -> unready().isEmpty(), 30_000);
    }

    /** Returns the nodes that are not ready, each with its state. */
    List<String> unready() {
        return sim.names().stream()
                .flatMap(node -> sim.replicaStatus(node).stream()
                        .filter(status -> !status.canServe())
                        .map(ReplicaStatus::health)
                        .map(health -> node + " is " + health.state()))
                .toList();
    }

    public String leader() {
        return sim.leader().orElseThrow();
    }

    public String follower() {
        return sim.others(leader()).get(0);
    }

    /** Returns the replica of a node, or a new remote client that is connected to it. */
    public Client<Shop> client(String node, boolean isRemote) {
        return isRemote
                ? remote(node, USUAL_DEADLINE_MILLIS)
                : sim.replica(node).orElseThrow().part(machine);
    }

    Client<Shop> remote(String node, int deadlineMillis) {
        SimClient<Shop> process = dial(node, deadlineMillis);
        sim.await(() -> "the client connects", () -> process.node().isPresent(), 5_000);
        return process.client();
    }

    /** Starts a remote client, which connects while the cluster runs. */
    public SimClient<Shop> dial(String node) {
        return dial(node, USUAL_DEADLINE_MILLIS);
    }

    private SimClient<Shop> dial(String node, int deadlineMillis) {
        SimClient<Shop> process = new SimClient<>(sim, machine, List.of(node), Ticks.ofMillis(deadlineMillis));
        process.moveAway(shape.roundTripMillis / 2);
        return process;
    }

    /** Takes a lock, whose lease the client renews from now on. */
    Lease lease(Client<Shop> client, Duration duration) {
        return leases(client, 1, duration).get(0);
    }

    /** Takes several locks in one process. */
    List<Lease> leases(Client<Shop> client, int count, Duration duration) {
        Coordination locks = Coordination.of(UserProcess.offeredBy(client, sim, () -> ++processes, () -> true));
        return IntStream.range(0, count)
                .mapToObj(i -> await(locks.lock("billing " + i).request(duration)))
                .toList();
    }

    public <T> T await(CompletableFuture<T> future) {
        sim.await(() -> "an answer", future::isDone, 60_000);
        return future.join();
    }

    /** Releases the threads of the tasks that are under way. */
    @Override
    public void close() {
        sim.names().forEach(sim::crash);
    }
}
