package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.spi.support.Randomness;
import io.quorate.spi.support.Ticks;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.SimNetwork;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Lets the autopilot of a {@link Life} work among faults on both sides of {@code replace-after}, lost disks and machines, replaced
 * processes that survive, and an operator. Nobody waits for the cluster in between.
 */
final class LifeAutopilot {
    static final long REPLACE_AFTER_MILLIS = 5_000;
    private static final long CALM_MILLIS = 30_000;
    /** Longer than the time in which a member gets steady. */
    private static final long REST_MILLIS = 11_000;

    private final Life life;
    private final SimMachines machines;
    private final int wanted;
    /** The machines whose names have passed to others. They count as lost, although they may return. */
    private final List<SimNode> survivors = new ArrayList<>();

    /** The members whose directories were lost in the present churn. */
    private final List<Member> replaced = new ArrayList<>();

    private int names;
    private boolean isChurning;

    LifeAutopilot(Life life) {
        this.life = life;
        this.machines = life.machines;
        this.wanted = wanted(life.setup());
    }

    private static int wanted(SimSetup setup) {
        return Math.max(3, setup.nodes());
    }

    /** Returns the settings of each machine. Its zone and priority follow from its name. */
    static Function<SimNode, MemberSettings> settings(SimSetup setup) {
        Randomness random = Randomness.of(setup.seed(), "autopilot");
        long zones = random.between(1, 3);
        long priorities = random.between(1, 2);
        return machine -> {
            Randomness own = Randomness.of(setup.seed(), "autopilot of " + machine.id);
            return new MemberSettings(
                    List.of(SimNetwork.ANY_NODE),
                    Optional.of(new AutopilotSettings(
                            wanted(setup), Ticks.ofMillis(REPLACE_AFTER_MILLIS), "zone" + own.below(zones), (int)
                                    own.between(1, priorities))));
        };
    }

    boolean churn() {
        Randomness random = life.choices;
        grow(wanted + (int) random.below(3));
        isChurning = true;
        int grown = life.decided().size();
        for (long left = random.between(3, 8); left > 0; left--) {
            life.pass(random.below(random.any(List.of(300L, 3_000L, 7_000L))));
            happen(random);
        }
        life.pass(random.below(3_000));
        machines.heal(machines.all());
        survivors.clear();
        isChurning = false;
        List<Configuration> decided = life.decided();
        for (int i = grown; i < decided.size(); i++) {
            life.check(keepsVoters(decided.get(i - 1), decided.get(i)), () -> "voters were given up");
        }
        replaced.clear();
        return true;
    }

    boolean rollOut() {
        grow(wanted);
        life.majority.allServe();
        new LifeRollOut(life, () -> start(newName())).run();
        return true;
    }

    /** The voters fall by more than one only if a second lost directory makes room for its successor, while the first gap is still open. */
    private boolean keepsVoters(Configuration before, Configuration after) {
        int gap = wanted - after.voters().size();
        return gap <= 1
                || (gap <= Math.min(replaced.size(), wanted / 2)
                        && before.voters().stream()
                                .allMatch(voter -> after.isVoter(voter.id()) || replaced.contains(voter)));
    }

    /** Gives the autopilot what it needs: machines, and majorities as quorums. */
    private void grow(int count) {
        machines.heal(machines.all());
        life.must(() -> "majorities as quorums", () -> hasMajorities() || askForMajorities());
        while (lacksMachines(count)) {
            start(newName());
        }
        while (!hasEnoughVoters()) {
            life.must(() -> "enough voters that run", () -> hasEnoughVoters() || lacksAZone(), 2 * CALM_MILLIS);
            if (lacksAZone()) {
                life.tell("the standbys are in one zone, so " + start(newName()).place + " starts");
            }
        }
    }

    private boolean hasEnoughVoters() {
        return !life.latest().isJoint()
                && life.latest().voters().size() >= wanted
                && life.latest().members().stream()
                        .allMatch(member -> machines.of(member).isPresent());
    }

    /** Three voters in three zones do not become five, if one zone would then have a majority. All machines are members. */
    private boolean lacksAZone() {
        Configuration now = life.latest();
        return !now.isJoint()
                && now.voters().size() == 3
                && wanted > 3
                && machines.all().stream()
                        .allMatch(machine -> now.member(machine.id).isPresent())
                && zones(now.voters()) == 3
                && zones(now.learners()) == 1;
    }

    private long zones(List<Member> members) {
        return members.stream()
                .flatMap(member -> machines.of(member).stream())
                .map(settings(life.setup()))
                .map(own -> own.autopilot().orElseThrow().zone())
                .distinct()
                .count();
    }

    /** The autopilot never gives up a voter, even if an operator has added more than it wants. */
    private boolean lacksMachines(int count) {
        return machines.all().stream().map(machine -> machine.id).distinct().count()
                < Math.max(count, life.latest().voters().size());
    }

    private boolean hasMajorities() {
        return life.latest()
                .quorums()
                .equals(Quorums.majority(life.latest().voters().size()));
    }

    private boolean askForMajorities() {
        life.majority.allServe();
        Configuration now = life.latest();
        var unused = life.choices
                .any(life.members())
                .replica()
                .orElseThrow()
                .reconfigure(now.withQuorums(Quorums.majority(now.voters().size())));
        life.cluster.world.claims.disturbed();
        return life.waitFor(this::hasMajorities, 3_000);
    }

    private NodeId newName() {
        return NodeId.of("m" + ++names);
    }

    private SimNode start(NodeId name) {
        return machines.start(name, machines.newPlace(name), new TreeMap<>());
    }

    private void happen(Randomness random) {
        long kind = random.below(100);
        if (kind < 40) {
            lose(random.any(machines.all()), random);
        } else if (kind < 65) {
            strike(random.chance(0.15) ? machines.all() : List.of(random.any(machines.all())));
        } else if (kind < 80) {
            List<Kind> kinds = List.of(Kind.LOSS, Kind.DELAY, Kind.PAUSE, Kind.HANG_DISK, Kind.DEAF, Kind.CUT_LINK);
            List<String> two = List.of(random.any(life.cluster.names()), random.any(life.cluster.names()));
            life.trouble.begin(new Fault(0, random.any(kinds), duration(), two, (int) random.between(2, 30)));
        } else if (kind < 92
                || !survivors.isEmpty()
                || life.members().size() < life.latest().members().size()) {
            life.changes.rival();
        } else {
            life.changes.askFor(random.some(life.members(), wanted), random.chance(0.5));
        }
    }

    private long duration() {
        return life.choices.between(50, life.choices.chance(0.5) ? 2_000 : 2 * REPLACE_AFTER_MILLIS);
    }

    private void strike(List<SimNode> victims) {
        long millis = duration();
        life.trouble.takeAway(victims);
        for (SimNode victim : victims) { // After a power cut, some return later than others.
            life.cluster.at(life.cluster.nowMillis() + millis + life.choices.below(millis / 4 + 1), () -> {
                if (machines.absent().contains(victim) && isChurning) {
                    life.tell(victim.place + " is back");
                    machines.heal(List.of(victim));
                }
            });
        }
    }

    /** Loses a directory, unless a majority could be lost for good. A successor starts. */
    private void lose(SimNode machine, Randomness random) {
        Configuration now = life.latest();
        long lost = now.members().stream()
                .filter(member -> machines.of(member)
                        .filter(one -> !survivors.contains(one))
                        .filter(one -> SimMachines.member(one).equals(member)) // Nobody dials one that has moved.
                        .isEmpty())
                .count();
        if (now.isJoint() || now.voters().size() < wanted || lost >= wanted / 2 || survivors.contains(machine)) {
            return;
        }
        now.members().stream()
                .filter(member -> machines.of(member).equals(Optional.of(machine)))
                .forEach(replaced::add);
        boolean survives = random.chance(0.25);
        if (survives) {
            survivors.add(machine);
            strike(List.of(machine));
        } else {
            machines.lose(machine);
        }
        NodeId name = random.chance(0.6) ? machine.id : newName();
        SimNode next =
                survives || random.chance(0.5) ? start(name) : machines.start(name, machine.place, new TreeMap<>());
        life.tell(name + " at " + next.place + " succeeds " + machine.place + (survives ? ", which survives" : ""));
    }

    /**
     * After 30 calm seconds, each running name is a member that serves, no voter is missing, and nothing changes any more.
     *
     * @param mayEndEarly true if a rest that begins sooner is enough, which saves most of the time
     */
    void comesToRest(boolean mayEndEarly) {
        life.service.calm();
        if (!hasMajorities() || lacksMachines(wanted)) {
            grow(wanted);
        }
        long end = life.cluster.nowMillis() + CALM_MILLIS;
        while (life.waitFor(() -> mayEndEarly && isWhole(), end - life.cluster.nowMillis())
                && life.cluster.nowMillis() < end) {
            if (rests()) {
                return;
            }
        }
        String reached = SimMachines.text(life.latest()) + " under " + life.cluster.leader();
        life.check(isWhole(), () -> "a member does not serve, or a voter or a running name is missing in " + reached);
        life.check(rests(), () -> "the members or the leader change after " + reached);
    }

    private boolean isWhole() {
        Configuration now = life.latest();
        machines.name(now);
        long serving = life.members().stream()
                .filter(machine -> machine.replicaStatus().orElseThrow().canServe())
                .count();
        return !now.isJoint()
                && now.voters().size() >= wanted
                && serving == now.members().size()
                && machines.all().stream()
                        .allMatch(machine -> now.member(machine.id).isPresent());
    }

    private boolean rests() {
        Configuration reached = life.latest();
        Optional<String> leader = life.cluster.leader();
        return !life.waitFor(
                () -> !life.latest().equals(reached) || !life.cluster.leader().equals(leader), REST_MILLIS);
    }
}
