package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Begins and ends faults.
 *
 * @hidden
 */
public final class SimFaults {
    private static final long MICROS = 1000;

    private final SimCluster cluster;
    private final SimWorld world;
    private final Map<Kind, Integer> begun = new EnumMap<>(Kind.class);

    private final Randomness random;

    SimFaults(SimCluster cluster, SimWorld world) {
        this.cluster = cluster;
        this.world = world;
        this.random = Randomness.of(world.setup.seed(), "rot");
    }

    public Map<Kind, Integer> begun() {
        return new EnumMap<>(begun);
    }

    void begin(Fault fault) {
        begun.merge(fault.kind(), 1, Integer::sum);
        world.trace.add(7 + fault.toString().hashCode(), () -> "FAULT " + fault);
        List<String> targets = fault.targets().stream()
                .map(name -> name.equals(Fault.LEADER)
                        ? cluster.leader().orElse(cluster.names().get(0))
                        : name)
                .distinct()
                .toList();
        switch (fault.kind()) {
            case CRASH -> crash(targets, fault);
            case DEAD_MACHINE -> {
                targets.stream().filter(cluster::isUp).map(this::place).forEach(world.network::dies);
                crash(targets, fault);
            }
            case CRASH_AT_PROMISE -> crashAtPromise(targets.get(0), fault);
            case POWER_CUT -> crash(cluster.names(), fault);
            case PAUSE,
                    PAUSE_AT_CLOCK,
                    HANG_STATE_MACHINE,
                    SLOW_DISK,
                    HANG_DISK,
                    SYNC_FAILS,
                    FULL_DISK,
                    READ_FAILS,
                    BIT_ROT -> hinder(cluster.node(targets.get(0)), fault);
            case RESET -> reset(targets);
            case LOSS, DUPLICATION, REORDERING, DELAY -> weather(fault);
            case ISOLATE, SPLIT, DEAF, MUTE, CUT_LINK, CUT_ONE_WAY -> block(links(fault.kind(), targets), fault);
        }
    }

    private void later(Fault fault, Runnable end) {
        world.claims.disturbed();
        world.scheduler.after(fault.forMillis() * MICROS, () -> {
            world.claims.disturbed();
            end.run();
        });
    }

    /** Tells the oracle that answers may be late during a fault. */
    private void storm(Fault fault) {
        world.claims.stormBegins();
        later(fault, world.claims::stormEnds);
    }

    private void crash(List<String> targets, Fault fault) {
        targets.forEach(cluster::crash);
        later(fault, () -> targets.forEach(this::restart));
    }

    /** The node may have been switched off meanwhile. */
    private void restart(String target) {
        if (cluster.names().contains(target)) {
            cluster.restart(target);
        }
    }

    private void crashAtPromise(String target, Fault fault) {
        SimNode node = cluster.node(target);
        node.atNextPromise(() -> {
            node.crash();
            world.scheduler.after(fault.strength() * MICROS, () -> restart(target));
        });
        later(fault, () -> {
            node.atNextPromise(() -> {});
            restart(target);
        });
    }

    private void hinder(SimNode node, Fault fault) {
        storm(fault);
        switch (fault.kind()) {
            case PAUSE -> node.pause(fault.forMillis() * MICROS);
            case PAUSE_AT_CLOCK -> node.pauseAtClock(fault.strength(), fault.forMillis() * MICROS);
            case HANG_STATE_MACHINE -> node.hang(lanes -> List.of(lanes.applier()), fault.forMillis() * MICROS);
            case HANG_DISK -> node.hang(SimLanes::disk, fault.forMillis() * MICROS);
            case SLOW_DISK -> {
                node.disk.slowness(fault.strength());
                later(fault, () -> node.disk.slowness(1));
            }
            default -> node.files.ifPresent(files -> files(files, fault));
        }
    }

    private void files(SimFiles files, Fault fault) {
        switch (fault.kind()) {
            case SYNC_FAILS -> during(fault, now -> files.trouble.syncFails = now);
            case FULL_DISK -> during(fault, now -> files.trouble.full = now);
            case READ_FAILS -> during(fault, now -> files.trouble.unreadable = now);
            default -> rot(files);
        }
    }

    private void during(Fault fault, Consumer<Boolean> trouble) {
        trouble.accept(true);
        later(fault, () -> trouble.accept(false));
    }

    /**
     * Damages a file if at most a minority of the nodes is damaged, because the other nodes must have all entries.
     */
    private void rot(SimFiles files) {
        long damaged = cluster.names().stream()
                .filter(name -> cluster.node(name).files.orElseThrow().isRotten())
                .count();
        if (files.isRotten() || 2 * (damaged + 1) < cluster.names().size()) {
            files.rot(random);
        }
    }

    private void reset(List<String> pair) {
        world.claims.disturbed();
        if (pair.size() == 2) {
            world.network.reset(place(pair.get(0)), place(pair.get(1)));
        }
    }

    private void weather(Fault fault) {
        storm(fault);
        world.network.weather.add(fault);
        later(fault, () -> world.network.weather.remove(fault));
    }

    private void block(List<List<NodeId>> links, Fault fault) {
        links.forEach(link -> world.network.block(link.get(0), link.get(1)));
        later(fault, () -> links.forEach(link -> world.network.unblock(link.get(0), link.get(1))));
    }

    private List<List<NodeId>> links(Kind kind, List<String> targets) {
        List<List<NodeId>> links = new ArrayList<>();
        for (String from : cluster.names()) {
            for (String to : cluster.names()) {
                if (!from.equals(to) && isHit(kind, targets, from, to)) {
                    links.add(List.of(place(from), place(to)));
                }
            }
        }
        return links;
    }

    private NodeId place(String node) {
        return cluster.node(node).place;
    }

    private static boolean isHit(Kind kind, List<String> targets, String from, String to) {
        boolean ofFrom = targets.contains(from);
        boolean ofTo = targets.contains(to);
        return switch (kind) {
            case ISOLATE, SPLIT -> ofFrom != ofTo;
            case DEAF -> ofTo;
            case MUTE -> ofFrom;
            case CUT_LINK -> ofFrom && ofTo;
            case CUT_ONE_WAY -> ofFrom && ofTo && targets.indexOf(from) < targets.indexOf(to);
            default -> false;
        };
    }
}
