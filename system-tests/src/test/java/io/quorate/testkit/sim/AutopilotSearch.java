package io.quorate.testkit.sim;

import io.quorate.api.Change;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets the autopilot work for one seed, among faults on both sides of {@code replace-after}, lost disks and machines, replaced
 * processes that survive, and an operator. The voters never fall by more than one. After 30 calm seconds, each running name is
 * a member that serves, no voter is missing, and nothing changes any more.
 */
final class AutopilotSearch extends RandomScenario {
    private static final long CALM_MILLIS = 30_000;
    /** Longer than the time in which a member gets steady. */
    private static final long REST_MILLIS = 11_000;

    private static final int LONGEST_PAUSE_MILLIS = 1_000;

    private final Fleet fleet;
    private final SimMachines machines;
    private final int wanted;
    /** The machines whose names have passed to others. They count as lost, although they may return. */
    private final List<SimNode> survivors = new ArrayList<>();

    private int names;

    private AutopilotSearch(Randomness random, Fleet fleet, int wanted) {
        super(random, fleet.cluster);
        this.fleet = fleet;
        this.machines = fleet.machines;
        this.wanted = wanted;
    }

    /** Runs a seed, and returns the number of decided configurations. */
    static int run(SimSetup swarm, ProtocolFactory other) {
        Randomness random = Randomness.of(swarm.seed(), "autopilot");
        int wanted = random.chance(0.12) ? 5 : 3;
        int zones = (int) random.between(1, 3);
        long priorities = random.between(1, 2);
        Map<String, Optional<AutopilotSettings>> files = new HashMap<>();
        Fleet fleet = new Fleet(
                swarm.withNodes(random.chance(0.1) ? 1 : wanted).withLater(0, other),
                node -> files.computeIfAbsent(
                        node,
                        any -> Fleet.settings(
                                wanted, "zone" + random.below(zones), (int) random.between(1, priorities))));
        AutopilotSearch search = new AutopilotSearch(random, fleet, wanted);
        return search.play(search::steps);
    }

    @Override
    Optional<String> replay() {
        return Optional.of("./quorate test 'AutopilotSeedsTest#"
                + setup().factory().name() + "' -Dsimulator.seeds=1 -Dquorate.seed=" + setup().seed());
    }

    private int steps() {
        while (machines.all().size() < wanted || (machines.all().size() < wanted + 2 && random.chance(0.5))) {
            fleet.start(newName());
        }
        cluster.await(() -> "enough voters", () -> fleet.latest().voters().size() >= wanted, CALM_MILLIS);
        int grown = cluster.world.safety.configurations().size();
        for (long left = random.between(3, 8); left > 0; left--) {
            pass(random.below(random.any(List.of(300L, 3_000L, 7_000L))));
            happen();
        }
        pass(random.below(3_000));
        machines.heal(machines.all());
        tell("all heals");
        pass(CALM_MILLIS);
        checkRest();
        List<Configuration> all = cluster.world.safety.configurations();
        check(all.stream().skip(grown).allMatch(one -> one.voters().size() >= wanted - 1), "voters were given up");
        return all.size();
    }

    private String newName() {
        return "m" + ++names;
    }

    private void pass(long millis) {
        machines.name(fleet.latest());
        serve(millis, LONGEST_PAUSE_MILLIS, () -> false);
    }

    private void happen() {
        long kind = random.below(100);
        if (kind < 40) {
            lose(random.any(machines.all()));
        } else if (kind < 65) {
            strike(random.chance(0.15) ? machines.all() : List.of(random.any(machines.all())));
        } else if (kind < 80) {
            disturb();
        } else {
            operate();
        }
    }

    private long duration() {
        return random.between(50, random.chance(0.5) ? 2_000 : 2 * Fleet.REPLACE_AFTER_MILLIS);
    }

    private void strike(List<SimNode> victims) {
        boolean crashes = random.chance(0.5);
        long millis = duration();
        tell(SimMachines.places(victims) + (crashes ? " down for " : " cut off for ") + millis + " ms");
        cluster.world.claims.disturbed();
        if (crashes) {
            victims.forEach(SimNode::crash);
        } else {
            machines.cut(victims);
        }
        for (SimNode victim : victims) { // After a power cut, some return later than others.
            cluster.at(cluster.nowMillis() + millis + random.below(millis / 4 + 1), () -> back(victim));
        }
    }

    private void back(SimNode machine) {
        if (machines.all().contains(machine) && !machines.isPresent(machine)) {
            cluster.world.claims.disturbed();
            machines.heal(List.of(machine));
        }
    }

    private void disturb() {
        Kind kind = random.any(List.of(Kind.LOSS, Kind.DELAY, Kind.PAUSE, Kind.HANG_DISK, Kind.DEAF, Kind.CUT_LINK));
        Fault fault = new Fault(
                cluster.nowMillis(), kind, duration(), List.of(anyNode(), anyNode()), (int) random.between(2, 30));
        tell(fault.toString());
        cluster.begin(fault);
    }

    /** Loses a directory, unless a majority could be lost for good. A successor starts. */
    private void lose(SimNode machine) {
        Configuration now = fleet.latest();
        long lost = now.members().stream()
                .filter(member -> machines.of(member)
                        .filter(one -> !survivors.contains(one))
                        .isEmpty())
                .count();
        if (now.isJoint() || now.voters().size() < wanted || lost >= wanted / 2 || survivors.contains(machine)) {
            return;
        }
        boolean survives = random.chance(0.25);
        if (survives) {
            survivors.add(machine);
            strike(List.of(machine));
        } else {
            machines.lose(machine);
        }
        String name = random.chance(0.6) ? machine.id.text() : newName();
        SimNode next = survives || random.chance(0.5) ? fleet.start(name) : fleet.start(name, machine.place);
        tell(name + " at " + next.place + " succeeds " + machine.place + (survives ? ", which survives" : ""));
    }

    private void operate() {
        Configuration now = fleet.latest();
        List<SimNode> serving = fleet.serving(now.members());
        if (serving.isEmpty()) {
            return;
        }
        SimNode asked = random.any(serving);
        Replica<?> replica = asked.replica().orElseThrow();
        NodeId any = random.any(serving).id;
        List<String> voters =
                random.some(serving, wanted).stream().map(one -> one.id.text()).toList();
        long kind = random.below(serving.size() == now.members().size() && survivors.isEmpty() ? 5 : 3);
        Change change = switch ((int) kind) {
            case 0 -> replica.transferLeadership(any);
            case 1 -> replica.removeLearner(any);
            case 2 -> replica.reconfigure(now.withProtocol(anyProtocol()));
            default ->
                replica.reconfigure(
                        now.withVoters(voters.toArray(String[]::new)).retaining(kind == 3));
        };
        tell("asks " + asked.place + " for change " + kind + " with " + (kind < 3 ? any : voters));
        change.onProgress(progress -> cluster.world.claims.disturbed());
        change.result()
                .thenAccept(result ->
                        tell(asked.place + " answers " + result.getClass().getSimpleName()));
    }

    private void checkRest() {
        Configuration reached = fleet.latest();
        machines.name(reached);
        Optional<String> leader = cluster.leader();
        Set<String> running = machines.all().stream().map(one -> one.id.text()).collect(Collectors.toSet());
        check(fleet.isWhole(wanted), "a member does not serve, or voters are missing");
        check(running.equals(Set.copyOf(members(reached))), "not all of " + running + " are members");
        pass(REST_MILLIS);
        check(fleet.latest().equals(reached), "the members change after " + SimMachines.text(reached));
        check(cluster.leader().equals(leader), "the leader changes after " + leader);
    }

    private void check(boolean holds, String mistake) {
        if (!holds) {
            throw new SimFailure(mistake + ": " + SimMachines.text(fleet.latest()) + machines.statuses(), null);
        }
    }
}
