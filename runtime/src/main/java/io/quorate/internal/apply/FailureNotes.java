package io.quorate.internal.apply;

import io.quorate.api.ReplicaStatus;
import io.quorate.internal.component.Component;
import io.quorate.internal.component.Note;
import io.quorate.internal.data.CommandFailure;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.request.ClusterClock;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.FailedTimers;
import io.quorate.internal.state.Failures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells operators which entries have failed. No caller sees the failure of a migration or a timer, so these two also appear
 * in the health. Owned by the loop, but any thread may read the values for the metrics.
 */
public final class FailureNotes implements Component {
    /** The time for which the health names a dropped timer, from the date at which it has fired. */
    private static final long TIMER_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** Finds the verdicts on the entries from one index to another. */
    public interface VerdictLookup {
        Map<Long, Verdict> between(long first, long last);
    }

    private record FailedTimer(CommandFailure failure, long untilNanos) {}

    private final ClusterClock.Source clocks;
    private final Supplier<ReplicaStatus> status;
    private final LongSupplier applied;
    private final VerdictLookup verdicts;

    /** The end of the log at the start of this replica. */
    private final long recovered;

    private volatile Failures failures = Failures.NONE;
    private volatile FailedTimers kept = FailedTimers.NONE;
    private volatile int inForce = 1;
    private volatile Optional<FailedTimer> timer = Optional.empty();
    private volatile boolean hasCaughtUp;
    private long index;

    public FailureNotes(
            ClusterClock.Source clocks,
            Supplier<ReplicaStatus> status,
            LongSupplier applied,
            VerdictLookup verdicts,
            long recovered) {
        this.clocks = clocks;
        this.status = status;
        this.applied = applied;
        this.verdicts = verdicts;
        this.recovered = recovered;
    }

    public void applied(AppliedChunk chunk) {
        long added = chunk.failures().keepsTimers() ? 0 : chunk.failures().count() - failures.count();
        long first = index + 1;
        index = applied.getAsLong();
        if (added > 1 && first <= index) { // The state keeps only the last failure.
            verdicts.between(first, index).values().forEach(one -> one.failure().ifPresent(this::noteTimer));
        }
        if (added > 0) {
            chunk.failures().command().ifPresent(this::noteTimer);
        }
        inForce = chunk.version();
        failures = chunk.failures();
        kept = chunk.failedTimers();
    }

    /** A replay of an old failure must raise no alert. A new one counts whatever the local clock says. */
    private void noteTimer(CommandFailure failure) {
        Optional<Instant> date = failure.timerDate();
        if (date.isPresent()
                && timer.filter(known -> known.failure.index() >= failure.index())
                        .isEmpty()) {
            boolean isNew = hasCaughtUp() && status.get().canServe();
            long age = isNew ? 0 : Math.max(0, clocks.calendar() - date.get().toEpochMilli());
            long left = TimeUnit.MILLISECONDS.toNanos(Math.max(0, TIMER_MILLIS - age));
            timer = Optional.of(new FailedTimer(failure, clocks.nanos() + left));
        }
    }

    @Override
    public void tick() {
        hasCaughtUp();
    }

    @Override
    public void degraded(String reason) {
        hasCaughtUp = true; // It gets no further.
    }

    /** False while this replica repeats the history before its start: that of its own log, or else that of the cluster. */
    private boolean hasCaughtUp() {
        if (!hasCaughtUp) {
            ReplicaStatus now = status.get();
            // A leader may have cut off the end of the recovered log.
            long end = now.canServe() ? Math.min(recovered, now.last()) : recovered;
            if ((recovered > 0 || now.canServe()) && now.applied() >= end) {
                hasCaughtUp = true;
            }
        }
        return hasCaughtUp;
    }

    /** Returns the number of entries that the cluster has skipped. Empty at first, because a replay would look like new failures. */
    public OptionalLong count() {
        return hasCaughtUp() ? OptionalLong.of(failures.count()) : OptionalLong.empty();
    }

    /** True if a switch has failed, and no later one has worked. */
    public boolean hasFailedMigration() {
        return hasCaughtUp() && failures.version() > inForce;
    }

    /** Returns the failed timers that are still in the state. */
    public FailedTimers keptTimers() {
        return kept;
    }

    /** True if a failed timer is in the state, or one was dropped at its failure within the last hour. */
    public boolean hasFailedTimer() {
        return hasKeptTimer() || hasDroppedTimer();
    }

    private boolean hasKeptTimer() {
        return kept.count() > 0 && hasCaughtUp();
    }

    private boolean hasDroppedTimer() {
        return timer.isPresent() && timer.get().untilNanos - clocks.nanos() > 0;
    }

    @Override
    public Optional<Note> healthNote() {
        String migration = hasFailedMigration()
                ? "the migration to version " + failures.version() + " has failed, so version " + inForce
                        + " stays in force until all members run a release that corrects it. The notes of admin status have the reason"
                : "";
        if (!hasFailedTimer()) {
            return Note.of("failures", migration);
        }
        return Note.of(
                "failures",
                (migration.isEmpty() ? "" : migration + "; ") + (hasKeptTimer() ? ofKeptTimer() : ofDroppedTimer()));
    }

    private String ofKeptTimer() {
        FailedTimers.One oldest = kept.oldest().get(0);
        return "a timer has failed" + (kept.count() > 1 ? ", as have " + (kept.count() - 1) + " more" : "")
                + ": timer " + oldest.number() + ", " + oldest.failure().text()
                + ". It is tried again once all members have restarted. Roll out a correction, or use admin retry-timer or drop-timer";
    }

    private String ofDroppedTimer() {
        return "a timer has failed within the last hour, and does not fire again: "
                + timer.orElseThrow().failure.text() + ". Correct its command, and set the timer again";
    }

    /** Returns the notes for the status of a replica that may be degraded. */
    public List<String> notes(Optional<ApplyFailure> degraded) {
        List<String> notes = new ArrayList<>();
        degraded.filter(failure -> !failure.values().isEmpty())
                .ifPresent(failure -> notes.add("the entry at index " + failure.index() + " is " + failure.values()));
        failures.command()
                .ifPresent(last ->
                        notes.add("entries that have failed alone: " + failures.count() + ". The last command was "
                                + last.text() + ". The log of a node that has tried it has the stack trace"));
        if (kept.count() > kept.oldest().size()) {
            notes.add(kept.count() + " timers have failed; these notes list the oldest "
                    + kept.oldest().size());
        }
        kept.oldest()
                .forEach(one -> notes.add("timer " + one.number() + " has failed: "
                        + one.failure().text() + ". Its command is " + one.values()));
        return notes;
    }
}
