package io.quorate.internal.verdict;

import io.quorate.api.NodeId;
import io.quorate.internal.apply.AppliedChunk;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.state.Failures;
import io.quorate.internal.state.Thrown;
import io.quorate.spi.Origin;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Tells operators which commands have failed and why a verdict waits, and carries out {@code admin skip}. Owned by the loop. */
public final class FailureNotes {
    private static final GuardedLogger LOG = new GuardedLogger(FailureNotes.class);

    /** A verdict that only waits for a slow member comes before this. */
    private static final int LONG_TICKS = Jury.PATIENCE_TICKS + Ticks.ofMillis(1_000);

    private final VerdictExchange verdicts;
    private final CurrentEpoch epoch;
    private final String address;
    private final Supplier<Optional<ApplyFailure>> degraded;
    private final List<Skip> skips = new ArrayList<>();
    private volatile Failures failures = Failures.NONE;
    private long calendar;

    /** An operator who waits until an entry is passed. */
    private record Skip(long index, List<Origin> waived, CompletableFuture<Long> passed) {}

    /** Creates the notes of the node that listens at an address. */
    public FailureNotes(
            VerdictExchange verdicts, CurrentEpoch epoch, String address, Supplier<Optional<ApplyFailure>> degraded) {
        this.verdicts = verdicts;
        this.epoch = epoch;
        this.address = address;
        this.degraded = degraded;
    }

    /** Notes the end of a task of the applier. */
    public void applied(long index, AppliedChunk chunk) {
        failures = chunk.failures();
        calendar = chunk.time().time().calendar();
        if (!skips.isEmpty()) {
            skips.removeIf(skip -> skip.index <= index && skip.passed.complete(skip.index));
        }
    }

    /** Answers the operators whose decision is not enough, because a further origin is missing. */
    public void tick() {
        skips.removeIf(skip -> !skip.waived.containsAll(silent(skip.index))
                && verdicts.waiting()
                        .filter(thrown -> thrown.index() == skip.index)
                        .isPresent()
                && skip.passed.completeExceptionally(new IllegalStateException(
                        "the report of a further process is missing now; read the status, and run the command again")));
    }

    /** Returns the number of entries that the cluster has skipped. Any thread may call this. */
    public long count() {
        return failures.count();
    }

    /** Returns the notes for the status. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        degraded.get()
                .filter(failure -> !failure.values().isEmpty())
                .ifPresent(failure -> notes.add("the entry at index " + failure.index() + " is " + failure.values()));
        failures.command()
                .ifPresent(last ->
                        notes.add("entries that have failed alone: " + failures.count() + ". The last command was "
                                + last.text() + ". The log of a node that has tried it has the stack trace"));
        return notes;
    }

    /** Describes a long wait for a verdict, for the health. */
    public Optional<String> longWait() {
        return verdicts.waiting().isEmpty() || verdicts.waitedTicks() < LONG_TICKS
                ? Optional.empty()
                : verdicts.waiting().map(this::longWait);
    }

    private String longWait(Thrown thrown) {
        List<Origin> missing = silent(thrown.index());
        return "applies nothing until the cluster has a verdict on " + thrown.getMessage() + ". "
                + (missing.isEmpty()
                        ? "It waits until the leader, a majority of the voters and the nodes with later commands have tried it; their status names the reason"
                                + lagging(thrown.index())
                        : "It waits for " + names(missing)
                                + ", which may have acknowledged it. A new start of that node cannot tell. "
                                + cutOff(missing) + "If that process has ended, run "
                                + AdminHint.at(address, "skip " + thrown.index()));
    }

    private String lagging(long index) {
        List<NodeId> nodes =
                epoch.running().map(now -> verdicts.lagging(index, now)).orElse(List.of());
        return nodes.isEmpty() ? "" : ". These have later commands, and have not tried it: " + nodes;
    }

    /** A node of which no process is heard may still run, and serve its clients from its decided entries. */
    private String cutOff(List<Origin> missing) {
        return missing.stream()
                .map(Origin::node)
                .distinct()
                .filter(node ->
                        epoch.running().filter(now -> verdicts.hears(node, now)).isEmpty())
                .map(node -> node + " may only be cut off: connect it again, or make sure that it has stopped. ")
                .collect(Collectors.joining());
    }

    private List<Origin> silent(long index) {
        return epoch.running().map(now -> verdicts.silent(index, now)).orElse(List.of());
    }

    private static String names(List<Origin> origins) {
        return origins.stream()
                .map(origin -> "a process of " + origin.node())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    /**
     * Describes what {@link #skip} would do.
     *
     * @throws IllegalStateException if this replica does not wait for a verdict on this entry
     */
    public List<String> plan(long index) {
        Thrown thrown = verdicts.waiting()
                .filter(waiting -> waiting.index() == index)
                .orElseThrow(() -> new IllegalStateException("this node does not wait for a verdict on index " + index
                        + verdicts.waiting()
                                .map(other -> ", but on index " + other.index())
                                .orElse("")
                        + "; its status names the entry at which it waits"));
        List<Origin> missing = silent(index);
        if (missing.isEmpty()) {
            throw new IllegalStateException(
                    "no report of an origin that has ended is missing: this node " + longWait(thrown));
        }
        return List.of(
                "skip " + thrown.getMessage() + ". It is " + thrown.values() + ", of about "
                        + Instant.ofEpochMilli(calendar).truncatedTo(ChronoUnit.SECONDS),
                "do without the report of " + names(missing)
                        + ", also for later entries that are in the log now. "
                        + cutOff(missing)
                        + "If that process ran a release in which the command works, it may have acknowledged it, and that write is lost");
    }

    /** Waives the reports that are missing for an entry. The result completes when this replica has passed the entry. */
    public void skip(long index, CompletableFuture<Long> result) {
        try {
            LOG.warn("an operator has decided to {}", String.join(", and to ", plan(index)));
            skips.add(new Skip(index, verdicts.waive(index, epoch.get()), result));
        } catch (IllegalStateException e) {
            result.completeExceptionally(e);
        }
    }

    /** Answers the waiting operators, because the replica applies nothing any more. */
    public void end(String reason) {
        skips.forEach(skip -> skip.passed.completeExceptionally(new IllegalStateException(reason)));
        skips.clear();
    }
}
