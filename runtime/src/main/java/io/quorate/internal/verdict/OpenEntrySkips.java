package io.quorate.internal.verdict;

import io.quorate.api.NodeId;
import io.quorate.internal.data.AdminHint;
import io.quorate.internal.data.Trust;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Tells operators which open entry holds up this replica, and carries out {@code admin skip} for it. Owned by the loop. */
final class OpenEntrySkips {
    private static final GuardedLogger LOG = new GuardedLogger(OpenEntrySkips.class);

    /** A verdict comes sooner, even if another leader has to give it. */
    private static final int LONG_TICKS = Ticks.ofMillis(3_000);

    private final VerdictContext replica;
    private final LoggedVerdicts log;
    private final Trials trials;
    private final TrustedProcesses trust;

    /** The time for which this replica has had a leader, and has not had to load or replay. */
    private long ticksWithLeader;

    /** The operators who wait for the verdict on each entry. */
    private final TreeMap<Long, CompletableFuture<Long>> orders = new TreeMap<>();

    OpenEntrySkips(VerdictContext replica, LoggedVerdicts log, Trials trials, TrustedProcesses trust) {
        this.trust = trust;
        this.replica = replica;
        this.log = log;
        this.trials = trials;
    }

    /** Adds the way out to the description of a busy state machine, or describes a long wait for a leader's verdict. */
    Optional<String> explain(Optional<String> busy) {
        long current = trials.current();
        if (busy.isPresent() && current > 0) {
            return Optional.of(explainLongTrial(current, busy.get()));
        }
        long blocked = trials.blocked();
        if (blocked > 0 && !trust.missing(blocked).stream().allMatch(trust::runs)) {
            return Optional.of(waitsForProcesses(blocked));
        }
        // A finished trial keeps the gate closed, which looks like a busy state machine.
        boolean waits = replica.applier().current() == 0 && (busy.isPresent() ? trials.isWaiting() : lacksVerdict());
        return waits ? note().or(() -> busy) : busy;
    }

    private String explainLongTrial(long current, String busy) {
        if (log.hasFailed(current)) {
            return "the cluster has skipped " + name(current)
                    + ", but it still runs here, and cannot be interrupted. Start this node again";
        }
        return trials.isOpen(current) && trust.mayFail(current)
                ? busy + ". Nobody has seen its effects, so you can also let it fail: " + hint(current)
                : busy;
    }

    /** A new leader first gets its chance. If another member has applied the entry, this replica only lags behind the verdict. */
    private boolean lacksVerdict() {
        return trials.waitedTicks() >= LONG_TICKS
                && ticksWithLeader >= Trials.TIMEOUT_TICKS
                && !replica.peers().hasAnotherApplied(replica.epoch().get().configuration(), trials.firstOpen());
    }

    /** Describes a long wait for a verdict. */
    Optional<String> note() {
        long open = firstOpen();
        if (open == Long.MAX_VALUE || (trials.waitedTicks() < LONG_TICKS && !isAlone())) {
            return Optional.empty();
        } else if (trials.blocked() > 0) {
            return Optional.of(waitsForProcesses(trials.blocked()));
        }
        return Optional.of("waits for a leader's verdict on " + name(open)
                + (isAlone() || trust.mayFail(open)
                        ? ". If that entry ends the process of each leader, let it fail: " + hint(open)
                        : ""));
    }

    private String waitsForProcesses(long index) {
        List<NodeId> lost = missing(index, false);
        return name(index) + " has thrown here, but cannot fail alone"
                + (lost.isEmpty()
                        ? " until it has thrown on " + missing(index, true) + ", too. See the status there"
                        : ", because it may have worked on " + lost
                                + ", in a process that has since ended or cannot be reached."
                                + " Restart the nodes with a release in which it does not throw. Or let it fail, although a client"
                                + " may have its result: " + hint(index));
    }

    private List<NodeId> missing(long index, boolean runs) {
        return trust.missing(index).stream()
                .filter(one -> trust.runs(one) == runs)
                .map(Trust.NodeProcess::node)
                .toList();
    }

    /** True if this replica does not take part yet. After an entry has ended all processes, the first one takes the order like this. */
    boolean isAlone() {
        return replica.epoch().running().isEmpty();
    }

    private long firstOpen() {
        if (!isAlone()) {
            return trials.firstOpen();
        } else if (!log.seemsMarked()) {
            return Long.MAX_VALUE;
        }
        // No state is loaded, so only the log can tell. The order is dropped later if the entry turns out not to be
        // open.
        return replica.application().declaresFailingAlone(replica.application().version())
                ? log.firstCommandAfter(log.lastSubject())
                : log.firstSwitchAfter(log.lastSubject());
    }

    private String name(long index) {
        return (log.isSwitch(index) ? "the migration" : "the command") + " at log index " + index;
    }

    private String hint(long index) {
        return AdminHint.at(replica.me().address(), "skip " + index);
    }

    List<String> plan(long index) {
        long held = trials.isOpen(trials.current()) ? trials.current() : firstOpen();
        if (index != held && index != firstOpen()) {
            throw VerdictMessages.notAwaited(index, Optional.of(held).filter(one -> one < Long.MAX_VALUE));
        }
        return List.of(
                "let " + name(index) + " fail"
                        + (isAlone() || trust.mayFail(index)
                                ? " (nobody has seen its effects), unless the leader gives its verdict first"
                                : risk(index)),
                "interrupt it on the nodes that run it in a database. Any other node that hangs in it needs a restart");
    }

    /** Describes what skipping a command may lose while processes are trusted, or refuses it. */
    private String risk(long index) {
        if (!trials.mayOverrule(index) || (index != trials.blocked() && index != trials.current())) {
            List<NodeId> running = missing(index, true);
            throw new IllegalStateException(
                    "the entry at index " + index + " was not skipped, because a client may have its result. "
                            + (running.isEmpty()
                                    ? "It has not thrown on this node, or has worked on another one. Follow the advice in the leader's status"
                                    : "It has not thrown on " + running
                                            + ", which may still apply it. Wait for that, or stop " + running));
        }
        List<NodeId> lost = missing(index, false);
        return ". If it has worked on " + lost
                + ", a client may have its result, and that write is lost. Make sure that the process which " + lost
                + " ran at that time has stopped";
    }

    void skip(long index, CompletableFuture<Long> result) {
        LOG.warn("an operator has decided to {}", String.join(", and to ", plan(index)));
        var unused = orders.computeIfAbsent(index, one -> new CompletableFuture<>())
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        result.complete(done);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
    }

    void tick() {
        boolean hasLeader =
                replica.epoch().get().requests().leadership().leader().isPresent();
        ticksWithLeader = hasLeader && !trials.isBehindVerdicts() ? ticksWithLeader + 1 : 0;
        announce();
    }

    /** Call this as soon as a verdict counts, because the log forgets a failure once a snapshot or a commit covers it. */
    void answerOrders() {
        while (!orders.isEmpty() && !trials.isOpen(orders.firstKey())) {
            Map.Entry<Long, CompletableFuture<Long>> order = orders.pollFirstEntry();
            if (log.hasFailed(order.getKey())) {
                order.getValue().complete(order.getKey());
            } else {
                order.getValue()
                        .completeExceptionally(new IllegalStateException("the entry at index " + order.getKey()
                                + " was not skipped: it no longer waits for a verdict"));
            }
        }
    }

    /** Tells the others of the first order. A restarted replica must do so even before it knows that the marker is decided. */
    void announce() {
        replica.facts().tell(Fact.SKIP, orders.isEmpty() ? 0 : orders.firstKey());
    }

    void end(String reason) {
        orders.values().forEach(order -> order.completeExceptionally(new IllegalStateException(reason)));
        orders.clear();
    }
}
