package io.quorate.testkit.sim;

import io.quorate.spi.support.Randomness;
import io.quorate.testkit.internal.engine.SimScheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** One direction of a connection. As in TCP, frames keep their order, and wait while their route does not work. */
final class SimPipe {
    private static final long RETRANSMISSION_MICROS = 20_000;

    private record Parcel(long due, int bytes, Runnable arrival) {}

    private final SimScheduler scheduler;
    private final LongSupplier delay;
    private final BooleanSupplier works;
    private final Deque<Parcel> parcels = new ArrayDeque<>();
    private long bytes;
    private long bytesPerSecond = Long.MAX_VALUE;
    private long sentUntil;
    private long stalledUntil;
    private boolean isScheduled;
    private boolean isEnded;

    /**
     * Creates an empty pipe.
     *
     * @param delay returns the microseconds that the next frame needs
     * @param works tells if the route works now
     */
    SimPipe(SimScheduler scheduler, LongSupplier delay, BooleanSupplier works) {
        this.scheduler = scheduler;
        this.delay = delay;
        this.works = works;
    }

    /** Sends a frame of some size, unless the pipe has ended. */
    void send(int size, Runnable arrival) {
        if (!isEnded) {
            sentUntil = Math.max(sentUntil, scheduler.now()) + size * 1_000_000L / bytesPerSecond;
            parcels.add(new Parcel(sentUntil + delay.getAsLong(), size, arrival));
            bytes += size;
            schedule(0);
        }
    }

    /** Ends the pipe. The receiver learns this after the frames that are under way. */
    void end(Runnable arrival) {
        send(0, arrival);
        isEnded = true;
    }

    /** Ends the pipe, and loses any number of its last frames. */
    void breakOff(Randomness random, Runnable arrival) {
        for (long lost = isEnded ? 0 : random.between(0, parcels.size()); lost > 0; lost--) {
            bytes -= parcels.removeLast().bytes;
        }
        end(arrival);
    }

    /** Limits the bandwidth for the next frames. */
    void limit(long maxBytesPerSecond) {
        bytesPerSecond = maxBytesPerSecond;
    }

    /** Lets nothing arrive for some time. */
    void stall(long micros) {
        stalledUntil = Math.max(stalledUntil, scheduler.now() + micros);
    }

    /** True if a frame fits into a buffer of some size. An empty buffer takes any frame. */
    boolean hasRoom(int size, long capacity) {
        return !isEnded && (bytes == 0 || bytes + size <= capacity);
    }

    private long due() {
        return Math.max(parcels.element().due, stalledUntil);
    }

    private void schedule(long pause) {
        if (!isScheduled && !parcels.isEmpty()) {
            isScheduled = true;
            scheduler.at(Math.max(due(), scheduler.now() + pause), this::deliver);
        }
    }

    private void deliver() {
        isScheduled = false;
        if (!works.getAsBoolean()) {
            schedule(RETRANSMISSION_MICROS);
        } else if (parcels.isEmpty() || due() > scheduler.now()) {
            schedule(0);
        } else {
            Parcel first = parcels.remove();
            bytes -= first.bytes;
            schedule(0);
            first.arrival.run();
        }
    }
}
