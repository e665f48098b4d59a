package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.FaultPlan;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNetwork;
import io.quorate.testkit.sim.SimNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults of a {@link Life}: between its steps, and in the middle of them. */
final class LifeTrouble {
    private static final int MAX_FORMER_MACHINES = 2;
    private static final int MAX_MACHINES = 7;
    private static final int MAX_FAULTS = 8;
    private static final int MANY_WRITES = 70;

    private final Life life;
    /** The trouble of the present step, until it has begun. */
    private Optional<Ingredient> expected = Optional.empty();

    private Optional<Ingredient> happened = Optional.empty();
    private long faultsEnd;
    private long earlierFaultsEnd = Long.MIN_VALUE;

    LifeTrouble(Life life) {
        this.life = life;
    }

    /** Lets absent machines return, makes another one absent, and ends some of the removed ones. */
    void comeAndGo() {
        Randomness random = life.choices;
        boolean hasAbsences = life.plan.has(Ingredient.ABSENCES);
        List<SimNode> lost = switchSomeOff();
        List<SimNode> back = life.machines.absent().stream()
                .filter(any -> !hasAbsences || random.chance(0.3))
                .toList();
        life.machines.heal(back);
        if (!lost.isEmpty() || !back.isEmpty()) {
            life.tell("switched off: " + SimMachines.places(lost) + ", back: " + SimMachines.places(back));
            life.majority.allServe();
        }
        SimNode victim = random.any(life.members());
        if (hasAbsences) {
            beginAbsence(victim);
        }
        life.pass(hasAbsences && random.chance(0.2) ? duration() : random.below(500));
        life.majority.allServe();
    }

    private List<SimNode> switchSomeOff() {
        List<SimNode> all = life.machines.all();
        // The autopilot would make each of them a member again.
        boolean isCrowded = all.size() > MAX_MACHINES && life.plan.has(Ingredient.AUTOPILOT);
        List<SimNode> former = all.stream()
                .filter(machine -> !SimMachines.isIn(life.latest(), machine)
                        || (isCrowded && !life.latest().isVoter(machine.id)))
                .toList();
        int surplus = Math.max(former.size() - MAX_FORMER_MACHINES, life.choices.chance(0.2) ? 1 : 0);
        List<SimNode> lost = life.choices.some(former, surplus);
        lost.forEach(life.machines::lose);
        return lost;
    }

    private void beginAbsence(SimNode victim) {
        if (life.choices.chance(0.45) && canSpare(victim)) {
            life.reach.saw(Ingredient.ABSENCES);
            takeAway(List.of(victim));
            if (life.choices.chance(0.5)) {
                outrunTheLog();
            }
        } else if (life.choices.chance(0.15)) {
            interrupt(life.machines.present());
        }
    }

    /** Writes more than most logs keep, so that an absent member needs a snapshot. */
    void outrunTheLog() {
        life.majority.allServe();
        for (int left = MANY_WRITES; left > 0; left--) {
            life.majority.askable().stream().findFirst().ifPresent(member -> life.service.propose(member.id.text()));
            life.pass(1);
        }
    }

    /** True if a quorum is present without a machine. The autopilot may change the voters at any time, so it needs all others. */
    boolean canSpare(SimNode machine) {
        Configuration now = life.latest();
        return (!life.plan.has(Ingredient.AUTOPILOT)
                        || life.members().size() == now.members().size())
                && SmallestQuorum.hasQuorum(
                        now,
                        voter -> life.machines.present(List.of(voter)).stream().anyMatch(one -> one != machine));
    }

    /** Makes machines absent until they are healed. */
    void takeAway(List<SimNode> victims) {
        boolean crashes = life.choices.chance(0.5);
        life.tell(SimMachines.places(victims) + (crashes ? " down" : " cut off"));
        if (crashes) {
            life.machines.stop(victims);
        } else {
            life.machines.cut(victims);
        }
    }

    /** Returns the length of a fault. Some outlast every timeout of the runtime: 2, 3, 10, 30 and 60 seconds. */
    private long duration() {
        Randomness random = life.choices;
        long kind = random.below(100);
        if (kind < 50) {
            return random.between(30, 2_000);
        }
        return kind < 98 ? random.between(2_000, kind < 88 ? 5_000 : 14_000) : random.between(30_000, 65_000);
    }

    // The trouble of a step

    void expect(Optional<Ingredient> trouble) {
        expected = trouble;
        happened = Optional.empty();
    }

    boolean isExpected() {
        return expected.isPresent();
    }

    boolean expects(Ingredient trouble) {
        return expected.equals(Optional.of(trouble));
    }

    Optional<Ingredient> happened() {
        return happened;
    }

    /** Begins the trouble of the present step, unless it has none or has had it. Faults and changes go on afterwards. */
    void strike() {
        Optional<Ingredient> now = expected;
        expected = Optional.empty();
        if (now.isPresent() && begin(now.get())) {
            happened = now;
        }
    }

    /** Begins the trouble while a machine is absent that a quorum may need. */
    void strikeWithout(SimNode machine) {
        boolean isHealedByTrouble = expects(Ingredient.SMALLEST_QUORUM);
        strike();
        if (!isHealedByTrouble) {
            life.pass(duration());
            life.machines.heal(List.of(machine));
        }
    }

    private boolean begin(Ingredient trouble) {
        life.service.work();
        if (trouble != Ingredient.FAULTS) {
            life.service.beforeTrouble();
        }
        switch (trouble) {
            case FAULTS -> beginFaults();
            case INTERRUPTION -> interrupt(victims());
            case SMALLEST_QUORUM -> life.majority.smallestQuorumServes(duration());
            case RIVAL -> {
                return life.changes.rival();
            }
            default -> {
                return life.changes.cancel();
            }
        }
        return true;
    }

    /** The newest machine is often the one that the step is about. */
    private List<SimNode> victims() {
        List<SimNode> present = life.machines.present();
        return life.choices.chance(0.4) || present.isEmpty()
                ? present.subList(Math.max(0, present.size() - 1), present.size())
                : life.choices.some(present, (int) life.choices.between(1, present.size()));
    }

    /** Makes some machines absent for a while, during which absent ones may return. */
    private void interrupt(List<SimNode> victims) {
        List<SimNode> back = life.choices.chance(0.5) ? life.machines.absent() : List.of();
        takeAway(victims);
        life.machines.heal(back);
        life.pass(duration());
        life.tell("back: " + SimMachines.places(back) + ", and now " + SimMachines.places(victims));
        life.machines.heal(victims);
    }

    /** Schedules some faults of a {@link FaultPlan}. The first one begins at once, and each one interrupts calls of users. */
    private void beginFaults() {
        Randomness random = life.choices;
        SimCluster cluster = life.cluster;
        long horizon = random.any(List.of(2_100L, 4_000L, 9_000L));
        // A plan needs two names. A fault of a node that is gone does not happen.
        List<String> names =
                Stream.concat(cluster.names().stream(), Stream.of("gone")).toList();
        List<Fault> plan = FaultPlan.withDeadMachines(random.nextLong(), names, horizon, false);
        long begin = cluster.nowMillis();
        long delay = 0;
        for (Fault fault : random.some(plan, (int) random.between(1, MAX_FAULTS))) {
            cluster.at(begin + delay - random.below(4), life.service::work);
            cluster.at(begin + delay - random.below(4), life.service::beforeTrouble);
            cluster.at(begin + delay, () -> begin(withHangingDisks(fault)));
            faultsEnd = Math.max(faultsEnd, begin + delay + fault.forMillis() + fault.strength());
            delay = fault.atMillis();
        }
        cluster.world.speeds.uneven(true);
        if (random.chance(0.2)) {
            Class<?> kind = random.any(SimNetwork.messageKinds());
            life.tell("late are all messages of the kind " + kind.getSimpleName());
            cluster.world.network.delay(Optional.of(kind));
            cluster.world.claims.stormBegins();
            cluster.at(faultsEnd + SimNetwork.LATEST_MILLIS, cluster.world.claims::stormEnds);
        }
        life.service.disturb(faultsEnd - begin);
    }

    /** A plan for a storage in memory has no disks that hang. */
    private static Fault withHangingDisks(Fault fault) {
        return fault.kind() == Fault.Kind.SLOW_DISK && fault.strength() % 2 == 0
                ? new Fault(fault.atMillis(), Fault.Kind.HANG_DISK, fault.forMillis(), fault.targets(), 0)
                : fault;
    }

    /** Begins a fault, unless its node is gone. */
    void begin(Fault fault) {
        faultsEnd = Math.max(faultsEnd, life.cluster.nowMillis() + fault.forMillis());
        List<String> names = life.cluster.names();
        if (fault.targets().stream().allMatch(name -> name.equals(Fault.LEADER) || names.contains(name))) {
            life.tell(fault.kind() + "" + fault.targets() + " for " + fault.forMillis() + " ms");
            life.cluster.begin(fault);
        }
    }

    boolean hasFaults() {
        return faultsEnd > 0;
    }

    /** True if a cut, or the faults of an earlier step, lasted until this time or longer. */
    boolean lastedUntil(long millis) {
        return earlierFaultsEnd >= millis || life.machines.wasCutSince(millis);
    }

    /** Waits for the end of all faults. */
    void end() {
        expected = Optional.empty();
        if (faultsEnd > 0) {
            life.pass(Math.max(0, faultsEnd + 1 - life.cluster.nowMillis()));
            life.cluster.world.speeds.uneven(false);
            life.cluster.world.network.delay(Optional.empty());
            life.machines.supervise();
            earlierFaultsEnd = faultsEnd;
            faultsEnd = 0;
        }
    }
}
