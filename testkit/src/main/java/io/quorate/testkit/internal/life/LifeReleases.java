package io.quorate.testkit.internal.life;

import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.testkit.internal.life.RoutineOracle.Impact;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimRelease;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The roll-outs of a {@link Life}, as docs/upgrades.md and docs/databases.md describe them, and the advice of the nodes. */
final class LifeReleases {
    private static final long CLOSE_MILLIS = 10_000;
    private static final long TIMEOUT_MILLIS = 5_000;

    private final Life life;
    /** The last release that exists. */
    private final int last;
    /** The release of new machines. */
    private int wanted = 1;

    private int newest = 1;
    private boolean isStored;
    private long lastAdvice = -1;

    LifeReleases(Life life, int last) {
        this.last = last;
        this.life = life;
        life.cluster.world.atSetUp = this::setUp;
    }

    private void setUp(SimNode machine) {
        life.service.install(machine, wanted);
        if (isStored) {
            machine.installStore();
        }
    }

    /** Upgrades all machines, or the first few. Some upgrades skip a release. */
    boolean upgrade() {
        boolean isUneven = life.machines.all().stream().anyMatch(machine -> releaseOf(machine) < wanted);
        if (wanted == last && !isUneven) {
            return false;
        }
        if (!isUneven) {
            wanted = Math.min(wanted + (life.choices.chance(0.2) ? 2 : 1), last);
        }
        List<SimNode> older = machines(machine -> releaseOf(machine) < wanted);
        boolean isWhole = life.choices.chance(0.75);
        rollOut(isWhole ? older : older.subList(0, (older.size() + 1) / 2), "release " + wanted, this::install);
        if (isWhole && life.trouble.happened().isEmpty()) {
            awaitVersion();
        }
        return true;
    }

    void upgradeToTheLast() {
        wanted = last;
        rollOut(machines(machine -> releaseOf(machine) < last), "release " + wanted, this::install);
        life.majority.allServe();
    }

    /** A member that is absent delays the switch. One that has failed has used up the versions before its own, too. */
    void awaitVersion() {
        int version = Math.min(life.service.versionOf(wanted), life.service.versionOf(newest));
        life.must(
                () -> "version " + version + " comes into force; " + notes(),
                () -> life.members().size() < life.latest().members().size() || inForce() >= version);
    }

    private String notes() {
        try {
            return String.join(
                    "; ",
                    SimOperator.at(life.cluster, life.members().get(0).place.text())
                            .status()
                            .notes());
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    int inForce() {
        return life.machines.all().stream()
                .flatMap(machine -> machine.replicaStatus().stream())
                .mapToInt(ReplicaStatus::version)
                .max()
                .orElse(1);
    }

    /** Takes a release back before its version is in force. If there is none, one machine is upgraded first. */
    boolean rollBack() {
        if (oldestPossible() > 1 && life.choices.chance(0.5)) {
            return rollBackTooLate();
        }
        int earlier = oldestPossible();
        if (earlier == last || life.latest().members().size() < 2) {
            return false;
        }
        if (machines(machine -> releaseOf(machine) > earlier).isEmpty()) {
            wanted = earlier + 1;
            restart(life.choices.any(life.members()), "release " + wanted + " for a while", this::install);
            life.majority.allServe();
        }
        wanted = earlier;
        rollOut(machines(machine -> releaseOf(machine) > earlier), "release " + earlier + " again", this::install);
        return true;
    }

    /** Returns the oldest release that has the version in force. */
    private int oldestPossible() {
        return IntStream.rangeClosed(1, newest)
                .filter(release -> life.service.versionOf(release) >= inForce())
                .findFirst()
                .orElse(newest);
    }

    /** The node is degraded, and says so. The others go on. */
    private boolean rollBackTooLate() {
        int needed = oldestPossible();
        SimNode machine = life.choices.any(life.members());
        restart(machine, "an earlier release, too late", one -> life.service.install(one, needed - 1));
        life.must(() -> machine.place + " asks for its release", () -> releaseOf(machine) >= needed);
        life.trouble.strike();
        return true;
    }

    boolean moveToDatabase() {
        List<SimNode> inMemory = machines(machine -> !machine.isStored());
        isStored = true;
        boolean isWhole = life.choices.chance(0.75);
        rollOut(
                isWhole ? inMemory : inMemory.subList(0, (inMemory.size() + 1) / 2),
                "a database",
                SimNode::installStore);
        return !inMemory.isEmpty();
    }

    private List<SimNode> machines(Predicate<SimNode> chosen) {
        List<SimNode> all = life.machines.all().stream().filter(chosen).toList();
        return life.choices.some(all, all.size());
    }

    private int releaseOf(SimNode machine) {
        return life.service.releaseOf(machine);
    }

    private void install(SimNode machine) {
        newest = Math.max(newest, wanted);
        life.service.install(machine, wanted);
    }

    /** The trouble of the step comes directly after one of the starts. */
    private void rollOut(List<SimNode> machines, String what, Consumer<SimNode> install) {
        boolean staysUp = life.members().stream().allMatch(life.trouble::canSpare);
        life.routine.watch(staysUp && !migrates() ? Impact.ELECTION : Impact.OUTAGE);
        long troubled = life.choices.below(Math.max(1, machines.size()));
        for (SimNode machine : machines) {
            life.service.beforeTrouble();
            restart(machine, what, install);
            if (troubled-- == 0) {
                life.pass(life.choices.below(300));
                life.trouble.strike();
            }
            life.waitFor(
                    () -> !life.members().contains(machine)
                            || machine.replicaStatus()
                                    .filter(ReplicaStatus::canServe)
                                    .isPresent(),
                    life.timeout(TIMEOUT_MILLIS));
        }
    }

    private boolean migrates() {
        return isStored || life.plan.has(Ingredient.MIGRATIONS);
    }

    /** A machine that is down gets the release for its next start. */
    void restart(SimNode machine, String what, Consumer<SimNode> install) {
        life.tell(machine.place + " gets " + what);
        Optional<SimNode.Life> before = machine.life();
        life.cluster.world.claims.disturbed();
        machine.close();
        life.cluster.runUntil(() -> before.isEmpty() || !machine.life().equals(before), CLOSE_MILLIS);
        machine.crash();
        install.accept(machine);
        if (before.isPresent()) {
            machine.start();
        }
    }

    // Advice

    /** Does what the health of each node asks for: it upgrades or corrects the node. */
    void followAdvice() {
        for (SimNode machine : life.machines.all()) {
            Optional<Health> health = machine.replicaStatus().map(ReplicaStatus::health);
            if (health.filter(own -> own.detail().contains(SimRelease.NEEDS_STORE))
                    .isPresent()) {
                life.tell(machine.place + " is degraded, and gets a database");
                life.reach.count("advice to move");
                restartAtOnce(machine, SimNode::installStore);
            } else if (health.filter(LifeReleases::asksForUpgrade).isPresent()) {
                life.check(
                        releaseOf(machine) < newest, () -> machine.place + " asks for a release that does not exist");
                wanted = Math.max(wanted, releaseOf(machine) + 1);
                life.tell(machine.place + " is degraded, and gets release " + wanted);
                life.reach.count("advice to upgrade");
                life.disasters.backUpDegraded(machine);
                restartAtOnce(machine, this::install);
            } else if (health.filter(LifeReleases::asksForCorrection).isPresent()) {
                life.tell(machine.place + " is degraded, and gets the correction");
                life.reach.count("advice to correct");
                life.cluster.world.claims.disturbed();
                restartAtOnce(machine, any -> {});
            }
        }
    }

    void restartAtOnce(SimNode machine, Consumer<SimNode> install) {
        machine.crash();
        install.accept(machine);
        machine.start();
        lastAdvice = life.cluster.world.scheduler.now();
    }

    private static boolean asksForUpgrade(Health health) {
        return health.state() == Health.State.DEGRADED && health.detail().contains("upgrade this node");
    }

    private static boolean asksForCorrection(Health health) {
        return health.state() == Health.State.DEGRADED && health.detail().contains(Ledger.CORRECTED_BUG);
    }

    /** True if the operator has killed a process since a time, so that a call may never end. */
    boolean hasRestartedSince(long micros) {
        return lastAdvice > micros;
    }
}
