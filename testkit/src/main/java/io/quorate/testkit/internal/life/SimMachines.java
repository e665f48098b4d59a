package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.testkit.internal.engine.SimThread;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimLanes;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * All machines of a cluster that still have their directories, also those whose names have passed to others. A machine is
 * <i>present</i> if it runs and is not cut off.
 */
public final class SimMachines {
    private static final long FOR_EVER_MICROS = 3_600_000_000L;
    private static final long LOOP_UP_MILLIS = 700;
    private static final long LOOP_DOWN_MILLIS = 2_500;

    private final SimCluster cluster;
    private final List<SimNode> all = new ArrayList<>();
    private final Set<SimNode> cutOff = new LinkedHashSet<>();
    private final Set<SimNode> stopped = new LinkedHashSet<>();
    private final Map<SimNode, Ailment> impaired = new LinkedHashMap<>();
    /** The links that {@link #cutOff} and {@link #impaired} block. Faults may block others meanwhile. */
    private final List<List<NodeId>> blocked = new ArrayList<>();

    private int places;
    private long reconnectedMillis = Long.MIN_VALUE;

    public SimMachines(SimCluster cluster) {
        this.cluster = cluster;
        cluster.names().forEach(name -> all.add(cluster.node(name)));
    }

    public List<SimNode> all() {
        return List.copyOf(all);
    }

    List<SimNode> absent() {
        return all.stream().filter(machine -> !isPresent(machine)).toList();
    }

    public static Member member(SimNode machine) {
        return new Member(machine.id, machine.disk.incarnation().orElseThrow(), machine.place + ":7400");
    }

    /** True if the directory of a machine has never belonged to a cluster. */
    public static boolean isBlank(SimNode machine) {
        return machine.disk.cell(Cell.EPOCH).isEmpty();
    }

    static boolean isIn(Configuration configuration, SimNode machine) {
        return configuration.contains(machine.id, machine.disk.incarnation().orElseThrow());
    }

    /** Returns the machine with the directory of a member, at any address. */
    Optional<SimNode> of(Member member) {
        return all.stream()
                .filter(machine -> machine.disk.incarnation().equals(Optional.of(member.incarnation())))
                .findFirst();
    }

    List<SimNode> present() {
        return all.stream().filter(this::isPresent).toList();
    }

    boolean isPresent(SimNode machine) {
        return machine.running() && !cutOff.contains(machine) && !impaired.containsKey(machine);
    }

    /** Returns the machines of some members, if they are present at their addresses. */
    public List<SimNode> present(List<Member> members) {
        return all.stream()
                .filter(machine -> isPresent(machine) && members.contains(member(machine)))
                .toList();
    }

    /** Lets each name stand for its member in the requests of clients. */
    void name(Configuration configuration) {
        all.stream().filter(machine -> isIn(configuration, machine)).forEach(cluster::name);
    }

    /** Returns a place where no machine has ever been. */
    public NodeId newPlace(NodeId name) {
        return NodeId.of(name + "-" + ++places);
    }

    /** Starts a node with an empty directory, whose file lists some members. A machine at the same place is lost. */
    public SimNode start(NodeId name, NodeId place, List<SimNode> known) {
        SortedMap<NodeId, String> listed = new TreeMap<>();
        known.forEach(machine -> listed.put(machine.id, member(machine).address()));
        listed.put(name, place + ":7400");
        return start(name, place, listed);
    }

    /** Starts a node in the same way, with any members in its file. */
    public SimNode start(NodeId name, NodeId place, SortedMap<NodeId, String> listed) {
        SimNode machine = setUp(name, place, listed);
        machine.start();
        return machine;
    }

    /** Creates such a node, but does not start it. */
    public SimNode setUp(NodeId name, NodeId place, SortedMap<NodeId, String> listed) {
        all().stream().filter(machine -> machine.place.equals(place)).forEach(this::lose);
        SimNode machine = cluster.setUp(name, place, listed);
        all.add(machine);
        link();
        return machine;
    }

    /** Moves the directory of a machine to a new place, and returns the machine there. */
    public SimNode move(SimNode machine) {
        cluster.name(machine);
        cluster.directories().move(machine.id.text(), newPlace(machine.id).text());
        return succeed(machine);
    }

    /** Adopts the machine that the cluster has made from the directory of another one. */
    SimNode succeed(SimNode before) {
        SimNode next = cluster.node(before.id.text());
        all.set(all.indexOf(before), next);
        before.destroy();
        cure(before);
        cutOff.remove(before);
        stopped.remove(before);
        link();
        return next;
    }

    /** Destroys a machine together with its directory. */
    public void lose(SimNode machine) {
        machine.destroy();
        cure(machine);
        all.remove(machine);
        stopped.remove(machine);
        cutOff.remove(machine);
        if (cluster.names().contains(machine.id.text()) && cluster.node(machine.id.text()) == machine) {
            cluster.switchOff(machine.id.text());
        }
    }

    /** Kills some processes until they are healed. */
    public void stop(List<SimNode> machines) {
        machines.forEach(SimNode::crash);
        stopped.addAll(machines);
    }

    /** Starts the processes that a fault has killed. */
    void supervise() {
        all().stream().filter(machine -> !stopped.contains(machine)).forEach(SimNode::start);
    }

    void cut(List<SimNode> machines) {
        cutOff.addAll(machines);
        link();
    }

    /** Makes a machine half alive. It counts as absent until it is healed, which restarts it. */
    public void impair(SimNode machine, Ailment ailment) {
        impaired.put(machine, ailment);
        switch (ailment) {
            case DEAF, MUTE -> link();
            case CLOSED_PORT -> cluster.world.network.closePort(machine.place);
            case HUNG_STATE_MACHINE -> keepHanging(machine, ailment, lanes -> List.of(lanes.applier()));
            case HUNG_DISK -> keepHanging(machine, ailment, SimLanes::disk);
            case RESTART_LOOP -> restartInALoop(machine, LOOP_UP_MILLIS, LOOP_DOWN_MILLIS);
        }
        cluster.world.claims.disturbed();
    }

    /** A process that a fault or an upgrade has restarted soon hangs again. */
    private void keepHanging(SimNode machine, Ailment ailment, Function<SimLanes, List<SimThread>> threads) {
        if (impaired.get(machine) == ailment) {
            machine.hang(threads, FOR_EVER_MICROS);
            cluster.at(cluster.nowMillis() + LOOP_UP_MILLIS, () -> keepHanging(machine, ailment, threads));
        }
    }

    /** Gives a machine the ailment {@link Ailment#RESTART_LOOP}, with any times. */
    public void restartInALoop(SimNode machine, long upMillis, long downMillis) {
        impaired.put(machine, Ailment.RESTART_LOOP);
        machine.crash();
        long start = cluster.nowMillis() + downMillis;
        cluster.at(start, () -> {
            if (!stopped.contains(machine)) {
                machine.start();
            }
        });
        cluster.at(start + upMillis, () -> {
            if (impaired.get(machine) == Ailment.RESTART_LOOP) {
                restartInALoop(machine, upMillis, downMillis);
            }
        });
    }

    public void cure(SimNode machine) {
        if (impaired.remove(machine) != null) {
            machine.crash();
            cluster.world.network.openPort(machine.place);
        }
    }

    /** Makes machines present. */
    void heal(List<SimNode> machines) {
        if (machines.stream().anyMatch(cutOff::contains)) {
            reconnectedMillis = cluster.nowMillis();
        }
        machines.forEach(cutOff::remove);
        machines.forEach(stopped::remove);
        machines.forEach(this::cure);
        link();
        machines.forEach(SimNode::start);
    }

    /** True if a machine was still cut off at this time, or later. */
    boolean wasCutSince(long millis) {
        return reconnectedMillis >= millis;
    }

    private void link() {
        cluster.world.claims.disturbed();
        blocked.forEach(link -> cluster.world.network.unblock(link.get(0), link.get(1)));
        blocked.clear();
        for (SimNode one : all) {
            for (SimNode other : all) {
                if (one != other && isBlocked(one, other)) {
                    cluster.world.network.block(one.place, other.place);
                    blocked.add(List.of(one.place, other.place));
                }
            }
        }
    }

    private boolean isBlocked(SimNode from, SimNode to) {
        return cutOff.contains(from)
                || cutOff.contains(to)
                || impaired.get(from) == Ailment.MUTE
                || impaired.get(to) == Ailment.DEAF;
    }

    public static String places(List<SimNode> machines) {
        return machines.stream().map(machine -> machine.place.text()).toList().toString();
    }

    /** Describes all machines, for the message of a failure. */
    public String statuses() {
        return all.stream()
                .map(machine ->
                        "\n  " + machine.id + " at " + machine.place + (cutOff.contains(machine) ? ", cut off" : "")
                                + (impaired.containsKey(machine) ? ", " + impaired.get(machine) : "")
                                + ", epoch " + machine.epoch() + ": "
                                + machine.replicaStatus()
                                        .map(status -> status.role() + " of " + status.leader() + ", decided "
                                                + status.decided()
                                                + " of " + status.last() + ", configuration "
                                                + status.configuration()
                                                        .map(SimMachines::text)
                                                        .orElse("unknown") + ", "
                                                + status.health())
                                        .orElse("down"))
                .collect(Collectors.joining());
    }

    public static String text(Configuration configuration) {
        return configuration.id() + " of epoch " + configuration.epoch() + " (" + configuration.protocol() + ") "
                + addresses(configuration.voters()) + " " + configuration.quorums()
                + (configuration.isJoint() ? " leaving " + addresses(configuration.leaving()) : "")
                + (configuration.learners().isEmpty() ? "" : " learners " + addresses(configuration.learners()));
    }

    private static List<String> addresses(List<Member> members) {
        return members.stream()
                .map(member -> member.id() + "@" + member.address().replace(":7400", ""))
                .toList();
    }
}
