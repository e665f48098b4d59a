package io.quorate.internal.request;

import io.quorate.internal.flow.AnswerTimes;
import io.quorate.internal.flow.Backlog;
import io.quorate.internal.flow.FairQueue;
import io.quorate.internal.flow.SendWindow;
import io.quorate.internal.flow.StandingQueue;
import io.quorate.spi.support.Ticks;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs the reads whose state is there, in turns with each other and with the commands. Reads get as much time as the commands had
 * before them (a token bucket), and hardly any while the replica falls behind the others. Runs on the applier's lane.
 *
 * @see io.quorate.internal.flow
 */
public final class ReadTurns {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(Ticks.MILLIS);

    /** A remote client, or a class of local reads. */
    private final class Source extends FairQueue.Source {
        private final Backlog<PendingRead<?>> backlog = new Backlog<>(deadlineTicks, read -> 1);
        private final AnswerTimes times = new AnswerTimes();
        private double lastCost = SendWindow.FIRST_COST;
        private long servedAt;
    }

    private final Executor lane;
    private final LongSupplier nanos;
    private final int deadlineTicks;
    private final BooleanSupplier fallsBehind;
    private final FairQueue<Source> turns = new FairQueue<>();
    private final Map<Object, Source> sources = new HashMap<>();
    private final AnswerTimes times = new AnswerTimes();
    private final StandingQueue standing;
    private final long shareNanos;
    private long budgetNanos = TICK_NANOS;
    private long lastNanos;
    private long sweptAt;
    private boolean hasYielded;

    public ReadTurns(Executor lane, LongSupplier nanos, int deadlineTicks, BooleanSupplier fallsBehind) {
        this.lane = lane;
        this.nanos = nanos;
        this.deadlineTicks = deadlineTicks;
        this.fallsBehind = fallsBehind;
        this.standing = new StandingQueue(deadlineTicks);
        this.shareNanos = TimeUnit.MICROSECONDS.toNanos(SendWindow.shareMicros(deadlineTicks));
        this.lastNanos = nanos.getAsLong();
        this.sweptAt = ticks();
    }

    /** Returns the present time in the unit of {@link PendingRead#due}. Any thread may call this. */
    long ticks() {
        return nanos.getAsLong() / TICK_NANOS;
    }

    /** Adds a read. {@link #serve} must follow. */
    void add(PendingRead<?> read) {
        Source source = sources.computeIfAbsent(read.source, any -> new Source());
        if (source.backlog.offer(read)) {
            turns.add(source, source.lastCost, read.due());
        } else {
            read.shed(true, source.backlog.size());
        }
    }

    /** Runs reads until their time is used up, and then lets the other tasks of the lane pass. */
    void serve() {
        if (hasYielded) {
            return;
        }
        long began = nanos.getAsLong();
        budgetNanos = Math.min(budgetNanos + began - lastNanos, fallsBehind.getAsBoolean() ? TICK_NANOS : shareNanos);
        lastNanos = began;
        while (!turns.isEmpty() && budgetNanos > 0) {
            serve(turns.peek());
        }
        forgetIdleSources(lastNanos / TICK_NANOS);
        if (!turns.isEmpty()) {
            hasYielded = true;
            lane.execute(this::resume);
        }
    }

    private void resume() {
        hasYielded = false;
        budgetNanos = TICK_NANOS;
        serve();
    }

    private void serve(Source source) {
        long now = lastNanos / TICK_NANOS;
        Backlog<PendingRead<?>> backlog = source.backlog;
        if (source.servedAt != now) {
            source.servedAt = now;
            shed(source, now);
        }
        boolean hasRun = !backlog.isEmpty() && backlog.take().serve();
        long spent = nanos.getAsLong() - lastNanos;
        lastNanos += spent;
        budgetNanos -= spent;
        double cost = (double) spent / shareNanos;
        if (hasRun) {
            source.lastCost = cost;
            source.times.answered(lastNanos / TICK_NANOS, now);
            times.answered(lastNanos / TICK_NANOS, now);
        }
        turns.served(cost);
        if (!backlog.isEmpty()) {
            turns.add(source, source.lastCost, backlog.peek().due());
        }
    }

    private void shed(Source source, long now) {
        Backlog<PendingRead<?>> backlog = source.backlog;
        long needed = source.times.needed(now);
        PendingRead<?> oldest = backlog.peek();
        boolean isSteady = times.areSteady(now);
        int waiting = backlog.size();
        backlog.besideRivals(turns.size() > 1);
        if (isSteady
                && standing.cuts(
                        now,
                        now - oldest.time.began(),
                        Math.min(oldest.due(), now + deadlineTicks) - now - needed,
                        turns.size())
                && !turns.isLight(source, backlog.size())) {
            backlog.cut(now, late -> late.shed(true, waiting));
        } else {
            backlog.shed(now, needed, isSteady, late -> late.shed(isSteady, waiting));
        }
    }

    private void forgetIdleSources(long now) {
        if (now - sweptAt >= deadlineTicks) {
            sources.values().removeIf(source -> source.backlog.isEmpty() && source.servedAt < sweptAt);
            sweptAt = now;
        }
    }
}
