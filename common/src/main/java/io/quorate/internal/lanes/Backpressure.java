package io.quorate.internal.lanes;

import io.quorate.spi.support.Ticks;

/**
 * Admits the commands of one source by how long they wait. The callers of a replica, each session of a remote client, and the due
 * timers have one each. Not thread-safe.
 *
 * <p>Nothing can overtake an entry of the log, so the log must stay short. A source therefore has only a <em>window</em> of commands under
 * way, and keeps the others. The window doubles in each round trip while it is in use, and halves while the answers come late.
 *
 * <p>Commands under way cannot be taken back if they suddenly become slow. While leases are in use, the window is therefore no wider
 * than the distance needs. That costs a deep pipeline some throughput, so other clusters have no such limit.
 *
 * <p>No kept command is refused on a forecast alone, so a burst that can be decided in time is. The source is <em>overloaded</em> once
 * a command has waited too long although answers keep coming. Until it has caught up, it keeps only a second of work.
 */
public final class Backpressure {
    /** The first window, and the widest one beside leases without a distance. So many commands of 10 ms fit into a deadline. */
    private static final int USUAL = 384;

    /** The time of a decision without any distance, and the further time for which as many commands are allowed again. */
    private static final long NEAR_MICROS = 3_000;

    private static final long USUAL_MICROS = 2_000;

    /** A light source keeps this window while a heavy one delays its answers, unless they take seconds. */
    private static final int FAIR = 16;

    private static final long SECONDS_MICROS = 2_000_000;
    private static final int TICKS_PER_SECOND = Ticks.ofMillis(1_000);

    private final int firstWindow;
    private final long lateMicros;
    private double window;
    private long fastestMicros = Long.MAX_VALUE;
    private long lastMicros;

    /** The answers in this second, and in the one before. */
    private int answers;

    private int lastAnswers;
    /** The seconds in a row in which answers have come. */
    private long steadySeconds;

    private int kept;
    private int ticks;
    private boolean isOverloaded;
    private boolean hasLeases;

    private Backpressure(int window, long lateMillis) {
        this.firstWindow = window;
        this.window = window;
        this.lateMicros = 1_000 * lateMillis;
    }

    public static Backpressure ofCommands() {
        return new Backpressure(USUAL, 250);
    }

    /** Timers have no deadline, so they begin slowly, and give way first. */
    public static Backpressure ofTimers() {
        return new Backpressure(FAIR, 50);
    }

    /** Returns the most commands that may be under way, at least 1. */
    public int window() {
        return (int) window;
    }

    /** Returns a time that was measured in ticks. One tick may be any shortness. */
    public static long micros(long ticks) {
        return Math.max(0, ticks - 1) * Ticks.MILLIS * 1_000;
    }

    /**
     * Notes the answer to a command.
     *
     * @param micros the time since it was sent
     * @param underWay the commands that were under way with it
     */
    public void answered(long micros, int underWay) {
        answers++;
        lastMicros = micros;
        fastestMicros = Math.min(fastestMicros, micros);
        long delay = micros - fastestMicros;
        if (delay <= lateMicros) {
            window += 2 * underWay >= window ? 1 : 0;
            window = hasLeases ? Math.min(window, neededByDistance()) : window;
        } else if (window > FAIR || delay > SECONDS_MICROS) {
            window = Math.max(1, Math.min(window, Math.max(FAIR, underWay)) - 0.5);
        } else {
            fastestMicros += delay / USUAL; // The path itself may have become slower.
        }
    }

    private double neededByDistance() {
        return USUAL * Math.max(1.0, (double) (fastestMicros - NEAR_MICROS) / USUAL_MICROS);
    }

    /** Notes if anybody in the cluster holds a lease. */
    public void besideLeases(boolean areInUse) {
        hasLeases = areInUse;
    }

    /** Forgets what earlier commands have earned. */
    public void beginAgain() {
        window = firstWindow;
        reroute();
    }

    /** Notes a command that was sent, and has had no answer in time. It may still be in the log, and take its time there. */
    public void timedOut() {
        window = Math.max(1, Math.min(window, USUAL) - 1);
    }

    /** Forgets the length of the path, because the commands go to another node. */
    public void reroute() {
        fastestMicros = Long.MAX_VALUE;
    }

    /** Advances time by one tick. {@code kept} is the number of commands that wait for the window. */
    public void tick(int kept) {
        this.kept = kept;
        isOverloaded &= kept > 0;
        if (++ticks == TICKS_PER_SECOND) {
            ticks = 0;
            if (answers < window && window > firstWindow) { // An unused window says nothing about the next burst.
                window = Math.max(firstWindow, window / 2);
            }
            steadySeconds = answers > 1 ? steadySeconds + 1 : 0;
            lastAnswers = answers;
            answers = 0;
        }
    }

    /** True if a new command must end as overloaded, because a number of others are kept before it. */
    public boolean refuses(int kept) {
        return isOverloaded && kept > Math.max(FAIR, lastAnswers);
    }

    /** True if the oldest kept command must end as overloaded, because its answer would come after its deadline. */
    public boolean sheds(long ticksLeft, int deadlineTicks) {
        if (lastAnswers <= 1 && answers <= 1) {
            return false; // An election or one slow command is no overload.
        }
        // An answer that an election has delayed says nothing about the next one.
        long neededMicros = Math.min(lastMicros - fastestMicros, 2 * lateMicros) + Math.min(lastMicros, fastestMicros);
        isOverloaded |=
                micros(ticksLeft) < neededMicros || (5 * ticksLeft < deadlineTicks && isHopeless(deadlineTicks));
        return isOverloaded && 2 * ticksLeft < deadlineTicks;
    }

    /** True if, at the speed of the last seconds, the kept commands need a whole further deadline. */
    private boolean isHopeless(int deadlineTicks) {
        return steadySeconds >= 3
                && (long) kept * TICKS_PER_SECOND > (long) deadlineTicks * Math.max(answers, lastAnswers);
    }
}
