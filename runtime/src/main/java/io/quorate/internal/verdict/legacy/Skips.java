package io.quorate.internal.verdict.legacy;

import io.quorate.api.NodeId;
import io.quorate.internal.apply.AppliedChunk;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.epoch.CurrentEpoch;
import io.quorate.internal.state.Thrown;
import io.quorate.internal.verdict.shared.VerdictMessages;
import io.quorate.spi.Origin;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Tells operators why a verdict waits, and carries out {@code admin skip}. Owned by the loop. */
public final class Skips {
    /** Logging configurations may use this name. */
    private static final GuardedLogger LOG = new GuardedLogger("io.quorate.internal.verdict.Skips");

    /** A verdict that only waits for a slow member comes before this. */
    private static final int LONG_TICKS = Jury.PATIENCE_TICKS + Ticks.ofMillis(1_000);

    private final VerdictExchange verdicts;
    private final CurrentEpoch epoch;
    private final String address;
    private final List<Skip> skips = new ArrayList<>();
    private long calendar;

    /** An operator who waits until an entry is passed. */
    private record Skip(long index, List<Origin> waived, CompletableFuture<Long> passed) {}

    Skips(VerdictExchange verdicts, CurrentEpoch epoch, String address) {
        this.verdicts = verdicts;
        this.epoch = epoch;
        this.address = address;
    }

    /** Notes the end of a task of the applier. */
    void applied(long index, AppliedChunk chunk) {
        calendar = chunk.time().time().calendar();
        if (!skips.isEmpty()) {
            skips.removeIf(skip -> skip.index <= index && skip.passed.complete(skip.index));
        }
    }

    /** Answers the operators whose decision is not enough, because a further origin is missing. */
    void tick() {
        skips.removeIf(skip -> !skip.waived.containsAll(silent(skip.index))
                && verdicts.waiting()
                        .filter(thrown -> thrown.index() == skip.index)
                        .isPresent()
                && skip.passed.completeExceptionally(new IllegalStateException(
                        "the report of a further process is missing now; read the status, and run the command again")));
    }

    /** Describes a long wait for a verdict, or for a restart, for the health. */
    public Optional<String> longWait() {
        if (verdicts.hasLeft()) {
            return Optional.of("takes no commands, because this process was removed from the cluster before all members"
                    + " ran Quorate 0.4.0. If the node is a member now, start it again");
        }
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
                .orElseThrow(() ->
                        VerdictMessages.notAwaited(index, verdicts.waiting().map(Thrown::index)));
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
    void end(String reason) {
        skips.forEach(skip -> skip.passed.completeExceptionally(new IllegalStateException(reason)));
        skips.clear();
    }
}
