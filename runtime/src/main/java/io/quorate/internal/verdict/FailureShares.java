package io.quorate.internal.verdict;

import io.quorate.internal.data.Caller;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.epoch.EpochRun;
import io.quorate.internal.verdict.shared.LoggedVerdicts;
import io.quorate.internal.verdict.shared.Surroundings;
import io.quorate.spi.support.Ticks;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the failures of one caller from stalling all others. Each failure costs the leader a rewind and a round, and its caller
 * owes that time. All debts together shrink by a third of the time that passes. A caller is <em>slowed</em> while it owes too much,
 * and another one without debts has work.
 *
 * <p>The leader refuses the commands of a slowed session without trying them, because sessions repeat them. Commands without a session
 * are never repeated, so they wait at their origin instead. They are refused only if so many are in the log already that others would
 * miss their deadlines. Owned by the loop.
 */
final class FailureShares {
    private static final long PAID_PER_TICK = TimeUnit.MILLISECONDS.toNanos(Ticks.MILLIS) / 3;

    /** A caller may owe this much, or the cost of some failures if that is more. It never owes twice as much. */
    private static final long CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int CREDIT_FAILURES = 3;

    /** The most time that the open commands of an origin may take, if all of them fail. */
    private static final long MOST_STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The time for which a caller has work after its last command. */
    private static final int ACTIVE_TICKS = Ticks.ofMillis(1_000);

    private record Failing(long index, Caller caller, long since) {}

    private final Surroundings replica;
    private final LoggedVerdicts log;
    private final Map<Caller, Long> debts = new LinkedHashMap<>();
    private Optional<Failing> failing = Optional.empty();

    /** The lower time of the last two failures, because one may have met a pause of the disk or of the process. */
    private long cost;

    private long lastTaken;

    private int othersTicks;

    /** The last entry for which the log has all refusals. */
    private long admitted;

    FailureShares(Surroundings replica, LoggedVerdicts log) {
        this.replica = replica;
        this.log = log;
    }

    /** Notes an entry that has thrown. It costs the time until it is applied. */
    void failing(long index) {
        failing = log.callers(index, index).keySet().stream()
                .findFirst()
                .map(caller -> new Failing(index, caller, replica.nanos().getAsLong()));
    }

    void applied(long index) {
        if (failing.isPresent() && failing.get().index <= index) {
            long taken = replica.nanos().getAsLong() - failing.get().since;
            cost = Math.min(taken, lastTaken);
            lastTaken = taken;
            long debt = debts.getOrDefault(failing.get().caller, 0L) + cost;
            debts.put(failing.get().caller, Math.min(debt, credit() + Math.max(CREDIT_NANOS, cost)));
            failing = Optional.empty();
        }
    }

    void tick(EpochRun epoch) {
        othersTicks = Math.max(0, othersTicks - 1);
        if (!debts.isEmpty()) {
            long paid = 1 + PAID_PER_TICK / debts.size();
            debts.replaceAll((caller, debt) -> debt - paid);
            debts.values().removeIf(debt -> debt <= 0);
            epoch.requests()
                    .delay(debts.keySet().stream()
                            .filter(this::isSlowed)
                            .flatMap(caller -> caller.origin().stream())
                            .toList());
        }
    }

    private boolean isBlameless(Caller caller) {
        return !debts.containsKey(caller) && !caller.equals(Caller.LEADER);
    }

    private long credit() {
        return Math.max(CREDIT_NANOS, CREDIT_FAILURES * cost);
    }

    private boolean isSlowed(Caller caller) {
        return othersTicks > 0 && debts.getOrDefault(caller, 0L) > credit() && !caller.equals(Caller.LEADER);
    }

    /** Appends the refusals for the open entries. Returns the last entry that the leader may try in this turn. */
    long admit(long open) {
        if (open <= admitted) {
            return admitted;
        } else if (debts.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long last = log.lastCommand();
        Map<Caller, Long> counts = log.callers(open, last);
        othersTicks = counts.keySet().stream().anyMatch(this::isBlameless) ? ACTIVE_TICKS : othersTicks;
        for (Caller caller : counts.keySet()) {
            boolean isRefused =
                    isSlowed(caller) && (caller.origin().isEmpty() || counts.get(caller) * cost > MOST_STALL_NANOS);
            if (isRefused && replica.append(new SystemEntry.Refusal(open, last, caller).encode())) {
                admitted = last;
            }
        }
        return open <= admitted ? 0 : Long.MAX_VALUE; // The trial must find the refusals in the log.
    }
}
