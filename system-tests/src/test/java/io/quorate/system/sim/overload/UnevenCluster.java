package io.quorate.system.sim.overload;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.failing.Shop;
import io.quorate.system.sim.failing.Shop.Release;
import io.quorate.system.sim.failing.ShopStore;
import io.quorate.system.sim.overload.BusyCluster.Shape;
import io.quorate.testkit.internal.engine.SlowTask;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A serving cluster in which the same work can take another time, or have another end, on each node. */
final class UnevenCluster implements AutoCloseable {
    private static final Map<Shop, Host> HOSTS = Collections.synchronizedMap(new WeakHashMap<>());

    /** The conditions on one node, which a test may change at any time. */
    static final class Host {
        double slowness = 1;
        /** A further factor while the node leads. */
        double leaderSlowness = 1;

        long loadMicros;
        boolean isHeapFull;
        boolean isCorrected;
        int jams;
        private BooleanSupplier leads = () -> false;

        private Shop runs(Shop shop) {
            HOSTS.put(shop, this);
            return shop;
        }
    }

    record Work(int micros) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            if (HOSTS.get(shop).isHeapFull) {
                throw new OutOfMemoryError("Java heap space");
            }
            spend(shop, micros);
            return micros;
        }
    }

    /** Throws on each node that is not corrected. */
    record Print(boolean lacksClass) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            if (HOSTS.get(shop).isCorrected) {
                return 0;
            } else if (lacksClass) {
                throw new NoClassDefFoundError("Printer");
            }
            throw new IllegalStateException("no printer");
        }
    }

    /** Throws after some time, on each node. */
    record Jam(int micros) implements Command<Shop, Integer> {
        @Override
        public Integer apply(Shop shop, Context context) {
            HOSTS.get(shop).jams++;
            spend(shop, micros);
            throw new IllegalStateException("paper jam");
        }
    }

    final SimCluster sim;
    private final Shape shape;
    private final Map<String, Host> hosts = new TreeMap<>();

    UnevenCluster(SimSetup setup, Shape shape, Consumer<SimWorld> prepare) {
        this.shape = shape;
        SimWorld world = SimWorld.of(setup, machine(""));
        world.hasSlowTasks = true;
        world.expectsDegraded = true;
        world.atSetUp = node -> node.install(machine(node.id.text()));
        prepare.accept(world);
        sim = new SimCluster(world);
        sim.names().forEach(node -> host(node).leads = () -> sim.leader().equals(Optional.of(node)));
        sim.names().forEach(node -> world.network.roundTrip(NodeId.of(node), shape.roundTripMillis()));
        sim.await(() -> "all nodes serve", () -> nodesIn(State.SERVING).equals(sim.names()), 30_000);
        sim.runFor(3_000);
    }

    static void spend(Shop shop, long micros) {
        Host host = HOSTS.get(shop);
        SlowTask.spend((long) (micros * host.slowness * (host.leads.getAsBoolean() ? host.leaderSlowness : 1)));
    }

    Host host(String node) {
        return hosts.computeIfAbsent(node, any -> new Host());
    }

    StateMachine<Shop> machine(String node) {
        Host host = host(node);
        StateMachine<Shop> empty = shape.isStored()
                ? StateMachine.stored(directory -> new ShopStore(directory, host.runs(new Shop(Release.FIXED))))
                : StateMachine.of(() -> host.runs(new Shop(Release.FIXED))).snapshots(format(host));
        return (shape.failsAlone() ? empty.failingAlone() : empty)
                .command(1, Shop.Put.class)
                .command(2, Work.class)
                .command(3, Print.class)
                .command(5, Jam.class)
                .query(4, Shop.Lines.class);
    }

    private static SnapshotFormat<Shop> format(Host host) {
        return new SnapshotFormat<>() {
            @Override
            public void save(Shop shop, OutputStream out) throws IOException {
                shop.write(out);
            }

            @Override
            public Shop load(InputStream in) throws IOException {
                SlowTask.spend(host.loadMicros);
                return host.runs(Shop.format(Release.FIXED).load(in));
            }
        };
    }

    @SuppressWarnings("unchecked")
    Replica<Shop> replica(String node) {
        return (Replica<Shop>) (Replica<?>) sim.replica(node).orElseThrow();
    }

    List<String> nodesIn(State state) {
        return sim.names().stream()
                .filter(node -> sim.replicaStatus(node)
                        .filter(status -> status.health().state() == state)
                        .isPresent())
                .toList();
    }

    /** Releases the threads of the tasks that are under way. */
    @Override
    public void close() {
        sim.names().forEach(sim::crash);
    }
}
