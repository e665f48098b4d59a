package io.quorate.testkit.internal.life;

import io.quorate.api.ReplicaStatus;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Runs the cluster of a {@link Life} without an operator, and checks that it serves throughout: the members get commands in turn, and
 * at any time, one of the last few seconds' commands is decided.
 */
final class ServiceProbe {
    static final long PAUSE_MILLIS = 200;
    private static final long LONGEST_OUTAGE_MILLIS = 5_000;

    private final Life life;
    private final List<Operation> open = new ArrayList<>();
    /** The time at which the newest decided command was proposed. */
    private long servedMillis;

    private int turn;

    ServiceProbe(Life life) {
        this.life = life;
        this.servedMillis = life.cluster.nowMillis();
    }

    void runFor(long millis) {
        runUntil(() -> false, millis);
    }

    /** Runs so long that an outage which begins now is found. */
    void outlastAnOutage() {
        runFor(2 * LONGEST_OUTAGE_MILLIS);
    }

    /** Returns false if the time is over before a condition is true. */
    boolean runUntil(BooleanSupplier done, long maxMillis) {
        long end = life.cluster.nowMillis() + maxMillis;
        while (!done.getAsBoolean() && life.cluster.nowMillis() < end) {
            propose();
            life.cluster.runFor(PAUSE_MILLIS);
            check();
        }
        return done.getAsBoolean();
    }

    /** Chooses a member as a load balancer with a readiness check does. */
    private void propose() {
        life.machines.name(life.latest());
        List<SimNode> ready = life.members().stream()
                .filter(member ->
                        member.replicaStatus().filter(ReplicaStatus::canServe).isPresent())
                .toList();
        List<SimNode> asked = ready.isEmpty() ? life.members() : ready;
        if (!asked.isEmpty()) {
            open.add(life.cluster.propose(asked.get(turn++ % asked.size()).id.text(), life.command(Ledger.HEAVY)));
        }
    }

    private void check() {
        open.stream()
                .filter(Operation::isDecided)
                .forEach(command -> servedMillis = Math.max(servedMillis, command.begin() / 1_000));
        open.removeIf(command -> command.begin() / 1_000 <= servedMillis);
        life.check(
                life.cluster.nowMillis() - servedMillis <= LONGEST_OUTAGE_MILLIS,
                () -> "a change has stopped the service: no command since " + servedMillis + " ms is decided, such as "
                        + open.stream().limit(2).toList());
    }
}
