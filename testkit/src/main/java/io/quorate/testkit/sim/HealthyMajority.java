package io.quorate.testkit.sim;

import io.quorate.api.Change;
import io.quorate.api.Change.Progress.Step;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.ReplicaStatus;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.support.BuiltInPolicy.Voters;
import io.quorate.testkit.sim.MemberChanges.Wish;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Checks for one seed that a healthy majority always serves. An operator makes many changes of all kinds, while nodes are
 * absent, and while removed and replaced processes run. A change that no fault interrupts must succeed.
 *
 * <p>At the end, and after some interrupted changes, only a smallest set of nodes is healed with which any Raft or Paxos
 * could go on. Each member in this set must then serve, still serve some seconds later, and the set must accept a new
 * node. All other nodes stay down or cut off, so no well-informed node can help.
 */
public final class HealthyMajority extends RandomScenario {
    private static final int MOST_CHANGES = 6;
    private static final int MOST_FORMER_MACHINES = 2;
    private static final int LONGEST_PAUSE_MILLIS = 300;
    /** Longer than the time for which the runtime trusts a new leader. */
    private static final long LATER_MILLIS = 4_000;

    private static final long SERVES_MILLIS = 30_000;
    private static final long CHANGE_MILLIS = 90_000;

    private final SimMachines machines;
    private final MemberChanges changes;
    private Configuration genesis;
    private final List<Asked> requested = new ArrayList<>();

    private record Asked(SimNode node, SimNode.Life process, Change change, CompletableFuture<Result> result) {
        boolean isOpen() {
            return !result.isDone() && node.life().filter(process::equals).isPresent();
        }
    }

    /**
     * Creates a run before its first event.
     *
     * @param setup the first state of the cluster, with a storage in memory; the run chooses the number of nodes
     * @param others protocols for later epochs
     */
    public HealthyMajority(SimSetup setup, ProtocolFactory... others) {
        super(
                setup.seed(),
                "healthy majority",
                random -> setup.withNodes(random.any(List.of(1, 3, 3, 3, 3, 5)))
                        .withLater(0, others)
                        .changing(random.chance(0.1) ? Voters.STOP_SIGN : Voters.AUTOMATIC));
        machines = new SimMachines(cluster);
        changes = new MemberChanges(cluster, machines, random);
    }

    /**
     * Runs consecutive seeds with one thread for each processor, and stops after the first failure.
     *
     * @param factory the first protocol; used by several threads
     * @param from the first seed
     * @param count the number of seeds
     * @param others protocols for later epochs; used by several threads
     * @return the number of runs that ended early, because no quorum was left
     * @throws SimFailure of the lowest seed that failed, with its steps
     */
    public static int search(ProtocolFactory factory, long from, int count, ProtocolFactory... others) {
        List<Boolean> complete = Seeds.results(
                seed -> SimSetup.swarm(factory, seed), from, count, setup -> new HealthyMajority(setup, others).run());
        return count - (int) complete.stream().filter(Boolean::booleanValue).count();
    }

    /**
     * Runs the seed to its end.
     *
     * @return false if it ended early, because no quorum was left
     * @throws SimFailure with the seed and the steps, after any error
     */
    public boolean run() {
        return play(() -> {
            must(
                    () -> "the cluster forms",
                    () -> machines.all().stream().noneMatch(SimMachines::isBlank),
                    SERVES_MILLIS);
            genesis = machines.all().get(0).disk.epoch().configuration();
            allServe();
            for (long left = random.between(2, MOST_CHANGES); left > 1; left--) {
                comeAndGo();
                if (!change()) {
                    return false;
                }
            }
            comeAndGo();
            if (random.chance(0.3)) {
                leaveAChangeUndecided();
            } else {
                runUntilAnyStep(ask(changes.any(latest())));
            }
            return smallestQuorumServes();
        });
    }

    /** Returns all decided configurations, the first one first. */
    private List<Configuration> decided() {
        List<Configuration> all = new ArrayList<>(List.of(genesis));
        all.addAll(cluster.world.safety.configurations());
        return all;
    }

    private Configuration latest() {
        List<Configuration> later = cluster.world.safety.configurations();
        return later.isEmpty() ? genesis : later.get(later.size() - 1);
    }

    // Between two changes

    /** Lets absent machines return, makes another one absent, and ends some of the removed ones. */
    private void comeAndGo() {
        List<SimNode> former = machines.all().stream()
                .filter(machine -> !SimMachines.isIn(latest(), machine))
                .toList();
        int surplus = Math.max(former.size() - MOST_FORMER_MACHINES, random.chance(0.2) ? 1 : 0);
        List<SimNode> lost = random.some(former, surplus);
        lost.forEach(machines::lose);
        List<SimNode> back =
                machines.absent().stream().filter(any -> random.chance(0.3)).toList();
        machines.heal(back);
        tell("switched off: " + SimMachines.places(lost) + ", back: " + SimMachines.places(back));
        allServe();
        SimNode victim = random.any(machines.present(latest().members()));
        if (random.chance(0.45) && hasQuorumWithout(victim)) {
            strike(List.of(victim));
        } else if (random.chance(0.15)) {
            List<SimNode> present =
                    machines.all().stream().filter(machines::isPresent).toList();
            strike(present);
            pass(duration());
            machines.heal(present);
        }
        pass(random.chance(0.2) ? duration() : random.below(500));
        allServe();
    }

    private boolean hasQuorumWithout(SimNode machine) {
        return SmallestQuorum.hasQuorum(
                latest(), voter -> machines.present(List.of(voter)).stream().anyMatch(one -> one != machine));
    }

    private void strike(List<SimNode> victims) {
        boolean crashes = random.chance(0.5);
        tell(SimMachines.places(victims) + (crashes ? " down" : " cut off"));
        if (crashes) {
            victims.forEach(SimNode::crash);
        } else {
            machines.cut(victims);
        }
    }

    /** Returns the length of a fault. Some outlast every timeout of the runtime: 2, 3, 10, 30 and 60 seconds. */
    private long duration() {
        long kind = random.below(100);
        if (kind < 50) {
            return random.between(30, 2_000);
        }
        return kind < 98 ? random.between(2_000, kind < 88 ? 5_000 : 14_000) : random.between(30_000, 65_000);
    }

    private void pass(long millis) {
        serve(millis, LONGEST_PAUSE_MILLIS, () -> false);
    }

    // Changes

    /** Makes one change. Returns false if no quorum is left. */
    private boolean change() {
        long kind = random.below(100);
        if (kind < 6) {
            recover();
        } else if (kind < 10) {
            countOnADeadVoter();
        } else if (kind < 70) {
            succeed(changes.any(latest()));
        } else {
            runUntilAnyStep(ask(changes.any(latest())));
            if (kind >= 88) {
                return smallestQuorumServes();
            }
            interrupt();
        }
        allServe();
        return true;
    }

    private Asked ask(Wish wish) {
        // The wish may have stopped or moved a member.
        awaitAgreement();
        SimNode node = random.any(machines.present(latest().members()));
        tell("asks " + node.place + " for " + wish.what());
        must(
                () -> SimMachines.places(wish.newcomers()) + " wait at " + node.place,
                () -> wish.newcomers().stream().allMatch(machine -> MemberChanges.waitsAt(node, machine)),
                SERVES_MILLIS);
        return follow(node, wish.request().apply(node.replica().orElseThrow()));
    }

    private Asked follow(SimNode node, Change change) {
        // A change may remove a node that has just claimed to serve.
        change.onProgress(progress -> cluster.world.claims.disturbed());
        CompletableFuture<Result> result = change.result().toCompletableFuture();
        var unused = result.thenAccept(end -> tell(node.place + " answers "
                + (end instanceof Result.Done done ? SimMachines.text(done.configuration()) : end)));
        Asked asked = new Asked(node, node.life().orElseThrow(), change, result);
        requested.add(asked);
        return asked;
    }

    private void succeed(Wish wish) {
        Asked asked = ask(wish);
        serve(CHANGE_MILLIS, LONGEST_PAUSE_MILLIS, asked.result::isDone);
        must(
                () -> "a change without a fault succeeds: " + asked.change.progress(),
                () -> asked.result.getNow(null) instanceof Result.Done,
                0);
    }

    private void runUntilAnyStep(Asked asked) {
        Step step = random.any(List.of(Step.values()));
        long end = cluster.nowMillis() + random.below(8_000);
        while (asked.isOpen() && asked.change.progress().step().compareTo(step) < 0 && cluster.nowMillis() < end) {
            cluster.runFor(1);
        }
        cluster.runFor(random.below(random.any(List.of(3L, 30L, 600L))));
    }

    /** Lets the leader append a configuration that no other node gets. */
    private void leaveAChangeUndecided() {
        List<SimNode> present = machines.present(latest().members());
        SimNode leader = present.stream()
                .filter(one -> one.replicaStatus().orElseThrow().leader().equals(Optional.of(one.id)))
                .findFirst()
                .orElse(present.get(0));
        tell(leader.place + " is cut off, and changes the metadata");
        machines.cut(List.of(leader));
        follow(leader, leader.replica().orElseThrow().reconfigure(latest().withMetadata(Map.of("note", "undecided"))));
        cluster.runFor(50);
    }

    /** Makes some machines absent for a while, during which absent ones may return. */
    private void interrupt() {
        List<SimNode> present =
                machines.all().stream().filter(machines::isPresent).toList();
        List<SimNode> victims = random.chance(0.4)
                ? present.subList(present.size() - 1, present.size())
                : random.some(present, (int) random.between(1, present.size()));
        List<SimNode> back = random.chance(0.5) ? machines.absent() : List.of();
        strike(victims);
        tell("back: " + SimMachines.places(back));
        machines.heal(back);
        pass(duration());
        machines.heal(victims);
    }

    /** Asks for voters that need one which has just died. The others must go on. */
    private void countOnADeadVoter() {
        List<SimNode> two = random.some(machines.present(latest().voters()), 2);
        if (two.size() == 2 && hasQuorumWithout(two.get(1))) {
            strike(List.of(two.get(1)));
            cluster.runFor(random.below(2_500));
            tell("asks " + two.get(0).place + " for the voters " + SimMachines.places(two));
            Configuration wanted =
                    latest().withVoters(two.get(0).id.text(), two.get(1).id.text());
            Asked asked = follow(two.get(0), two.get(0).replica().orElseThrow().reconfigure(wanted));
            pass(2_000);
            asked.change.cancel();
        }
    }

    /** Loses all machines but one member, and recovers the cluster from that one. */
    private void recover() {
        SimNode survivor = random.any(machines.present(latest().members()));
        machines.all().stream().filter(machine -> machine != survivor).forEach(machines::lose);
        survivor.crash();
        cluster.name(survivor);
        tell("only " + survivor.place + " survives: " + SimRecovery.of(cluster, List.of(survivor.id.text())));
        machines.succeed(survivor);
    }

    // The checks

    /** Returns false if no quorum is left. */
    private boolean smallestQuorumServes() {
        machines.cut(machines.all());
        boolean isPowerCut = random.chance(0.25);
        List<SimNode> down = machines.all().stream()
                .filter(any -> isPowerCut || random.chance(0.5))
                .toList();
        down.forEach(SimNode::crash);
        tell("all are cut off, and " + SimMachines.places(down) + " down");
        pass(duration());
        Optional<List<SimNode>> quorum = new SmallestQuorum(decided()).among(machines.all(), random);
        if (quorum.isEmpty()) {
            return false;
        }
        tell("heals only " + SimMachines.places(quorum.get()) + " for " + SimMachines.text(latest()));
        machines.heal(quorum.get());
        allServe();
        pass(LATER_MILLIS);
        allServe();
        succeed(changes.newLearner(latest()));
        allServe();
        return true;
    }

    /** Waits until the present members have ended their changes, and each present member decides a command. */
    private void allServe() {
        must(
                () -> "the change ends: " + openChange().orElseThrow().change.progress(),
                () -> openChange().isEmpty(),
                CHANGE_MILLIS);
        awaitAgreement();
        List<Operation> commands = new ArrayList<>();
        must(() -> "each present member decides a command: " + commands, () -> allDecide(commands), SERVES_MILLIS);
        awaitAgreement();
    }

    private Optional<Asked> openChange() {
        return requested.stream()
                .filter(Asked::isOpen)
                .filter(asked -> machines.present(latest().members()).contains(asked.node))
                .findFirst();
    }

    /** Proposes again after a failure: a node that continues from a snapshot cannot know the results of its commands. */
    private boolean allDecide(List<Operation> commands) {
        machines.name(latest());
        commands.removeIf(command -> command.outcome().isPresent() && !command.isDecided());
        boolean all = true;
        for (SimNode member : machines.present(latest().members())) {
            Optional<Operation> own = commands.stream()
                    .filter(command -> command.node().equals(member.id))
                    .findFirst();
            if (own.isEmpty()) {
                commands.add(cluster.propose(member.id.text(), command("s")));
            }
            all &= own.filter(Operation::isDecided).isPresent();
        }
        return all;
    }

    private void awaitAgreement() {
        must(() -> "each present member serves with " + SimMachines.text(latest()), this::agree, SERVES_MILLIS);
    }

    private boolean agree() {
        Configuration latest = latest();
        List<SimNode> members = machines.present(latest.members());
        List<Member> present = members.stream().map(SimMachines::member).toList();
        return !latest.isJoint()
                && SmallestQuorum.hasQuorum(latest, present::contains)
                && members.stream()
                        .allMatch(member -> member.replicaStatus()
                                .filter(status -> serves(status, latest, members))
                                .isPresent());
    }

    private static boolean serves(ReplicaStatus status, Configuration latest, List<SimNode> members) {
        return status.canServe()
                && status.decided() >= latest.id()
                && status.configuration().filter(own -> own.id() == latest.id()).isPresent()
                && members.stream().anyMatch(member -> status.leader().equals(Optional.of(member.id)));
    }

    private void must(Supplier<String> what, BooleanSupplier done, long maxMillis) {
        long end = cluster.nowMillis() + maxMillis;
        while (!done.getAsBoolean()) {
            if (cluster.nowMillis() >= end) {
                throw new SimFailure("not within " + maxMillis + " ms: " + what.get() + machines.statuses(), null);
            }
            cluster.runFor(20);
        }
    }
}
