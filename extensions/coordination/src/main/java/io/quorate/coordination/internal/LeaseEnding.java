package io.quorate.coordination.internal;

import java.util.Optional;

/**
 * Ends the lease of a dead holder before its time. A living holder would go on working beside its successor, so this first
 * watches the holder for more than two of its renewals. Only time in which the cluster decides commands counts, because a
 * living holder is silent, too, while it does not. A holder that is paused or cut off looks like a dead one.
 */
public final class LeaseEnding {
    /** The silence after which a holder counts as dead. */
    public static final long SILENCE_MILLIS = RequestIds.MAX_SILENT_MILLIS * 5 / 2;

    private static final long PAUSE_MILLIS = 500;
    /** A longer time between two answers interrupts the watch. */
    private static final long MAX_GAP_MILLIS = 3_000;

    private static final long MAX_MILLIS = 120_000;

    /** The clock of the operator's process. */
    public interface Clock {
        /** Returns the time since any moment. */
        long millis();

        /** Blocks for some time. */
        void pause(long millis) throws InterruptedException;
    }

    /** The ways in which the attempt ends. Only the first two have sent the command that ends the lease. */
    public enum Verdict {
        ENDED,
        /** The command that ends the lease has no answer. */
        UNKNOWN,
        /** The lock is free. */
        FREE,
        /** The lock has another fencing number. */
        OTHER_HOLDER,
        /** The holder has renewed its lease. */
        ALIVE,
        /** The holder is also silent for long while it lives. */
        NEEDS_FORCE,
        /** The cluster has not served without an interruption for long enough. */
        UNSTEADY
    }

    /**
     * The end of an attempt.
     *
     * @param lock the lock as it was seen last; empty if it was free
     */
    public record Result(Verdict verdict, Optional<HeldLock> lock) {}

    private final LockTable table;
    private final Clock clock;
    private final String name;
    private final long number;

    /** Prepares to end the lease with a fencing number, and no other one. */
    public LeaseEnding(LockTable table, Clock clock, String name, long number) {
        this.table = table;
        this.clock = clock;
        this.name = name;
        this.number = number;
    }

    /**
     * Makes the attempt.
     *
     * @param force true to end a lease whose holder cannot be watched. All other holders are still watched
     * @param watching is called before the watch begins
     * @throws LockTable.Failure if the cluster does not answer at the beginning, or refuses a request; nothing was changed
     */
    public Result run(boolean force, Runnable watching) throws InterruptedException {
        Optional<HeldLock> found = look();
        if (found.filter(lock -> lock.hasNumber(number)).isEmpty()) {
            return gone(found);
        } else if (!found.get().renewsOften()) {
            return force ? end(found.get()) : new Result(Verdict.NEEDS_FORCE, found);
        }
        watching.run();
        return watch(found.get());
    }

    private Optional<HeldLock> look() {
        table.probe();
        return table.find(name);
    }

    private static Result gone(Optional<HeldLock> present) {
        return new Result(present.isEmpty() ? Verdict.FREE : Verdict.OTHER_HOLDER, present);
    }

    private Result watch(HeldLock first) throws InterruptedException {
        long begin = clock.millis();
        long steadySince = begin;
        long lastAnswer = begin;
        while (clock.millis() - begin < MAX_MILLIS) {
            clock.pause(PAUSE_MILLIS);
            try {
                Optional<Result> change = change(first, look());
                if (change.isPresent()) {
                    return change.get();
                }
            } catch (LockTable.Failure e) {
                if (e.isPermanent()) {
                    throw e;
                }
                steadySince = clock.millis();
                continue;
            }
            long now = clock.millis();
            steadySince = now - lastAnswer > MAX_GAP_MILLIS ? now : steadySince;
            lastAnswer = now;
            if (now - steadySince >= SILENCE_MILLIS) {
                return end(first);
            }
        }
        return new Result(Verdict.UNSTEADY, Optional.of(first));
    }

    private static Optional<Result> change(HeldLock first, Optional<HeldLock> present) {
        if (present.filter(lock -> lock.request().equals(first.request())).isEmpty()) {
            return Optional.of(gone(present));
        }
        return present.filter(lock -> lock.renewal() != first.renewal())
                .map(lock -> new Result(Verdict.ALIVE, present));
    }

    /** Names the request, so that the command has no effect on a successor, however late it arrives. */
    private Result end(HeldLock lock) {
        try {
            table.withdraw(name, lock.request());
            return new Result(Verdict.ENDED, Optional.of(lock));
        } catch (LockTable.Failure e) {
            if (e.isPermanent()) {
                throw e;
            }
            return new Result(Verdict.UNKNOWN, Optional.of(lock));
        }
    }
}
