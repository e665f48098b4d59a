package io.quorate.internal.verdict;

import io.quorate.internal.data.Caller;
import io.quorate.spi.support.Ticks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A leaky bucket for the time of failures, which all callers share. It drains by a third of the time that passes. Its size does not grow
 * with the number of callers, so many callers get no more time than one, and are forgiven as quickly. Owned by the loop.
 */
final class FailureDebts {
    private static final long PAID_PER_TICK = TimeUnit.MILLISECONDS.toNanos(Ticks.MILLIS) / 3;

    /** A single caller may owe this much, or the cost of some failures if that is more. All together may owe twice as much. */
    private static final long CREDIT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int CREDIT_FAILURES = 3;

    /** So many good commands pay for one failure. A caller that has them does useful work, which is left to backpressure. */
    private static final int GOOD_PER_FAILURE = 2;

    /** The further good commands that clear a caller. One whose commands often throw hardly ever has so many by chance. */
    private static final long PROBATION = 16;

    /** Bounds the memory for callers that never return. */
    private static final int MAX_SUSPECTS = 4_096;

    private final Map<Caller, Long> debts = new LinkedHashMap<>();

    /** The good commands that each caller still needs to be blameless. An empty bucket clears all callers. */
    private final Map<Caller, Long> suspects = new LinkedHashMap<>();

    /** Books the applied commands of a caller. {@code cost} is the time of one failure, in nanoseconds. */
    void book(Caller caller, long good, long failed, long cost) {
        if (debts.isEmpty()) {
            suspects.clear();
        }
        long needed = suspects.getOrDefault(caller, failed * PROBATION) + failed * GOOD_PER_FAILURE - good;
        suspects.remove(caller);
        if (needed > 0) {
            suspects.put(caller, Math.min(needed, 2 * PROBATION));
        }
        if (suspects.size() > MAX_SUSPECTS) {
            suspects.remove(suspects.keySet().iterator().next());
        }
        long debt = debts.getOrDefault(caller, 0L) + failed * cost - good * cost / GOOD_PER_FAILURE;
        if (debt > 0) {
            debts.put(caller, Math.min(debt, credit(cost) + Math.max(CREDIT_NANOS, cost)));
        } else {
            debts.remove(caller);
        }
    }

    /** Lets all debts shrink in proportion, and forgives what exceeds the bucket. */
    void tick(long cost) {
        long total = total();
        double left = (double) (Math.min(total, 2 * credit(cost) + cost) - PAID_PER_TICK) / total;
        debts.replaceAll((caller, debt) -> (long) (debt * left));
        debts.values().removeIf(debt -> debt <= 0);
    }

    /** Returns the callers that owe more than the bucket has room for. While it drains, the smallest debtor is served first. */
    List<Caller> overdrawn(long cost) {
        long room = 2 * credit(cost) - total();
        return debts.keySet().stream()
                .filter(caller -> debts.get(caller) > room)
                .toList();
    }

    /** True if debtors must make way for a caller. Callers that all fail often gain nothing by waiting for each other. */
    boolean isBlameless(Caller caller) {
        return !debts.containsKey(caller) && !suspects.containsKey(caller);
    }

    boolean isEmpty() {
        return debts.isEmpty();
    }

    private long total() {
        return debts.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long credit(long cost) {
        return Math.max(CREDIT_NANOS, CREDIT_FAILURES * cost);
    }
}
