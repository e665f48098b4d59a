package io.quorate.coordination;

/**
 * Tells if a request holds its lock, by the clock of this node. The reading of the clock and the change of the phase are
 * atomic, so a renewal that is confirmed late cannot revive a lease that any thread has seen as lost. Thread-safe.
 */
final class Tenure {
    /** A phase never returns. The last two are final. */
    enum Phase {
        WAITING,
        HELD,
        LOST,
        CLOSED
    }

    private final ClientThread clock;
    private Phase phase = Phase.WAITING;
    private long until;
    private volatile long number;

    Tenure(ClientThread clock) {
        this.clock = clock;
    }

    synchronized Phase phase() {
        if (phase == Phase.HELD && clock.millis() - until >= 0) {
            phase = Phase.LOST;
        }
        return phase;
    }

    /** True while the place in the queue must be renewed. */
    boolean isOpen() {
        Phase present = phase();
        return present == Phase.WAITING || present == Phase.HELD;
    }

    /** Notes that the cluster keeps the place at least until a moment. */
    synchronized void extend(long moment) {
        if (isOpen()) {
            until = moment;
        }
    }

    /** Takes the lock, unless it was granted so late that the place must be renewed first. */
    synchronized void grant(long fencingNumber) {
        if (phase == Phase.WAITING && clock.millis() - until < 0) {
            number = fencingNumber;
            phase = Phase.HELD;
        }
    }

    /** Ends the tenure if the lock is held. */
    synchronized void lose() {
        if (phase == Phase.HELD) {
            phase = Phase.LOST;
        }
    }

    synchronized void close() {
        if (isOpen()) {
            phase = Phase.CLOSED;
        }
    }

    /** Ends the tenure in any phase. For a holder, this is a loss. */
    synchronized void abandon() {
        lose();
        close();
    }

    /** Returns the fencing number; 0 if the lock was never held. */
    long number() {
        return number;
    }
}
