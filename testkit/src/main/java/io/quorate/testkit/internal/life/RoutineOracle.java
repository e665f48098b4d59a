package io.quorate.testkit.internal.life;

import io.quorate.api.ReplicaStatus;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.Role;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges the <em>routine</em> steps of a {@link Life}, which meet no injected fault. Such a step succeeds at its first attempt, raises no
 * false health state, and pauses no write for 3 s. The steps check the first rule themselves, and say when the other two apply.
 */
final class RoutineOracle {
    private static final long LONGEST_PAUSE_MILLIS = 3_000;
    /** A node judges at the end of its round. It may then react to a fault that has healed. */
    private static final long NOTICE_MILLIS = 1_000;

    private static final long LOOK_MILLIS = 50;
    private static final long WRITE_PERIOD_MILLIS = 200;

    /** What a step may do to the members that served when it began. */
    enum Impact {
        /** They serve throughout. */
        NONE,
        /** They may lack a leader for a moment. */
        ELECTION,
        /** They may stop serving, as in a migration or a disaster. */
        OUTAGE
    }

    private final Life life;
    private final boolean isOn;

    /** The processes that served when the watch began, with the last time at which each has served. */
    private final Map<SimNode.Life, Long> served = new LinkedHashMap<>();

    private final List<Write> writes = new ArrayList<>();
    private boolean isRoutine;
    private boolean isWatching;
    private Impact impact = Impact.OUTAGE;
    /** The last time at which a node was a candidate, unless the step ruled that out. */
    private long lastElectionMillis = Long.MIN_VALUE;

    private long lastDecisionMillis;
    private long nextWriteMillis;
    private int turn;

    /** Counts the watches, so that the writes of an earlier one end. */
    private int watches;

    private record Write(Operation operation, SimNode.Life process) {}

    RoutineOracle(Life life, boolean isOn) {
        this.life = life;
        this.isOn = isOn;
        life.cluster.world.atTurn = this::turned;
    }

    /** Decides if a step is routine. Slow queries and commands that throw are faults, so they pause during half of such steps. */
    void begin(LifePlan.Item step) {
        boolean keepsFaultyUsers = !life.cluster.world.size.isLarge()
                && (life.plan.has(Ingredient.SLOW_QUERIES) || life.plan.has(Ingredient.FAILING_COMMANDS))
                && life.choices.chance(0.5);
        isRoutine = isOn
                && !step.what().isFault()
                && life.plan.troubleOf(step).isEmpty()
                && !life.plan.has(Ingredient.AUTOPILOT)
                && !keepsFaultyUsers;
    }

    /** Notes that the step meets a fault after all, if a member is absent. */
    void requireAllMembers() {
        isRoutine &= life.members().size() == life.latest().members().size();
    }

    boolean isRoutine() {
        return isRoutine;
    }

    /** Watches a routine step from now on. */
    void watch(Impact allowed) {
        if (!isRoutine) {
            return;
        }
        life.reach.count(life.cluster.world.size.isLarge() ? "routine step with a large state" : "routine step");
        impact = allowed;
        lastDecisionMillis = life.cluster.nowMillis();
        served.clear();
        writes.clear();
        life.members().stream()
                .filter(member -> allowed != Impact.OUTAGE && serves(member))
                .forEach(member -> served.put(member.life().orElseThrow(), lastDecisionMillis));
        isWatching = true;
        watches++;
        if (life.isBusy && allowed != Impact.OUTAGE) {
            look(watches);
        }
    }

    void end() {
        isWatching = false;
        isRoutine = false;
    }

    private void look(int watch) {
        if (isWatching && watch == watches) {
            checkWrites(life.members());
            write();
            life.cluster.at(life.cluster.nowMillis() + LOOK_MILLIS, () -> look(watch));
        }
    }

    private static boolean serves(SimNode member) {
        return member.replicaStatus().filter(ReplicaStatus::canServe).isPresent();
    }

    private void turned(SimNode machine) {
        machine.life().ifPresent(process -> {
            boolean mayElect = !isWatching || impact != Impact.NONE;
            if (mayElect && process.replica.status().role() == Role.CANDIDATE) {
                lastElectionMillis = life.cluster.nowMillis();
            }
            if (isWatching) {
                checkHealth(machine, process);
            }
        });
    }

    private void checkHealth(SimNode machine, SimNode.Life process) {
        Health health = process.replica.status().health();
        if (health.state() == State.SERVING) {
            served.replace(process, life.cluster.nowMillis());
        } else if (health.state() == State.FETCHING_SNAPSHOT && life.setup().hasShortLogs()) {
            // One burst of commands can outrun such a log, so the member really needs a snapshot.
            served.remove(process);
        } else if (!mayReport(process, health) && life.members().contains(machine)) {
            fail("a routine step raises a false health state on " + machine.place + ": " + health);
        }
    }

    private boolean mayReport(SimNode.Life process, Health health) {
        long now = life.cluster.nowMillis();
        if (served.containsKey(process)) {
            return (impact == Impact.ELECTION || wasUnsettledSince(now - NOTICE_MILLIS))
                    && (health.state() == State.NO_LEADER || health.state() == State.CATCHING_UP)
                    && now - served.get(process) < LONGEST_PAUSE_MILLIS;
        }
        return health.state() == State.STATE_MACHINE_BUSY
                ? process.ledger.hasLoadedSince(now - LOOK_MILLIS)
                        && !health.detail().contains("jstack")
                : health.state() != State.DISK_HANGS;
    }

    private boolean wasUnsettledSince(long millis) {
        return lastElectionMillis >= millis || life.trouble.lastedUntil(millis);
    }

    /** Sends steady writes to the members in turn, as a load balancer with a readiness check does. */
    private void write() {
        List<SimNode> ready =
                life.majority.askable().stream().filter(RoutineOracle::serves).toList();
        if (life.cluster.nowMillis() >= nextWriteMillis && !ready.isEmpty()) {
            nextWriteMillis = life.cluster.nowMillis() + (life.distance.imitatesHighLoad() ? 0 : WRITE_PERIOD_MILLIS);
            SimNode member = ready.get(turn++ % ready.size());
            life.cluster.name(member);
            writes.add(new Write(
                    life.service.propose(member.id.text()), member.life().orElseThrow()));
        }
    }

    private void checkWrites(List<SimNode> members) {
        long now = life.cluster.nowMillis();
        if (writes.stream().anyMatch(write -> write.operation.isDecided())) {
            lastDecisionMillis = now;
        }
        writes.removeIf(write -> write.operation.outcome().isPresent()
                || awaitsExport(write.process, members)
                || members.stream().noneMatch(member -> member.life().equals(Optional.of(write.process))));
        if (now - lastDecisionMillis >= LONGEST_PAUSE_MILLIS) {
            fail("a routine step pauses all writes since " + lastDecisionMillis + " ms");
        } else if (!writes.isEmpty() && now - writes.get(0).operation.begin() / 1_000 >= LONGEST_PAUSE_MILLIS) {
            fail("a routine step pauses a write: " + writes.get(0).operation);
        }
    }

    /** A burst can outrun a short log right after a download. The nodes then pause for seconds before they export a database again. */
    private boolean awaitsExport(SimNode.Life process, List<SimNode> members) {
        long last = process.replica.status().last();
        return life.setup().hasShortLogs()
                && life.plan.has(Ingredient.STORED_STATE)
                && members.stream()
                        .flatMap(member -> member.replicaStatus().stream())
                        .anyMatch(status -> status.role() == Role.LEADER && status.base() > last);
    }

    private void fail(String finding) {
        life.cluster.world.failed(finding + life.machines.statuses(), null);
    }
}
