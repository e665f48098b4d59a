package io.quorate.internal.clients;

import io.quorate.internal.clients.RemoteCaller.Ticket;
import io.quorate.spi.support.Ticks;
import java.util.Optional;

/**
 * Finds the client whose query keeps the state machine busy. The node lags then, and its other clients move. This client must
 * stay, or its query would stop one node after the other. Thread-safe.
 */
final class SlowQueries {
    private static final int SLOW_TICKS = Ticks.ofMillis(100);
    /** The time to catch up after such a query. */
    private static final int AFTERMATH_TICKS = Ticks.ofMillis(1_500);

    /** Null between two queries. */
    private volatile Ticket running;

    private volatile Optional<RemoteCaller> cause = Optional.empty();

    // Owned by the loop.
    private Ticket seen;
    private int seenTicks;
    private int ticksLeft;

    /** Notes that the applier's lane begins a query. */
    void begin(Ticket ticket) {
        running = ticket;
    }

    void end() {
        running = null;
    }

    /** Advances time by one tick. Called on the loop. */
    void tick() {
        Ticket now = running;
        seenTicks = now != null && now.equals(seen) ? seenTicks + 1 : 0;
        seen = now;
        if (seenTicks >= SLOW_TICKS) {
            cause = Optional.of(now.caller());
            ticksLeft = AFTERMATH_TICKS;
        } else if (ticksLeft > 0 && --ticksLeft == 0) {
            cause = Optional.empty();
        }
    }

    /** Returns the client whose slow query runs, or has just ended. */
    Optional<RemoteCaller> cause() {
        return cause;
    }
}
