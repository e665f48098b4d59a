package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.internal.lanes.Renewal;
import io.quorate.spi.support.Ticks;
import java.util.concurrent.CompletableFuture;

/**
 * The session for the renewals of leases. They pass the other commands, have memory of their own, and do not wait long for a
 * node that is busy, even if that is with a query of the same client.
 */
final class RenewalSession extends ImplicitSession {
    private static final long MIN_TIMEOUT_MILLIS = 1_000;

    /** The time without an answer after which the shortest open lease is in danger. */
    private long timeoutMillis = Long.MAX_VALUE;

    private long waitedMillis;

    RenewalSession(ClientCore core) {
        super(core);
    }

    @Override
    <R> CompletableFuture<Outcome<R>> propose(Command<?, R> command, byte[] bytes, boolean isBound) {
        long third = ((Renewal) command).leaseMillis() / 3;
        timeoutMillis = Math.min(timeoutMillis, Math.max(MIN_TIMEOUT_MILLIS, third));
        return super.propose(command, bytes, isBound);
    }

    @Override
    long memory() {
        return ClientCore.PENDING_BYTES + ClientCore.PENDING_BYTES / Renewal.SHARE_OF_MEMORY;
    }

    @Override
    boolean isPaced() {
        return false;
    }

    @Override
    void heard() {
        waitedMillis = 0;
    }

    @Override
    public void tick() {
        super.tick();
        if (first() == null && isQuiet() && !isOpening()) {
            timeoutMillis = Long.MAX_VALUE;
            waitedMillis = 0;
        } else if (core.contact.serving() == null) {
            waitedMillis = 0;
        } else if (waitedMillis < timeoutMillis) {
            waitedMillis += Ticks.MILLIS;
        } else {
            waitedMillis = 0;
            core.contact.leaveIfSeveral("has not answered the renewal of a lease for " + timeoutMillis + " ms");
        }
    }
}
