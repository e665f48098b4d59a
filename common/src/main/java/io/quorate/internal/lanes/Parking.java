package io.quorate.internal.lanes;

import io.quorate.spi.Transport;
import java.util.concurrent.locks.LockSupport;

/** Waits without other work. */
final class Parking implements Transport.Poll {
    private final Thread sleeper;

    Parking(Thread sleeper) {
        this.sleeper = sleeper;
    }

    /** Waits, and clears interrupts. Otherwise an interrupted thread would never wait again. */
    @Override
    public boolean poll(long nanos) {
        LockSupport.parkNanos(this, nanos);
        Thread.interrupted();
        return true;
    }

    @Override
    public void wake() {
        LockSupport.unpark(sleeper);
    }
}
