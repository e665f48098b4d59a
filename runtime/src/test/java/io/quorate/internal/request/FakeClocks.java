package io.quorate.internal.request;

import java.util.concurrent.TimeUnit;

/** Clocks that a test sets. */
final class FakeClocks implements ClusterClock.Source {
    long running;
    long calendar;
    /** The milliseconds that pass directly after the next read of the running clock. */
    long pauseAfterNextRead;

    @Override
    public long running() {
        long reading = running;
        pass(pauseAfterNextRead);
        pauseAfterNextRead = 0;
        return reading;
    }

    @Override
    public long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(running);
    }

    @Override
    public long calendar() {
        return calendar;
    }

    /** Lets both clocks run. */
    void pass(long millis) {
        running += millis;
        calendar += millis;
    }
}
