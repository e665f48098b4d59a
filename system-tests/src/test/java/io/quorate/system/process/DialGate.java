package io.quorate.system.process;

import io.quorate.spi.plugin.Dialer;
import java.util.concurrent.Semaphore;

/** Limits the number of clients that are in a handshake at the same time. The others wait in the order of their arrival. */
final class DialGate {
    private final int width;
    private final Semaphore places;

    DialGate(int width) {
        this.width = width;
        this.places = new Semaphore(width, true);
    }

    /** Returns a dialer that passes this gate. */
    Dialer before(Dialer dialer) {
        return (address, timeout) -> {
            places.acquireUninterruptibly();
            try {
                return dialer.dial(address, timeout);
            } finally {
                places.release();
            }
        };
    }

    /** Runs an action while no client can dial. */
    void whileShut(Runnable action) {
        places.acquireUninterruptibly(width);
        try {
            action.run();
        } finally {
            places.release(width);
        }
    }
}
