package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.data.InitialCluster;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.MemoryStorage;
import io.quorate.testkit.sim.SimBalancer;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimNeighbour;
import io.quorate.testkit.sim.SimNode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Puts some remote clients of a {@link Life} behind a load balancer, which may have a stray backend, and gives some a maximum connection age. */
final class LifeProxies {
    private static final long RECONNECT_MILLIS = 500;
    private static final long STRAY_START_MILLIS = 3_000;
    /** Outlasts a client's attempts at all members. */
    private static final long STRAY_MILLIS = 20_000;

    private final Life life;
    private final Randomness random;
    private boolean hasLostHistory;

    LifeProxies(Life life) {
        this.life = life;
        this.random = Randomness.of(life.setup().seed(), "proxies");
    }

    /** The balancer follows the membership. Most of its clients cannot reach the members themselves. */
    Optional<SimBalancer> drawBalancer() {
        if (!random.chance(0.25)) {
            return Optional.empty();
        }
        life.reach.count("balancer");
        return Optional.of(new SimBalancer(
                () -> life.members().stream().map(member -> member.place).toList(), random.chance(0.75)));
    }

    void drawDisconnects(SimClient<?> process, Optional<SimBalancer> balancer, BooleanSupplier isServed) {
        if (random.chance(0.25)) {
            closeEvery(random.between(3_000, 15_000), process, isServed);
        } else if (balancer.isPresent()) {
            boolean hasSameName = random.chance(0.5);
            after(random.between(1_000, 10_000), () -> startStray(process, balancer.get(), hasSameName, isServed));
        }
    }

    /** Runs an empty node, which takes too few connections in a row for the client to conclude that its cluster is gone. */
    private void startStray(SimClient<?> process, SimBalancer balancer, boolean hasSameName, BooleanSupplier isServed) {
        if (life.members().isEmpty()) {
            return;
        }
        String name = process.followed().filter(any -> hasSameName).orElse("other");
        SimNeighbour stray = new SimNeighbour(life.cluster.world, "a stray backend of cluster " + name);
        NodeId place = SimBalancer.STRAY;
        InitialCluster file = new InitialCluster(
                name,
                life.latest().protocol(),
                new TreeMap<>(Map.of(place, place + ":7400")),
                Quorums.majority(1),
                false);
        stray.add(life.members().get(0), new SimNode.Blueprint(place, file, place, new MemoryStorage()));
        stray.start();
        balancer.stray = Optional.of(stray);
        after(STRAY_START_MILLIS, () -> {
            if (stray.serves() && isServed.getAsBoolean()) {
                life.reach.count(hasSameName ? "stray with the same name" : "stray of another cluster");
                balancer.strayTurns = balancer.hidesMembers ? random.between(1, 6) : 1;
                process.breakConnection();
                if (!hasSameName) { // Otherwise, the client rightly waits for every address if its cluster is down.
                    after(RECONNECT_MILLIS, () -> checkReconnect(process));
                }
            }
        });
        after(STRAY_MILLIS, stray::end);
    }

    private void after(long millis, Runnable action) {
        life.cluster.at(life.cluster.nowMillis() + millis, action);
    }

    /** From now on, a client may rightly wait for every address, to see whether its old cluster is gone. */
    void historyLost() {
        hasLostHistory = true;
    }

    private void closeEvery(long millis, SimClient<?> process, BooleanSupplier isServed) {
        after(millis, () -> {
            if (isServed.getAsBoolean()) {
                life.reach.count("connection aged");
                process.breakConnection();
                after(RECONNECT_MILLIS, () -> checkReconnect(process));
            }
            closeEvery(millis, process, isServed);
        });
    }

    private void checkReconnect(SimClient<?> process) {
        if (process.dialsInVain() && !hasLostHistory) {
            life.cluster.world.failed(
                    process.name + " waits for a member that it has never reached, instead of its balancer", null);
        }
    }
}
