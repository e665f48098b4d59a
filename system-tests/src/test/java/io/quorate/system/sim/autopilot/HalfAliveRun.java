package io.quorate.system.sim.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Metric;
import io.quorate.spi.support.Randomness;
import io.quorate.system.sim.autopilot.HalfAliveNodes.Trouble;
import io.quorate.testkit.internal.life.SimMachines;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** One seed of {@link HalfAliveSeedsTest}: nodes start and faults begin, the cluster comes to rest, and then voters stop. */
final class HalfAliveRun {
    private static final long STEP_MILLIS = 100;
    private static final long COMMAND_MILLIS = 500;
    private static final long STEADY_MILLIS = 10_000;
    /** The time after the last fault in which the autopilot must have taken its last step. */
    private static final long SETTLED_MILLIS = 8 * Fleet.REPLACE_AFTER_MILLIS + 2 * STEADY_MILLIS;

    private final long seed;
    private final Randomness random;
    private final HalfAliveNodes nodes;
    private final Fleet fleet;
    private final SimCluster cluster;
    private final ToleranceOracle oracle;

    private int judged;
    private Optional<String> leader;
    private long lastChange;
    private long nextCommand;
    private int commands;
    private long lastFault = -ToleranceOracle.NOTICED_MILLIS;
    private boolean hasLastFaultHitVoters = true;
    /** The wiped nodes whose replacement nothing has disturbed yet. */
    private int undisturbed;

    HalfAliveRun(SimSetup setup) {
        seed = setup.seed();
        random = Randomness.of(seed, "half alive run");
        nodes = new HalfAliveNodes(setup);
        fleet = nodes.fleet;
        cluster = fleet.cluster;
        oracle = new ToleranceOracle(nodes);
        leader = cluster.leader();
        nodes.tell(SimMachines.text(fleet.latest()));
    }

    /** Returns a finding with its story, or an empty text. */
    String run() {
        try {
            causeTrouble();
            awaitRest();
            proveMetric();
            cluster.checkHistory();
            return "";
        } catch (SimFailure e) {
            return "seed " + seed + ": " + e.finding() + "\n  " + nodes + fleet.machines.statuses();
        }
    }

    private static SimFailure failure(String finding) {
        return new SimFailure(finding, null);
    }

    private void causeTrouble() {
        long further = random.below(4);
        long early = random.chance(0.7) ? further : random.below(further + 1);
        for (int i = 0; i < early; i++) {
            nodes.startAnother();
        }
        runFor(early > 0 && random.chance(0.25) ? STEADY_MILLIS + 2_000 : random.below(3_000));
        long later = further - early;
        long faults = random.between(1, 3);
        while (later + faults > 0) {
            if (random.below(later + faults) < later) {
                later--;
                disturb();
                nodes.startAnother();
            } else {
                faults--;
                beginFault();
            }
            runFor(later + faults == 0 || random.chance(0.3) ? 0 : random.below(8_000));
        }
    }

    private void disturb() {
        oracle.excuse(undisturbed);
        undisturbed = 0;
    }

    /** Begins a fault, if the cluster can spare a victim. */
    private void beginFault() {
        Trouble trouble = random.any(List.of(Trouble.values()));
        int count = trouble == Trouble.WIPED_AND_SWAPPED ? 2 : 1;
        for (int attempt = 0; attempt < 6; attempt++) {
            List<SimNode> victims = random.some(candidates(), count);
            boolean areVoters = nodes.usable(fleet.latest().voters()).containsAll(victims);
            if (victims.size() < count || !nodes.canSpare(victims)) {
                continue;
            }
            if (!areVoters || !hasLastFaultHitVoters) {
                // The leader may promote a standby before it notices its fault. A second fault could then hit a
                // majority.
                runFor(lastFault + ToleranceOracle.NOTICED_MILLIS - cluster.nowMillis());
                areVoters = nodes.usable(fleet.latest().voters()).containsAll(victims);
            }
            if (nodes.canSpare(victims)) {
                disturb();
                nodes.begin(trouble, victims);
                undisturbed = trouble == Trouble.WIPED ? 1 : 0;
                oracle.excuse(trouble == Trouble.WIPED_AND_SWAPPED ? 2 : 0);
                lastFault = cluster.nowMillis();
                hasLastFaultHitVoters = areVoters;
                return;
            }
        }
    }

    private List<SimNode> candidates() {
        return nodes.usable(
                random.chance(0.6) ? fleet.latest().voters() : fleet.latest().members());
    }

    private void runFor(long millis) {
        runUntil(() -> false, millis);
    }

    /** Runs the cluster under a light load, and judges each decided configuration. */
    private boolean runUntil(BooleanSupplier done, long millis) {
        long end = cluster.nowMillis() + millis;
        while (!done.getAsBoolean()) {
            if (cluster.nowMillis() >= end) {
                return false;
            }
            if (cluster.nowMillis() >= nextCommand) {
                nextCommand = cluster.nowMillis() + COMMAND_MILLIS;
                propose();
            }
            cluster.runFor(Math.min(STEP_MILLIS, end - cluster.nowMillis()));
            observe();
        }
        return true;
    }

    private void propose() {
        List<SimNode> serving = serving();
        if (!serving.isEmpty()) {
            cluster.propose(random.any(serving).id.text(), "c" + ++commands);
        }
    }

    private List<SimNode> serving() {
        return nodes.usable(fleet.latest().members()).stream()
                .filter(Fleet::serves)
                .toList();
    }

    private void observe() {
        List<Configuration> decided = cluster.world.safety.configurations();
        while (judged < decided.size()) {
            Configuration next = decided.get(judged++);
            lastChange = cluster.nowMillis();
            if (!next.isJoint()) {
                nodes.tell(SimMachines.text(next));
            }
            oracle.faultOfStep(next).ifPresent(finding -> {
                throw failure(finding);
            });
        }
        Optional<String> now = cluster.leader();
        if (!now.equals(leader)) {
            leader = now;
            lastChange = cluster.nowMillis();
            now.ifPresent(name -> nodes.tell(name + " leads"));
        }
    }

    /** Waits for the best configuration. In every fourth seed, it must then last longer than a standby needs to get steady. */
    private void awaitRest() {
        long quiet = random.chance(0.75) ? 2_000 : random.chance(0.9) ? STEADY_MILLIS + 2_000 : 4 * STEADY_MILLIS;
        lastChange = cluster.nowMillis();
        BooleanSupplier rests = () -> cluster.nowMillis() - lastChange >= quiet
                && cluster.nowMillis() - lastFault >= Fleet.REPLACE_AFTER_MILLIS + 3_000
                && oracle.shortfall().isEmpty();
        if (!runUntil(rests, SETTLED_MILLIS + quiet)) {
            throw failure(oracle.shortfall().orElse("the configuration or the leader does not come to rest"));
        }
    }

    /** Returns {@code quorate_failure_tolerance} of the usable members that serve. */
    private Map<String, Integer> claims() {
        Map<String, Integer> claims = new TreeMap<>();
        serving()
                .forEach(machine -> claims.put(machine.id.text(), (int)
                        machine.replica().orElseThrow().metrics().value(Metric.FAILURE_TOLERANCE)));
        return claims;
    }

    private void proveMetric() {
        Configuration present = fleet.latest();
        int min = oracle.ofNodes(present.voters(), cluster.nowMillis());
        if (nodes.freezeLoops()) {
            runUntil(() -> claims().values().stream().allMatch(claim -> claim == min), ToleranceOracle.NOTICED_MILLIS);
        }
        // Two nodes that have moved meet only after the change. Each then probes the other's old address for 3 s, and
        // rightly omits it.
        if (claims().values().stream().anyMatch(claim -> claim < min)) {
            runUntil(() -> claims().values().stream().allMatch(claim -> claim >= min), 5_000);
        }
        Map<String, Integer> claims = claims();
        if (claims.values().stream().anyMatch(claim -> claim < min)) {
            throw failure("the metric is " + claims + ", although " + min + " voters may fail");
        }
        int max = claims.values().stream().max(Integer::compare).orElse(0);
        List<SimNode> stopped = random.some(nodes.usable(present.voters()), max);
        fleet.machines.stop(stopped);
        nodes.tell("the metric is " + claims + ", so " + SimMachines.places(stopped) + " stop");
        List<Operation> asked = new ArrayList<>();
        for (int i = 0; i < 20 && asked.stream().noneMatch(Operation::isDecided); i++) {
            random.some(nodes.usable(present.voters()), 1)
                    .forEach(voter -> asked.add(cluster.propose(voter.id.text(), "c" + ++commands)));
            cluster.runUntil(() -> asked.stream().anyMatch(Operation::isDecided), COMMAND_MILLIS);
        }
        // A change of the voters cannot help, because the present ones would have to decide it.
        if (asked.stream().noneMatch(Operation::isDecided)) {
            throw failure("the metric is too high: the other voters decide no command");
        }
    }
}
