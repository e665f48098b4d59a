package io.quorate.testkit.internal.engine;

import io.quorate.spi.support.Randomness;
import java.util.PriorityQueue;

/** The virtual time and the scheduled events. The seed decides the order of events with the same time. */
public final class SimScheduler {
    private record Event(long time, long tie, long number, Runnable work) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int order = Long.compare(time, other.time);
            order = order != 0 ? order : Long.compare(tie, other.tie);
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Randomness ties;
    private long now;
    private long number;

    /** Counts how often an idle virtual thread has begun to work. */
    long wakeUps;

    public SimScheduler(long seed) {
        ties = Randomness.of(seed, "ties");
    }

    /** Returns the microseconds since the start. */
    public long now() {
        return now;
    }

    /** Returns the number of past and scheduled events. */
    public long events() {
        return number;
    }

    /** Returns how often an idle virtual thread has begun to work. */
    public long wakeUps() {
        return wakeUps;
    }

    public void after(long micros, Runnable work) {
        at(now + micros, work);
    }

    public void at(long micros, Runnable work) {
        events.add(new Event(Math.max(micros, now), ties.nextLong(), number++, work));
    }

    /** Runs all events up to a time, and calls {@code afterEach} after each event. */
    public void runUntil(long micros, Runnable afterEach) {
        while (!events.isEmpty() && events.peek().time <= micros) {
            Event event = events.remove();
            now = event.time;
            event.work.run();
            afterEach.run();
        }
        now = Math.max(now, micros);
    }
}
