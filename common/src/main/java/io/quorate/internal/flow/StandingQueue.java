package io.quorate.internal.flow;

/**
 * Notices the overload of a {@link FairQueue} whose sources each have too few requests to notice their own. Each attempt would wait for a
 * whole deadline, and callers that retry would recover only slowly. So once requests have kept being too late for a period, none may
 * wait for more than a period. This expires like the overload of a {@link Backlog}. All times are ticks. Not thread-safe.
 */
public final class StandingQueue {
    private final int deadline;
    private final int period;
    private long lateSince = Long.MIN_VALUE / 2;
    private long overloadEnds = Long.MIN_VALUE;

    public StandingQueue(int deadlineTicks) {
        deadline = deadlineTicks;
        period = Backlog.period(deadlineTicks);
    }

    /**
     * Looks at the oldest request of a source. Returns true if the source must shed all but its new requests.
     *
     * @param waited the time for which the request has waited, also at its client
     * @param isLate true if it cannot be answered in time
     */
    public boolean cuts(long now, long waited, boolean isLate) {
        if (waited <= period) {
            return false;
        }
        if (isLate && now >= overloadEnds) {
            lateSince = now - lateSince > deadline ? now : lateSince;
            if (now - lateSince >= period) {
                overloadEnds = now + (long) Backlog.OVERLOAD_PERIODS * period;
            }
        }
        return now < overloadEnds;
    }
}
