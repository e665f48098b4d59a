package io.quorate.system.sim.autopilot;

import static io.quorate.testkit.sim.SimNetwork.ANY_NODE;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.life.Ailment;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A random fleet with faults that never end. It knows which nodes are usable, without asking the product. */
final class HalfAliveNodes {
    /** What can happen to a node. After the last three, a usable node runs again. */
    enum Trouble {
        DEAD,
        DEAF,
        MUTE,
        CLOSED_PORT,
        DEGRADED,
        HUNG_STATE_MACHINE,
        HUNG_DISK,
        RESTART_LOOP,
        MOVED,
        WIPED,
        WIPED_AND_SWAPPED
    }

    private record Traits(String zone, int priority) {}

    final Fleet fleet;
    /** The setting {@code autopilot.voters}. */
    final int wanted;

    final List<String> story = new ArrayList<>();

    private final SimCluster cluster;
    private final Randomness random;
    private final int zones;
    private final boolean hasPriorities;
    private final boolean hasJoin;
    private final Map<String, Traits> traits = new TreeMap<>();
    private final Map<SimNode, Trouble> troubled = new LinkedHashMap<>();
    /** The time from which a member at its address has been of no use. */
    private final Map<Member, Long> lost = new LinkedHashMap<>();
    /** The members whose name or address a node with an empty directory has taken. */
    private final Set<Member> wiped = new LinkedHashSet<>();

    private final List<SimNode> successors = new ArrayList<>();

    HalfAliveNodes(SimSetup setup) {
        random = Randomness.of(setup.seed(), "half alive");
        wanted = random.any(List.of(3, 3, 5));
        int first = random.any(List.of(1, 1, 2, 3, 3, 3, 3, 3, 4, 5, 5, 5));
        zones = (int) random.between(1, 3);
        hasPriorities = random.chance(0.5);
        hasJoin = random.chance(0.5);
        fleet = new Fleet(
                SimWorld.ofLedger(setup.withNodes(first)),
                hasJoin ? List.of(ANY_NODE) : List.of(),
                name -> Fleet.settings(wanted, traits(name).zone, traits(name).priority));
        cluster = fleet.cluster;
    }

    private Traits traits(String name) {
        return traits.computeIfAbsent(
                name, any -> new Traits("z" + random.below(zones), hasPriorities ? (int) random.between(1, 2) : 1));
    }

    String zone(Member member) {
        return traits(member.id().text()).zone;
    }

    int priority(Member member) {
        return traits(member.id().text()).priority;
    }

    /** Returns the machines without a fault, whether they are members or not. */
    List<SimNode> usable() {
        return fleet.machines.all().stream()
                .filter(machine -> !troubled.containsKey(machine))
                .toList();
    }

    /** Returns the usable machines of some members, if they run at the addresses of these members. */
    List<SimNode> usable(List<Member> members) {
        return fleet.machines.present(members).stream()
                .filter(machine -> !troubled.containsKey(machine))
                .toList();
    }

    boolean wasUsable(Member member, long millis) {
        return lost.getOrDefault(member, Long.MAX_VALUE) > millis;
    }

    /** True if only the state machine of a member has a fault. */
    boolean stillVotes(Member member) {
        return fleet.machines.all().stream()
                .filter(machine ->
                        machine.running() && SimMachines.member(machine).equals(member))
                .map(troubled::get)
                .anyMatch(trouble -> trouble == Trouble.DEGRADED || trouble == Trouble.HUNG_STATE_MACHINE);
    }

    List<Long> timesOfFaults() {
        return List.copyOf(lost.values());
    }

    boolean isWiped(Member member) {
        return wiped.stream().anyMatch(one -> one.incarnation().equals(member.incarnation()));
    }

    /** True for a node that has started with an empty directory in the place of a member. */
    boolean isSuccessor(Member member) {
        return successors.stream()
                .anyMatch(machine -> machine.disk.incarnation().equals(Optional.of(member.incarnation())));
    }

    void tell(String event) {
        story.add(cluster.nowMillis() + " ms: " + event);
    }

    /** Starts a node under a new name. */
    void startAnother() {
        NodeId name = NodeId.of("n" + (traits.size() + 1));
        start(name, name);
        tell(name + " starts");
    }

    private SimNode start(NodeId name, NodeId place) {
        return hasJoin
                ? fleet.start(name.text(), place)
                : fleet.machines.start(
                        name,
                        place,
                        usable(fleet.latest().members()).stream()
                                .filter(known -> !known.id.equals(name))
                                .toList());
    }

    /** True if all configurations that may be in force keep a quorum of usable voters without some machines. */
    boolean canSpare(List<SimNode> victims) {
        Stream<Configuration> proposed = usable().stream()
                .flatMap(machine -> machine.replicaStatus().flatMap(ReplicaStatus::configuration).stream())
                .filter(known -> known.id() > fleet.latest().id());
        return Stream.concat(Stream.of(fleet.latest()), proposed)
                .flatMap(one -> one.isJoint() ? Stream.of(one.voters(), one.leaving()) : Stream.of(one.voters()))
                .allMatch(voters -> usable(voters).stream()
                                .filter(voter -> !victims.contains(voter))
                                .count()
                        > voters.size() / 2);
    }

    /** Begins a fault. Only {@link Trouble#WIPED_AND_SWAPPED} has two victims. */
    void begin(Trouble trouble, List<SimNode> victims) {
        SimNode victim = victims.get(0);
        tell(trouble + " " + SimMachines.places(victims) + ", the leader is "
                + cluster.leader().orElse("unknown"));
        victims.forEach(one -> lost.put(SimMachines.member(one), cluster.nowMillis()));
        cluster.world.claims.disturbed();
        switch (trouble) {
            case MOVED -> fleet.machines.move(victim);
            case WIPED, WIPED_AND_SWAPPED -> wipe(victims);
            default -> disable(victim, trouble);
        }
    }

    private void disable(SimNode victim, Trouble trouble) {
        troubled.put(victim, trouble);
        switch (trouble) {
            case DEAD -> victim.crash();
            case DEGRADED -> victim.life().orElseThrow().ledger.breakDown();
            case RESTART_LOOP ->
                fleet.machines.restartInALoop(victim, random.between(100, 1_000), random.between(2_500, 4_000));
            default -> fleet.machines.impair(victim, Ailment.valueOf(trouble.name()));
        }
    }

    /** Keeps the nodes down that restart in a loop, and returns true if there are any. */
    boolean freezeLoops() {
        List<SimNode> looping = troubled.keySet().stream()
                .filter(machine -> troubled.get(machine) == Trouble.RESTART_LOOP)
                .toList();
        fleet.machines.stop(looping);
        return !looping.isEmpty();
    }

    /** Two nodes exchange their addresses. A single one keeps its name, its address, or both. */
    private void wipe(List<SimNode> victims) {
        victims.forEach(victim -> wiped.add(SimMachines.member(victim)));
        victims.forEach(fleet.machines::lose);
        SimNode one = victims.get(0);
        if (victims.size() == 2) {
            successors.add(start(one.id, victims.get(1).place));
            successors.add(start(victims.get(1).id, one.place));
            return;
        }
        long variant = random.below(4);
        NodeId name = variant == 0 ? NodeId.of("n" + (traits.size() + 1)) : one.id;
        traits.putIfAbsent(name.text(), traits(one.id.text()));
        NodeId place = variant == 1 ? fleet.machines.newPlace(name) : one.place;
        successors.add(start(name, place));
        tell(name + " starts at " + place);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("voters = " + wanted + (hasJoin ? ", with join;" : ", without join;"));
        traits.forEach((name, its) -> text.append(" " + name + "=" + its.zone + "/" + its.priority));
        return text + "\n  " + String.join("\n  ", story);
    }
}
