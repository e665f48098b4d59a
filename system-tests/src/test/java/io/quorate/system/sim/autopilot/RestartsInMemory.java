package io.quorate.system.sim.autopilot;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimFailure;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.sim.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One seed of {@link HalfAliveSeedsTest}: any nodes restart with empty logs, at random intervals, and there is no partition. No second
 * cluster may form while a member has data. A surviving majority must serve again, and the simulator checks its history. After a lost
 * majority, the survivors restart too, and the nodes must form a new cluster by themselves.
 */
final class RestartsInMemory {
    private static final int VOTERS = 3;
    private static final long STEP_MILLIS = 50;
    private static final long TIMEOUT_MILLIS = 60_000;

    private final Randomness random;
    private final SimWorld world;
    private final Fleet fleet;
    private final SimCluster cluster;
    private final List<NodeId> names;
    private final SortedMap<NodeId, String> firstMembers = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private boolean hasLostMajority;
    private Optional<Configuration> lostGenesis = Optional.empty();
    private boolean hasLostHistory;
    private int commands;

    RestartsInMemory(SimSetup setup) {
        random = Randomness.of(setup.seed(), "restarts in memory");
        long redialMillis = random.any(List.of(1_000L, 1_000L, 1_000L, 5_000L));
        names = IntStream.rangeClosed(1, VOTERS + random.any(List.of(0, 2, 2, 3)))
                .mapToObj(number -> NodeId.of("n" + number))
                .toList();
        names.subList(0, VOTERS).forEach(name -> firstMembers.put(name, name + ":7400"));
        // With a higher priority, the later nodes take the votes from the first members.
        int laterPriority = random.any(List.of(1, 2));
        story.add(
                "seed " + setup.seed() + ": " + names + ", redial " + redialMillis + " ms, priority " + laterPriority);
        world = SimWorld.ofLedger(setup);
        world.forgetsLogs = true;
        world.network.redialMicros = 1_000L * redialMillis;
        fleet = new Fleet(
                world,
                List.of(),
                name -> Fleet.settings(VOTERS, "", firstMembers.containsKey(NodeId.of(name)) ? 1 : laterPriority));
        cluster = fleet.cluster;
    }

    /** Returns a finding with its story, or an empty text. */
    String run() {
        try {
            names.subList(VOTERS, names.size()).forEach(this::start);
            awaitService();
            runFor(random.below(15_000));
            for (int round = 0; round < 3; round++) {
                restart(
                        random.chance(0.3)
                                ? names.subList(0, VOTERS)
                                : random.some(names, (int) random.between(1, names.size())));
                if (hasLostMajority) {
                    runFor(random.below(12_000));
                    restartSurvivors();
                }
                awaitService();
            }
            if (!hasLostHistory) {
                cluster.checkHistory();
            }
            return "";
        } catch (SimFailure e) {
            return String.join("\n  ", story) + "\n  " + e.finding() + "\n  " + fleet.machines.statuses();
        }
    }

    /** Restarts the nodes that still belong to a cluster whose majority is lost, one by one. */
    private void restartSurvivors() {
        List<SimNode> survivors = withData().toList();
        boolean isNew = survivors.stream().anyMatch(node -> !genesis(node).equals(lostGenesis));
        if (!isNew) {
            restart(survivors.stream().map(machine -> machine.id).toList());
        }
        hasLostMajority = false;
    }

    private void restart(List<NodeId> victims) {
        long gap = random.any(List.of(1L, 500L, 4_000L));
        long downtime = random.any(List.of(1L, 1_500L, 4_000L));
        long end = cluster.nowMillis();
        for (NodeId victim : victims) {
            long stop = end + random.below(gap);
            cluster.at(stop, () -> stop(victim));
            cluster.at(stop + 1 + downtime / 2 + random.below(downtime), () -> start(victim));
            end = stop;
        }
        runFor(end + 2 * downtime + STEP_MILLIS - cluster.nowMillis());
    }

    private void stop(NodeId name) {
        story.add(cluster.nowMillis() + " ms: " + name + " stops");
        List<Configuration> known = withData()
                .flatMap(node -> node.replicaStatus().flatMap(ReplicaStatus::configuration).stream())
                .toList();
        Optional<Configuration> genesis = withData().findFirst().flatMap(RestartsInMemory::genesis);
        fleet.machines.all().stream().filter(node -> node.id.equals(name)).forEach(fleet.machines::lose);
        if (known.stream().anyMatch(one -> lacksMajority(one.voters()) || lacksMajority(one.leaving()))) {
            hasLostMajority = true;
            lostGenesis = genesis;
            hasLostHistory = true;
            world.losesData();
        }
    }

    private boolean lacksMajority(List<Member> voters) {
        return !voters.isEmpty() && 2 * fleet.machines.present(voters).size() <= voters.size();
    }

    private void start(NodeId name) {
        story.add(cluster.nowMillis() + " ms: " + name + " starts");
        fleet.machines.start(name, name, firstMembers);
    }

    private Stream<SimNode> withData() {
        return fleet.machines.all().stream()
                .filter(node -> node.running() && genesis(node).isPresent());
    }

    private void awaitService() {
        BooleanSupplier allServe = () -> fleet.machines.all().stream().allMatch(Fleet::serves);
        for (long end = cluster.nowMillis() + TIMEOUT_MILLIS; !allServe.getAsBoolean(); runFor(STEP_MILLIS)) {
            if (cluster.nowMillis() > end) {
                throw new SimFailure("the nodes do not serve again", null);
            }
        }
        story.add(cluster.nowMillis() + " ms: all serve");
    }

    private void runFor(long millis) {
        for (long end = cluster.nowMillis() + millis; cluster.nowMillis() < end; cluster.runFor(STEP_MILLIS)) {
            if (withData().map(RestartsInMemory::genesis).distinct().count() > 1) {
                throw new SimFailure("a second cluster has formed", null);
            }
            if (!hasLostHistory && random.chance(0.1)) {
                random.some(withData().filter(Fleet::serves).toList(), 1)
                        .forEach(node -> cluster.propose(node.id.text(), "c" + ++commands));
            }
        }
    }

    /** Returns the first configuration of the cluster to which a machine's directory belongs. */
    private static Optional<Configuration> genesis(SimNode machine) {
        return machine.disk.cell(Cell.IDENTITY).map(IdentityFormat::identity).flatMap(Identity::genesis);
    }
}
