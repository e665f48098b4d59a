package io.quorate.testkit.internal.life;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.api.Replica;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses changes that must work with the present machines, and does what an operator does before such a change. */
final class MemberChanges {
    private static final int MAX_VOTERS = 5;
    private static final int MAX_LEARNERS = 2;
    private static final int ATTEMPTS = 4;

    /**
     * A change that is ready to be requested.
     *
     * @param newcomers the machines that it adds, which must be waiting
     */
    record RequestedChange(String what, List<SimNode> newcomers, Function<Replica<?>, Change> request) {}

    private final SimCluster cluster;
    private final SimMachines machines;
    /** The names that have been in use. */
    private final List<NodeId> names = new ArrayList<>();

    private List<SimNode> newcomers = new ArrayList<>();
    private Configuration now;
    private Randomness random;

    MemberChanges(SimCluster cluster, SimMachines machines) {
        this.cluster = cluster;
        this.machines = machines;
        machines.all().forEach(machine -> names.add(machine.id));
    }

    /** Returns a change of a configuration that is in force, and of which a quorum is present; empty if none is possible. */
    Optional<RequestedChange> of(Ingredient kind, Configuration inForce, Randomness choices) {
        begin(inForce, choices);
        return Stream.generate(() -> attempt(kind))
                .limit(ATTEMPTS)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the addition of a new node as a learner. */
    RequestedChange newLearner(Configuration inForce, Randomness choices) {
        begin(inForce, choices);
        return learner(newcomer(), true);
    }

    /** Returns the addition of two new voters. */
    RequestedChange twoMoreVoters(Configuration inForce, Randomness choices) {
        begin(inForce, choices);
        return voters(now.voterIds(), 2).orElseThrow();
    }

    /** Returns the removal of a voter, which does not stay as a learner. */
    RequestedChange removal(Configuration inForce, Randomness choices, NodeId voter) {
        begin(inForce, choices);
        String[] others = without(now.member(voter).orElseThrow()).stream()
                .map(NodeId::text)
                .toArray(String[]::new);
        Configuration wanted = now.withVoters(others).retaining(false);
        return requested("the removal of " + voter, replica -> replica.reconfigure(wanted));
    }

    /**
     * Restarts a member with its old file and an empty directory, and returns its replacement. Prefers a member whose file names only
     * itself. Empty if the cluster cannot spare it.
     */
    Optional<RequestedChange> loseADisk(Configuration inForce, Randomness choices) {
        begin(inForce, choices);
        List<SimNode> members = machines.present(now.members());
        SimNode old = members.stream()
                .filter(machine -> machine.listed().size() == 1)
                .findFirst()
                .orElse(random.any(members));
        if (!canSpare(SimMachines.member(old))) {
            return Optional.empty();
        }
        SortedMap<NodeId, String> listed = new TreeMap<>(old.listed());
        listed.put(old.id, SimMachines.member(old).address());
        loseWaiting(old.id);
        newcomers.add(machines.start(old.id, old.place, listed));
        return Optional.of(replacement(old.id));
    }

    /** Starts nodes with names that have never been in use. */
    List<SimNode> startNew(Configuration inForce, Randomness choices, int count) {
        begin(inForce, choices);
        return Stream.generate(this::newName)
                .limit(count)
                .map(name -> start(name, name))
                .toList();
    }

    /** Starts a node with the name of a member, on another machine. */
    SimNode startSuccessor(Configuration inForce, Randomness choices, NodeId name) {
        begin(inForce, choices);
        return start(name, machines.newPlace(name));
    }

    private void begin(Configuration inForce, Randomness choices) {
        now = inForce;
        random = choices;
        newcomers = new ArrayList<>();
    }

    private Optional<RequestedChange> attempt(Ingredient kind) {
        return switch (kind) {
            case VOTERS -> otherVoters();
            case REPLACEMENT -> replace();
            case LEARNERS -> learners();
            case ADDRESS -> move();
            case QUORUMS -> quorums();
            case PROTOCOL -> protocol();
            case LEADER -> Optional.of(leader(random.any(machines.present(now.voters())).id));
            default -> throw new IllegalArgumentException(kind + " is no change");
        };
    }

    private Optional<RequestedChange> otherVoters() {
        return switch ((int) random.below(7)) {
            case 0, 1 -> grow();
            case 2 -> voters(without(anyVoter()), 0);
            case 3 -> voters(List.of(random.any(machines.present(now.voters())).id), 0);
            case 4, 5 -> exchange();
            default -> voters(List.of(), random.chance(0.2) ? 1 : 3);
        };
    }

    private RequestedChange leader(NodeId next) {
        return requested("leader " + next, replica -> replica.transferLeadership(next));
    }

    // Voters

    private Optional<RequestedChange> grow() {
        List<NodeId> kept = new ArrayList<>(now.voterIds());
        machines.present(now.learners()).forEach(learner -> kept.add(learner.id));
        return voters(kept, kept.size() > now.voters().size() ? 0 : (int) random.between(1, 2));
    }

    /** Exchanges a voter for a node with another name, which may take over the address of a lost machine. */
    private Optional<RequestedChange> exchange() {
        Member old = anyVoter();
        if (!canSpare(old) || random.chance(0.7)) {
            return voters(without(old), 1);
        }
        machines.of(old).ifPresent(machines::lose);
        List<NodeId> kept = new ArrayList<>(without(old));
        kept.add(start(newName(), SimTransport.place(old.address())).id);
        return Optional.of(voters(kept));
    }

    private Optional<RequestedChange> voters(List<NodeId> kept, int added) {
        int size = kept.size() + added;
        long present = machines.present(now.members()).stream()
                .filter(machine -> kept.contains(machine.id))
                .count();
        if (size == 0 || size > MAX_VOTERS || present + added <= size / 2) {
            return Optional.empty();
        }
        List<NodeId> next = new ArrayList<>(kept);
        Stream.generate(this::newcomer).limit(added).forEach(machine -> next.add(machine.id));
        return Optional.of(voters(next));
    }

    private RequestedChange voters(List<NodeId> next) {
        boolean retains = now.learners().isEmpty() && random.chance(0.15);
        // A retained voter would keep the address that its successor may have taken.
        boolean hasAll =
                now.voters().stream().allMatch(voter -> machines.of(voter).isPresent());
        Configuration wanted = now.withVoters(next.stream().map(NodeId::text).toArray(String[]::new))
                .retaining(retains && hasAll);
        return requested(
                "voters " + next + (wanted.retain() ? " retaining" : ""), replica -> replica.reconfigure(wanted));
    }

    /** Replaces a member under its name: on the same machine, or on another one while the old one is only absent. */
    private Optional<RequestedChange> replace() {
        Member old = random.chance(0.2) ? random.any(now.members()) : anyVoter();
        if (!canSpare(old)) {
            return Optional.empty();
        }
        boolean isInPlace = random.chance(0.4);
        machines.of(old).ifPresent(machine -> {
            if (isInPlace) {
                machines.lose(machine);
            } else if (random.chance(0.3)) {
                machines.stop(List.of(machine));
            } else {
                machines.cut(List.of(machine));
            }
        });
        start(old.id(), isInPlace ? SimTransport.place(old.address()) : machines.newPlace(old.id()));
        return Optional.of(replacement(old.id()));
    }

    private RequestedChange replacement(NodeId name) {
        Configuration wanted = now.withReplaced(name.text()).retaining(false);
        return requested("a replacement of " + name, replica -> replica.reconfigure(wanted));
    }

    /** Prefers absent voters, as an operator does. */
    private Member anyVoter() {
        List<Member> absent = now.voters().stream()
                .filter(voter -> machines.present(List.of(voter)).isEmpty())
                .toList();
        return !absent.isEmpty() && random.chance(0.5) ? random.any(absent) : random.any(now.voters());
    }

    private List<NodeId> without(Member voter) {
        return now.voterIds().stream().filter(name -> !name.equals(voter.id())).toList();
    }

    /** True if a quorum is present without a member, also a majority of the other voters. */
    private boolean canSpare(Member member) {
        List<Member> others = machines.present(now.voters()).stream()
                .map(SimMachines::member)
                .filter(voter -> !voter.id().equals(member.id()))
                .toList();
        return SmallestQuorum.hasQuorum(now, others::contains);
    }

    // Other changes

    private Optional<RequestedChange> learners() {
        if (now.learners().size() < MAX_LEARNERS && random.chance(0.7)) {
            return Optional.of(learner(newcomer(), random.chance(0.5)));
        }
        return now.learners().stream()
                .findFirst()
                .map(learner ->
                        requested("no learner " + learner.id(), replica -> replica.removeLearner(learner.id())));
    }

    private RequestedChange learner(SimNode machine, boolean waits) {
        return requested("learner " + machine.id, replica -> replica.addLearner(machine.id, waits));
    }

    private Optional<RequestedChange> protocol() {
        String next = random.any(List.copyOf(cluster.world.protocols.keySet()));
        Configuration wanted =
                now.withProtocol(next).withQuorums(Quorums.majority(now.voters().size()));
        return next.equals(now.protocol()) ? Optional.empty() : ifPossible("protocol " + next, wanted);
    }

    private Optional<RequestedChange> quorums() {
        int voters = now.voters().size();
        int accept = (int) random.between(1, voters);
        Quorums wanted = new Quorums(voters + 1 - accept, accept);
        return wanted.equals(now.quorums()) ? Optional.empty() : ifPossible(wanted.toString(), now.withQuorums(wanted));
    }

    private Optional<RequestedChange> ifPossible(String what, Configuration wanted) {
        boolean isPossible =
                cluster.world.protocols.get(wanted.protocol()).problems(wanted).isEmpty()
                        && SmallestQuorum.hasQuorum(
                                wanted,
                                voter -> !machines.present(List.of(voter)).isEmpty());
        return isPossible ? Optional.of(requested(what, replica -> replica.reconfigure(wanted))) : Optional.empty();
    }

    private Optional<RequestedChange> move() {
        SimNode machine = random.any(machines.present(now.members()));
        return canSpare(SimMachines.member(machine)) ? Optional.of(address(machines.move(machine))) : Optional.empty();
    }

    /** Repeats the change of an address that a fault has interrupted. */
    Optional<RequestedChange> forgottenMove(Configuration inForce, Randomness choices) {
        begin(inForce, choices);
        return machines.all().stream()
                .filter(machine -> machines.isPresent(machine) && SimMachines.isIn(now, machine))
                .filter(machine -> !now.members().contains(SimMachines.member(machine)))
                .findFirst()
                .map(this::address);
    }

    private RequestedChange address(SimNode moved) {
        Member member = SimMachines.member(moved);
        return requested(
                member.id() + " at " + moved.place, replica -> replica.updateAddress(member.id(), member.address()));
    }

    private RequestedChange requested(String what, Function<Replica<?>, Change> request) {
        String added = newcomers.isEmpty() ? "" : ", with " + SimMachines.places(newcomers);
        return new RequestedChange(what + added, List.copyOf(newcomers), request);
    }

    // New nodes

    /** Starts a node with a new name, or with that of a removed node. The process of that one may still run. */
    private SimNode newcomer() {
        List<NodeId> free = names.stream()
                .filter(name -> now.member(name).isEmpty())
                .filter(name -> newcomers.stream().noneMatch(machine -> machine.id.equals(name)))
                .toList();
        if (free.isEmpty() || random.chance(0.4)) {
            NodeId name = newName();
            return start(name, name);
        }
        NodeId name = random.any(free);
        Optional<SimNode> removed = stillWaiting(name).filter(machine -> random.chance(0.3));
        removed.ifPresent(newcomers::add);
        boolean isInPlace = random.chance(0.3) && isFree(name);
        return removed.orElseGet(() -> start(name, isInPlace ? name : machines.newPlace(name)));
    }

    private boolean isFree(NodeId place) {
        return now.members().stream()
                .noneMatch(member -> SimTransport.place(member.address()).equals(place));
    }

    /** Returns the only machine with a name, if all present members hear that it waits, and none has its address. */
    private Optional<SimNode> stillWaiting(NodeId name) {
        List<SimNode> namesakes =
                machines.all().stream().filter(one -> one.id.equals(name)).toList();
        return namesakes.stream()
                .filter(machine -> namesakes.size() == 1 && machines.isPresent(machine) && isFree(machine.place))
                .filter(machine ->
                        machines.present(now.members()).stream().allMatch(member -> waitsAt(member, machine)))
                .findFirst();
    }

    static boolean waitsAt(SimNode member, SimNode machine) {
        return member.replicaStatus()
                .filter(status -> status.waiting().contains(SimMachines.member(machine)))
                .isPresent();
    }

    private NodeId newName() {
        names.add(NodeId.of("n" + (names.size() + 1)));
        NodeId name = names.get(names.size() - 1);
        // A restore may have given out the name.
        return machines.all().stream().anyMatch(one -> one.id.equals(name))
                        || now.member(name).isPresent()
                        || !isFree(name)
                ? newName()
                : name;
    }

    /** With two empty directories under one name, a change is rightly refused. */
    private void loseWaiting(NodeId name) {
        machines.all().stream()
                .filter(one -> one.id.equals(name) && SimMachines.isBlank(one))
                .forEach(machines::lose);
    }

    private SimNode start(NodeId name, NodeId place) {
        loseWaiting(name);
        List<SimNode> known = machines.present(now.voters()).stream()
                .filter(member -> !member.id.equals(name))
                .toList();
        SimNode machine = machines.start(name, place, random.chance(0.5) ? known : random.some(known, 1));
        newcomers.add(machine);
        return machine;
    }
}
