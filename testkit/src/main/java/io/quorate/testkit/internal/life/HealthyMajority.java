package io.quorate.testkit.internal.life;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.admin.StateCheck;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Checks in a {@link Life} that a healthy majority always serves, while other nodes are absent, and while removed and replaced
 * processes run.
 */
record HealthyMajority(Life life) {
    static final long SERVES_MILLIS = 30_000;
    /** Longer than the time for which the runtime trusts a new leader. */
    private static final long LATER_MILLIS = 4_000;

    private static final long UNNOTICED_MILLIS = 200;
    private static final int MAX_CHECKS = 5;

    /** Ends a run whose machines cannot form a quorum under any protocol. */
    static final class NoQuorumLeft extends RuntimeException {}

    /**
     * Lets all machines fail, and heals only a smallest set with which any Raft or Paxos could go on. Each member in this set
     * must serve, still serve some seconds later, and the set must accept a new node. No well-informed node can help.
     */
    void smallestQuorumServes(long failureMillis) {
        SimMachines machines = life.machines;
        Optional<SimNode> leader = life.cluster.leader().map(life.cluster::node).filter(life.members()::contains);
        machines.cut(machines.all());
        leader.filter(any -> life.choices.chance(0.4)).ifPresent(life.changes::changeAlone);
        boolean isPowerCut = life.choices.chance(0.25);
        List<SimNode> down = machines.all().stream()
                .filter(any -> isPowerCut || life.choices.chance(0.5))
                .toList();
        machines.stop(down);
        life.tell("all are cut off, and " + SimMachines.places(down) + " down");
        life.pass(failureMillis);
        List<SimNode> quorum = healAQuorum();
        // A leader cannot know at once that a voter is gone, and may just append a change that needs that one.
        if (failureMillis < UNNOTICED_MILLIS
                && !life.waitFor(this::agree, UNNOTICED_MILLIS)
                && !new SmallestQuorum(life.decided()).suffice(quorum)) {
            healAQuorum();
        }
        allServe();
        life.pass(LATER_MILLIS);
        allServe();
        life.changes.addALearner();
        allServe();
    }

    private List<SimNode> healAQuorum() {
        SimMachines machines = life.machines;
        SmallestQuorum smallest = new SmallestQuorum(life.decided());
        List<SimNode> quorum = smallest.ofStrangers(machines.all())
                .or(() -> smallest.among(machines.all(), life.choices))
                .orElseThrow(NoQuorumLeft::new);
        life.tell("heals only " + SimMachines.places(quorum) + " for " + SimMachines.text(life.latest()));
        machines.heal(quorum);
        return quorum;
    }

    /** Waits until the present members have ended their changes, each of them decides a command, and one answers a read. */
    void allServe() {
        life.changes.awaitEnd();
        awaitAgreement();
        List<Operation> commands = new ArrayList<>();
        life.must(() -> "each present member decides a command: " + commands, () -> allDecide(commands));
        awaitRead();
        awaitAgreement();
        life.check(life.machines.all().stream().noneMatch(SimNode::isRefused), () -> "a directory is refused");
    }

    /** Proposes again after a failure: a node that continues from a snapshot cannot know the results of its commands. */
    private boolean allDecide(List<Operation> commands) {
        life.machines.name(life.latest());
        commands.removeIf(command -> command.outcome().isPresent() && !command.isDecided());
        commands.removeIf(command -> !command.isDecided() && life.releases.hasRestartedSince(command.begin()));
        List<SimNode> asked = askable();
        boolean all = !asked.isEmpty();
        for (SimNode member : asked) {
            Optional<Operation> own = commands.stream()
                    .filter(command -> command.node().equals(member.id))
                    .findFirst();
            if (own.isEmpty()) {
                commands.add(life.service.propose(member.id.text()));
            }
            all &= own.filter(Operation::isDecided).isPresent();
        }
        return all;
    }

    private void awaitRead() {
        AtomicBoolean isAnswered = new AtomicBoolean();
        life.must(() -> "a member answers a read", () -> {
            for (SimNode member : life.choices.some(askable(), 1)) {
                var unused = member.life()
                        .orElseThrow()
                        .replica
                        .read(state -> true)
                        .thenAccept(outcome -> isAnswered.compareAndSet(false, outcome instanceof Outcome.Decided));
            }
            return isAnswered.get();
        });
    }

    /** Returns the present members that accept commands. */
    List<SimNode> askable() {
        return life.members().stream()
                .filter(member ->
                        life.setup().limits().forward() || life.cluster.leader().equals(Optional.of(member.id.text())))
                .toList();
    }

    void awaitAgreement() {
        life.must(() -> "each present member serves with " + SimMachines.text(life.latest()), this::agree);
        life.machines.name(life.latest());
    }

    private boolean agree() {
        Configuration latest = life.latest();
        List<SimNode> members = life.members();
        List<Member> present = members.stream().map(SimMachines::member).toList();
        return !latest.isJoint()
                && SmallestQuorum.hasQuorum(latest, present::contains)
                && members.stream()
                        .allMatch(member -> member.replicaStatus()
                                .filter(status -> serves(status, latest, members))
                                .isPresent());
    }

    private boolean serves(ReplicaStatus status, Configuration latest, List<SimNode> members) {
        // A new standby reports that it is not ready while a voter is missing. It still has to decide commands.
        boolean holdsBack = life.plan.has(Ingredient.AUTOPILOT)
                && !latest.isVoter(status.node())
                && status.health().state() == Health.State.CATCHING_UP;
        return (status.canServe() || holdsBack)
                && status.decided() >= latest.id()
                && status.configuration().filter(own -> own.id() == latest.id()).isPresent()
                && members.stream().anyMatch(member -> status.leader().equals(Optional.of(member.id)));
    }

    /**
     * Lets the members compare their states, with all sessions, timers and parts. After a fault, a member may
     * give no answer, so the operator tries again.
     */
    void haveEqualStates() {
        List<String> attempts = new ArrayList<>();
        while (!allReport(attempts)) {
            life.check(!life.routine.isRoutine(), () -> "a check without a fault has failed: " + attempts);
            life.check(attempts.size() < MAX_CHECKS, () -> "a member never reports its state: " + attempts);
            life.pass(life.choices.between(100, 1_000));
        }
    }

    private boolean allReport(List<String> attempts) {
        SimNode asked = life.choices.any(askable());
        try {
            StateCheck check = SimOperator.at(life.cluster, asked.place.text()).check();
            life.check(check.isEqual(), () -> "the states differ: " + check);
            attempts.add(check.toString());
            // A node compares only the members that keep their state in the same way.
            return life.members().stream()
                    .filter(member -> member.isStored() == asked.isStored())
                    .noneMatch(member ->
                            check.digests().getOrDefault(member.id, "").isEmpty());
        } catch (IOException e) {
            attempts.add(e.getMessage());
            return false;
        }
    }
}
