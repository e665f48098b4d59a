package io.quorate.testkit.internal.life;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.Ledger;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A step of a {@link Life} in which the state machine of one member falls behind, under a load that the other members can carry. Their
 * commands and all timers must be on time again soon. The operator does nothing meanwhile, not even what a node advises.
 */
final class LifeLag {
    private static final long RECOVERY_MILLIS = 15_000;
    private static final long ON_TIME_MILLIS = 1_000;
    /** The step ends after this time without a late command or timer. */
    private static final long STEADY_MILLIS = 3_000;
    /** The other users stop after this time, because their slow queries and failing commands also delay a healthy cluster. */
    private static final long USERS_MILLIS = 4_000;
    /** Long enough for the autopilot to return the lead to a preferred node. */
    private static final long LONG_MILLIS = 25_000;

    private static final long COMMAND_PAUSE_MILLIS = 100;
    /** A healthy member is busy for at most 60 % of the time. */
    private static final long HEAVIEST_MICROS = 60_000;

    private static final long THIRD_AT_MILLIS = 80;
    /** One for the member that lags, one for the preference of the autopilot, and one for another user's slow query. */
    private static final int MAX_LEADER_CHANGES = 3;

    private final Life life;
    private final SimCluster cluster;
    private final Randomness random;
    private final SimNode victim;
    private final Ledger ledger;
    private final long begin;
    private final List<Operation> open = new ArrayList<>();
    private final List<String> leaders = new ArrayList<>();

    LifeLag(Life life, SimNode victim) {
        this.life = life;
        this.cluster = life.cluster;
        this.random = life.choices;
        this.victim = victim;
        this.ledger = victim.life().orElseThrow().ledger;
        this.begin = cluster.nowMillis();
    }

    /** The member gets 1.2 to 5 times as many commands as it can apply. */
    void slowDown() {
        int factor = (int) random.between(2, random.any(List.of(5, 50)));
        long slowMicros = random.between(1_200, 5_000) * COMMAND_PAUSE_MILLIS;
        cluster.world.heavyMicros = (int) Math.min(heaviestMicros(), slowMicros / factor);
        tell("is " + factor + " times slower with commands of " + cluster.world.heavyMicros + " us");
        ledger.slowDown(factor);
        watch(random.chance(life.plan.has(Ingredient.AUTOPILOT) ? 0.5 : 0.1) ? LONG_MILLIS : USERS_MILLIS);
        ledger.slowDown(1);
        cluster.world.heavyMicros = 0;
    }

    /**
     * Commands that wait for a distant verdict reach only a part of their usual throughput, as docs/reference/limits.md says: a third
     * at a round trip of 80 ms, and less beyond.
     */
    private long heaviestMicros() {
        return life.hasDistantVerdicts()
                ? HEAVIEST_MICROS / 3 * THIRD_AT_MILLIS / Math.max(THIRD_AT_MILLIS, life.distance.millis())
                : HEAVIEST_MICROS;
    }

    /** The process also pauses, as in a garbage collection. Many of the pauses are just too short for an election. */
    void degrade() {
        long delay = random.below(1_000);
        long pause = random.chance(0.5) ? random.between(900, 1_200) : random.below(3_000);
        tell("has a full heap, and pauses after " + delay + " ms for " + pause + " ms");
        ledger.fillHeap();
        cluster.at(begin + delay, () -> victim.pause(pause * 1_000));
        watch(delay + pause);
        life.tell(victim.place + " is restarted");
        victim.crash();
        victim.start();
    }

    private void tell(String fault) {
        life.tell((victimLeads() ? "the leader " : "") + victim.place + " " + fault);
    }

    private boolean victimLeads() {
        return cluster.leader().equals(Optional.of(victim.id.text()));
    }

    private void watch(long minMillis) {
        List<SimNode> callers =
                life.members().stream().filter(member -> member != victim).toList();
        long steadySince = minMillis;
        for (long passed = 0; passed < steadySince + STEADY_MILLIS; passed = cluster.nowMillis() - begin) {
            life.isBusy &= passed < USERS_MILLIS;
            checkLeaders();
            SimNode caller =
                    random.any(callers.stream().filter(life.members()::contains).toList());
            open.add(cluster.propose(caller.id.text(), life.command(Ledger.HEAVY)));
            cluster.runFor(COMMAND_PAUSE_MILLIS);
            Optional<String> late = takeLateCommand().or(this::lateTimer);
            if (passed >= RECOVERY_MILLIS + ON_TIME_MILLIS) {
                life.check(late.isEmpty(), () -> "a member that lags still delays " + late.orElseThrow());
            } else if (late.isPresent() || victimLeads()) { // The backlog of a leader may grow slowly.
                steadySince = Math.max(steadySince, passed);
            }
        }
    }

    private void checkLeaders() {
        cluster.leader()
                .filter(leader -> leaders.isEmpty() || !leader.equals(leaders.get(leaders.size() - 1)))
                .ifPresent(leaders::add);
        life.check(leaders.size() <= 1 + MAX_LEADER_CHANGES, () -> "the lead goes round: " + leaders);
    }

    /** Judges each command once, when its time is over. */
    private Optional<String> takeLateCommand() {
        if (open.size() * COMMAND_PAUSE_MILLIS < ON_TIME_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(open.remove(0))
                .filter(command -> !command.isDecided() && !command.isResultLost())
                .map(command -> "the " + command);
    }

    private Optional<String> lateTimer() {
        long millis = cluster.world.times.overdueMillis();
        return millis > ON_TIME_MILLIS ? Optional.of("a timer by " + millis + " ms") : Optional.empty();
    }
}
