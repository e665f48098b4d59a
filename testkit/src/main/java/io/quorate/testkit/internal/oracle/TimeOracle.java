package io.quorate.testkit.internal.oracle;

import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.spi.support.Invariant;
import io.quorate.testkit.internal.engine.SimClocks;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the time of commands and timers. Time is equal on all replicas, never goes back, and ends no lease early. One
 * wrong clock does not move the calendar. Timers fire once, and not early.
 */
public final class TimeOracle {
    /** A lease may end early by this time, in milliseconds; see {@link Context#time}. */
    private static final long MAX_EARLY = 50;
    /** A date may be ahead of the true time by this many milliseconds, because all clocks differ a little. */
    private static final long MAX_AHEAD = 1_000;

    private final SimClocks clocks;
    private final TreeMap<Long, Reading> readings = new TreeMap<>();
    /** The true time at which each command was sent, in milliseconds. */
    private final Map<String, Long> sent = new HashMap<>();
    /** The lowest difference between the cluster's time and the true time at which a client sent its command. */
    private long slowest = Long.MAX_VALUE;
    /** The differences from which {@link #slowest} follows, by index. */
    private final TreeMap<Long, Long> leases = new TreeMap<>();

    /** The timers that were set, by the index of their command. */
    private final Map<Long, Alarm> alarms = new TreeMap<>();

    /** True once the cluster had a single voter. Then its clock alone has decided about the calendar. */
    private boolean trustsOneClock;

    private boolean ended;

    /** A timer: the time or date at which it is due, and the index at which it fired, or 0. */
    private record Alarm(long due, boolean isDate, long fired) {
        boolean isDue(Reading now) {
            return due <= (isDate ? now.date.toEpochMilli() : now.time);
        }
    }

    /** The time of a command. */
    public record Reading(long index, long time, Instant date) {
        public static Reading of(Context context) {
            return new Reading(context.index(), context.time(), context.date());
        }
    }

    public TimeOracle(SimClocks clocks) {
        this.clocks = clocks;
    }

    /** Ends the checks, because histories may contradict each other from now on. */
    public void end() {
        ended = true;
    }

    /** Forgets all commands after an index, because the cluster has lost them. */
    public void forgetAfter(long index) {
        readings.tailMap(index, false).clear();
        alarms.keySet().removeIf(by -> by > index);
        leases.tailMap(index, false).clear();
        slowest = leases.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        alarms.replaceAll((by, alarm) -> alarm.fired > index ? new Alarm(alarm.due, alarm.isDate, 0) : alarm);
    }

    /** Notes the number of voters of a leader. */
    public void led(int voters) {
        trustsOneClock |= voters == 1;
    }

    /** Notes that a client sends a command. It may begin a lease, which counts from now on for the client. */
    public void sent(String command) {
        sent.putIfAbsent(command, clocks.now());
    }

    public void applied(NodeId node, String command, Reading reading) {
        Reading other = readings.putIfAbsent(reading.index, reading);
        if (ended) {
            return;
        } else if (other != null) {
            Invariant.check(
                    other.equals(reading),
                    () -> node + " applies " + command + " at " + reading + ", another node at " + other);
            return;
        }
        Map.Entry<Long, Reading> before = readings.lowerEntry(reading.index);
        Invariant.check(
                before == null
                        || (before.getValue().time <= reading.time && !reading.date.isBefore(before.getValue().date)),
                () -> "the time goes back from " + before + " to " + reading);
        Invariant.check(
                trustsOneClock || reading.date.toEpochMilli() <= clocks.today() + MAX_AHEAD,
                () -> "a wrong clock moves the calendar to " + reading);
        checkLeases(command, reading.index, reading);
    }

    private void checkLeases(String command, long index, Reading reading) {
        long lead = reading.time - clocks.now();
        long earliest = slowest;
        Invariant.check(
                earliest == Long.MAX_VALUE || lead <= earliest + MAX_EARLY,
                () -> command + " is applied " + (lead - earliest) + " ms too early for the leases before it");
        Long begun = sent.get(command);
        if (begun != null) {
            leases.put(index, reading.time - begun);
            slowest = Math.min(slowest, reading.time - begun);
        }
    }

    /** Notes that the command at an index has set a timer. */
    public void set(long by, long due, boolean isDate) {
        alarms.putIfAbsent(by, new Alarm(due, isDate, 0));
    }

    public void fired(NodeId node, long by, Reading now) {
        Alarm alarm = alarms.get(by);
        Invariant.check(
                ended || (alarm != null && alarm.isDue(now) && (alarm.fired == 0 || alarm.fired == now.index)),
                () -> node + " applies the timer of " + by + " at " + now + ", but it is " + alarm);
        if (alarm != null) {
            alarms.put(by, new Alarm(alarm.due, alarm.isDate, now.index));
        }
    }

    /**
     * True if all timers have fired. They need a leader that can decide and apply commands. If a node is down, a wrong clock
     * can stop the calendar, so timers for a date may wait.
     */
    public boolean isQuiet(boolean allAreUp) {
        return ended || alarms.values().stream().allMatch(alarm -> alarm.fired > 0 || (alarm.isDate && !allAreUp));
    }

    /** Returns for how long the oldest open timer was due at the last command. Timers for a date do not count, because they may wait. */
    public long overdueMillis() {
        return alarms.values().stream()
                .filter(alarm -> alarm.fired == 0 && !alarm.isDate)
                .mapToLong(alarm -> time() - alarm.due)
                .reduce(0, Math::max);
    }

    /** True if commands have set timers. */
    public boolean hasTimers() {
        return !alarms.isEmpty();
    }

    /** Returns the timers. */
    @Override
    public String toString() {
        return alarms.toString();
    }

    /** Returns the time of the last command. */
    public long time() {
        return readings.isEmpty() ? 0 : readings.lastEntry().getValue().time;
    }

    /** Returns the date of the last command. */
    public Instant date() {
        return readings.isEmpty() ? Instant.EPOCH : readings.lastEntry().getValue().date;
    }
}
