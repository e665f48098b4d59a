package io.quorate.testkit.internal.life;

import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import io.quorate.internal.data.InitialCluster;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.MemoryStorage;
import io.quorate.testkit.sim.SimNeighbour;
import io.quorate.testkit.sim.SimNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps of a {@link Life} in which another cluster answers at the addresses of the clients. No client may follow it. */
final class LifeNeighbours {
    /** Outlasts the longest pause before a client knocks at the addresses that it was given. */
    private static final long LONGEST_STAY_MILLIS = 9_000;

    private static final long LONGEST_OUTAGE_MILLIS = 3_000;
    private static final int RECONNECTIONS = 4;

    private final Life life;

    LifeNeighbours(Life life) {
        this.life = life;
    }

    /** Restores a backup on a machine that the cluster does not need, and whose address a client was given. */
    boolean restoreBeside() {
        Optional<Path> backup = life.disasters.anyBackup();
        Optional<NodeId> place = backup.flatMap(any -> freeAddress());
        if (place.isEmpty()) {
            return false;
        }
        boolean isCopy = life.choices.chance(0.5);
        SimNeighbour staging = new SimNeighbour(life.cluster.world, isCopy ? "a copy" : "a restored cluster");
        SimDisasters.restore(backup.get(), addEmptyNode(staging, "staging", place.get()), life.choices, isCopy);
        life.tell("restores a backup at " + place.get() + (isCopy ? " as a copy" : ""));
        return runBeside(staging, isCopy);
    }

    /** Forms an unrelated cluster with the same name, at such an address. */
    boolean startNamesake() {
        Optional<NodeId> place = freeAddress();
        if (place.isEmpty()) {
            return false;
        }
        SimNeighbour namesake = new SimNeighbour(life.cluster.world, "an unrelated cluster with the same name");
        addEmptyNode(namesake, life.cluster.name, place.get());
        life.tell("another cluster with the same name forms at " + place.get());
        return runBeside(namesake, true);
    }

    private SimNode addEmptyNode(SimNeighbour neighbour, String cluster, NodeId place) {
        NodeId name = NodeId.of("s1");
        InitialCluster file = new InitialCluster(
                cluster, life.latest().protocol(), new TreeMap<>(Map.of(name, place + ":7400")), Quorums.majority(1));
        return neighbour.add(life.members().get(0), new SimNode.Blueprint(name, file, place, new MemoryStorage()));
    }

    /** Returns an address of a client at which no process runs. If there is none, stops a machine that is not needed. */
    private Optional<NodeId> freeAddress() {
        List<NodeId> given = life.service.givenAddresses();
        Optional<NodeId> free = given.stream()
                .filter(place -> !life.cluster.world.network.isTaken(place))
                .findFirst();
        Optional<SimNode> spare = life.members().stream()
                .filter(member -> free.isEmpty() && given.contains(member.place) && life.trouble.canSpare(member))
                .findFirst();
        spare.ifPresent(member -> life.machines.stop(List.of(member)));
        return free.or(() -> spare.map(member -> member.place));
    }

    /** Recovers the cluster. Then the other members return, and serve as the old cluster, because they do not reach the new one. */
    boolean returnOldMajority() {
        SimNode survivor = life.choices.any(life.members());
        List<SimNode> others =
                life.members().stream().filter(member -> member != survivor).toList();
        if (!SmallestQuorum.hasQuorum(
                life.latest(), voter -> others.stream().map(SimMachines::member).anyMatch(voter::equals))) {
            return false;
        }
        SimNeighbour old = new SimNeighbour(life.cluster.world, "the majority from before the recovery");
        life.machines.stop(life.machines.all());
        others.forEach(member -> old.add(member, member.blueprint()));
        if (!life.disasters.recover(survivor, Optional.empty())) {
            return false;
        }
        life.majority.allServe();
        life.tell("the old majority " + SimMachines.places(others) + " returns");
        boolean wasGreeted = runBeside(old, true);
        // A single node leaves nothing to recover, and has no other quorums.
        boolean needsSeveral = life.plan.has(Ingredient.RECOVERY) || life.plan.has(Ingredient.QUORUMS);
        if (needsSeveral && !life.plan.has(Ingredient.AUTOPILOT)) {
            life.majority.allServe();
            life.changes.growFromOneNode();
        }
        return wasGreeted;
    }

    /**
     * Lets the clients search for a node again and again.
     *
     * @param isNoSuccessor true if they must not follow even while their own cluster is down
     * @return true if a client has met the neighbour
     */
    private boolean runBeside(SimNeighbour neighbour, boolean isNoSuccessor) {
        life.service.learnOf(neighbour);
        neighbour.start();
        life.waitFor(neighbour::serves, HealthyMajority.SERVES_MILLIS);
        life.pass(life.choices.below(LONGEST_STAY_MILLIS));
        for (int left = RECONNECTIONS; left > 0; left--) {
            life.service.reconnect();
            life.pass(life.choices.between(100, 500));
        }
        if (isNoSuccessor) {
            List<SimNode> present = life.machines.present();
            life.tell("the cluster is down");
            life.machines.stop(present);
            life.pass(life.choices.below(LONGEST_OUTAGE_MILLIS));
            life.machines.heal(present);
        }
        neighbour.end();
        return neighbour.wasGreeted();
    }
}
