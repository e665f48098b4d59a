package io.quorate.internal.change;

import io.quorate.api.Change.Result;
import io.quorate.internal.peers.PeerReports;
import io.quorate.spi.support.Ticks;

/** The reason why a change does not begin, with advice for the operator. */
final class ChangeRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    private static final int HEARING_TICKS = Ticks.ofMillis(2_000);
    private static final int DECIDING_TICKS = Ticks.ofMillis(30_000);

    private final boolean retry;
    private final int graceTicks;

    ChangeRefusedException(String reason) {
        this(reason, false, 0);
    }

    ChangeRefusedException(Result.Refused refused) {
        this(refused.reason(), refused.retry(), 0);
    }

    private ChangeRefusedException(String reason, boolean retry, int graceTicks) {
        super(reason, null, false, false);
        this.retry = retry;
        this.graceTicks = graceTicks;
    }

    /** Creates a refusal for a request that can succeed at an unknown later time. */
    static ChangeRefusedException busy(String reason) {
        return new ChangeRefusedException(reason, true, 0);
    }

    /** Creates a refusal for a missing node. This node may not have received its messages yet. */
    static ChangeRefusedException notHeard(String reason) {
        return new ChangeRefusedException(reason, true, HEARING_TICKS);
    }

    /**
     * Creates a refusal for a missing new node. This node may not have received its messages yet. If it stays silent,
     * the operator must start it.
     */
    static ChangeRefusedException notStarted(String reason) {
        return new ChangeRefusedException(reason, false, HEARING_TICKS);
    }

    /** Creates a refusal for a member that must not run. It may have stopped, while its last messages are under way. */
    static ChangeRefusedException stillHeard(String reason) {
        return new ChangeRefusedException(reason, false, 2 * (int) PeerReports.REACHABLE_TICKS + 1);
    }

    /**
     * Creates a refusal for an undecided configuration. After a restart, a node learns the decided index only from a
     * leader.
     */
    static ChangeRefusedException notDecided(String reason) {
        return new ChangeRefusedException(reason, true, DECIDING_TICKS);
    }

    /** True if the same request can succeed later. */
    boolean isForNow() {
        return retry;
    }

    /** Returns the ticks to wait for a change of the situation before the caller gets the refusal. */
    int graceTicks() {
        return graceTicks;
    }
}
