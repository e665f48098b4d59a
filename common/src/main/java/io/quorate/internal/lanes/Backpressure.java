package io.quorate.internal.lanes;

import io.quorate.spi.support.Ticks;

/**
 * Admits the commands of one source by how long they keep the state machine busy. The callers of a replica, each session of a remote
 * client, and the due timers have one each. Not thread-safe.
 *
 * <p>Nothing can overtake an entry of the log, so the log must stay short. A source therefore has only a <em>window</em> of commands under
 * way, and keeps the others. The window holds as many of its recent commands as the state machine applies in a <em>share</em> of time. The
 * source's own commands decide that, so the slow commands of others do not narrow it.
 *
 * <p>Commands under way cannot be taken back if they suddenly become slow. While leases are in use, the window is therefore no wider
 * than the distance needs. That costs a deep pipeline some throughput, so other clusters have no such limit.
 *
 * <p>No command is refused on a forecast, so a burst that can be decided in time is. The source is <em>overloaded</em> once
 * a command has waited too long although answers keep coming. Until it has caught up, it keeps only a second of work.
 */
public final class Backpressure {
    /** The first window, and the widest one beside leases without a distance. So many commands of 10 ms fit into a deadline. */
    private static final int USUAL = 384;

    /** The time of a decision without any distance, and the further time for which as many commands are allowed again. */
    private static final long NEAR_MICROS = 3_000;

    private static final long USUAL_MICROS = 2_000;
    private static final long SHARE_MICROS = 250_000;
    private static final long SECOND_MICROS = 1_000_000;
    private static final int SECOND_TICKS = Ticks.ofMillis(1_000);

    /** The part of the window that a single command can take away. */
    private static final double MOST_OF_ONE = 0.75;

    /** A longer pause between two answers is an election, an outage or one slow command. */
    private static final int PAUSE_TICKS = Ticks.ofMillis(200);

    private static final int STEADY_TICKS = Ticks.ofMillis(500);

    private final int firstWindow;
    /** The growth for each answer while the source has hardly used the state machine. All of it together fits into one share. */
    private final int quickGrowth;

    private double window;
    /** The work of the source's commands. It halves each second. */
    private long recentWorkMicros;

    private boolean hasLeases;

    /** The shortest time of an answer without the work of its command, which stands for the distance. */
    private long fastestMicros = SECOND_MICROS;

    /** The time that the next answer will probably take. */
    private long nextMicros;

    /** The answers in this second, and in the one before. */
    private int answers;

    private int lastAnswers;
    private int kept;
    private long now;
    private long answeredAt;

    /** The time in which commands were kept although answers came, since none was kept. */
    private long steadyTicks;

    private boolean isOverloaded;

    private Backpressure(int window, int quickGrowth) {
        this.quickGrowth = quickGrowth;
        this.firstWindow = window;
        this.window = window;
    }

    public static Backpressure ofCommands() {
        return new Backpressure(USUAL, 16);
    }

    /** Timers have no deadline, so they begin slowly. */
    public static Backpressure ofTimers() {
        return new Backpressure(8, 1);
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
     * @param workMicros the time for which the state machine has worked on it
     * @param underWay the commands that were under way with it
     */
    public void answered(long micros, long workMicros, int underWay) {
        answers++;
        answeredAt = now;
        fastestMicros = Math.min(fastestMicros, Math.max(0, micros - workMicros));
        nextMicros = Math.min(micros, fastestMicros + 2 * SHARE_MICROS + workMicros);
        if (workMicros > 0) {
            double fitting = share(micros) / workMicros;
            window = Math.min(
                    window, Math.max(underWay, fitting)); // What is not in use yet need not shrink step by step.
            window *= 1 - Math.min(MOST_OF_ONE, 1 / fitting);
        }
        recentWorkMicros += workMicros;
        if (window < USUAL || 2L * underWay + kept >= window) {
            window += quickGrowth * recentWorkMicros < SHARE_MICROS ? quickGrowth : 1;
        }
        if (hasLeases) {
            window = Math.min(window, USUAL * Math.max(1.0, (double) (fastestMicros - NEAR_MICROS) / USUAL_MICROS));
        }
    }

    /** Answers take more than a second if many sources are heavy. Each then gets less. */
    private double share(long answerMicros) {
        return fastestMicros + SHARE_MICROS * Math.min(1, (double) SECOND_MICROS / Math.max(1, answerMicros));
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

    /** Forgets the length of the path, because the commands go to another node. */
    public void reroute() {
        fastestMicros = SECOND_MICROS;
    }

    /** Advances time by one tick. {@code kept} is the number of commands that wait for the window. */
    public void tick(int kept) {
        this.kept = kept;
        now++;
        if (kept == 0 || micros(now - answeredAt) > SECOND_MICROS + nextMicros) { // An outage ends an overload, too.
            isOverloaded = false;
            steadyTicks = 0;
        } else if (now - answeredAt <= PAUSE_TICKS) {
            steadyTicks++;
        }
        if (now % SECOND_TICKS == 0) {
            if (answers < window && window > firstWindow) { // An unused window says nothing about the next burst.
                window = Math.max(firstWindow, window / 2);
            }
            recentWorkMicros /= 2;
            lastAnswers = answers;
            answers = 0;
        }
    }

    /** True if a new command must end as overloaded, because a number of others are kept before it. */
    public boolean refuses(int kept) {
        return isOverloaded && kept > Math.max(1, Math.max(answers, lastAnswers));
    }

    /** True if the oldest kept command must end as overloaded, because its answer would come after its deadline. */
    public boolean sheds(long ticksLeft, int deadlineTicks) {
        isOverloaded |= steadyTicks >= STEADY_TICKS && 2 * micros(ticksLeft) < 3 * nextMicros;
        return isOverloaded && 2 * ticksLeft < deadlineTicks;
    }
}
