package io.quorate.internal.verdict;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Role;
import io.quorate.internal.data.SystemEntry.Verdict;
import io.quorate.internal.state.ApplyFailure;
import io.quorate.internal.wire.Fact;
import io.quorate.spi.Status;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Carries out {@code admin skip} for an entry before the marker that has degraded this replica. Unlike an open entry, it may have
 * worked elsewhere. The leader therefore lets it fail only if it has thrown there, too, if all members that it hears are degraded
 * before the entry, and if the log has no sign of a success. Owned by the loop.
 */
final class UnmarkedSkips {
    private static final GuardedLogger LOG = new GuardedLogger(UnmarkedSkips.class);

    /** The time for which an order waits, because the members may just have started. */
    private static final int ORDER_TICKS = Ticks.ofMillis(5_000);

    private final VerdictContext replica;
    private final LoggedVerdicts log;
    private final ApplyFailure failure;
    private final Verdict verdict;
    private final long index;
    private final List<CompletableFuture<Long>> orders = new ArrayList<>();
    private int ticksLeft;

    /** The time for which this replica has known an order of any member. */
    private long orderedTicks;

    UnmarkedSkips(VerdictContext replica, LoggedVerdicts log, ApplyFailure failure) {
        this.replica = replica;
        this.log = log;
        this.failure = failure;
        this.verdict = failure.verdictIfSkipped().orElseThrow();
        this.index = verdict.index();
    }

    List<String> plan(long asked) {
        if (asked != index) {
            throw VerdictMessages.notAwaited(asked, Optional.of(index));
        }
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            throw notSkipped(refusal.get());
        }
        List<NodeId> silent = replica.others().stream()
                .filter(member -> !replica.usability().of(member).isConnected())
                .map(Member::id)
                .toList();
        return List.of(
                "let the entry at log index " + index + " fail, which is " + failure.values()
                        + ". If it has ever worked on a node, a client may have its result, and that write is lost"
                        + (silent.isEmpty()
                                ? ""
                                : ". " + replica.me().node() + " does not hear " + silent
                                        + ": make sure that these nodes have stopped, and have never applied the entry"),
                "leave the nodes degraded until you restart them");
    }

    void skip(long asked, CompletableFuture<Long> result) {
        plan(asked); // Refuses a wrong order. Its text has the entry's values, which must not reach the log output.
        LOG.warn("an operator has decided to let the entry at log index {} fail", index);
        orders.add(result);
        ticksLeft = ORDER_TICKS;
    }

    void tick() {
        if (!orders.isEmpty()) {
            answerOrders();
        }
        replica.facts().tell(Fact.SKIP, orders.isEmpty() ? 0 : index);
        orderedTicks = replica.facts().min(Fact.SKIP) == index ? orderedTicks + 1 : 0;
    }

    private void answerOrders() {
        if (log.hasFailed(index)) {
            orders.forEach(order -> order.complete(index));
            orders.clear();
        } else if (--ticksLeft == 0) {
            end(notSkipped(refusal()
                            .or(this::undegradedMember)
                            .orElse("no verdict is decided yet. Check that a majority of the voters runs, and"
                                    + " that the leader is degraded at the same index. Then run the command again"))
                    .getMessage());
        }
    }

    /** Call this after the work of the core, so that the log has all its entries. */
    void turn(Status status) {
        if (status.role() == Role.LEADER
                && orderedTicks > 0
                && !log.hasUndecided()
                && refusal().isEmpty()
                && undegradedMember().isEmpty()) {
            replica.append(verdict.encode());
        }
    }

    /** Returns a reason that no waiting can remove. */
    private Optional<String> refusal() {
        String self = replica.me().node().text();
        if (log.lastFailureUpTo(index)
                .filter(last -> last.ordinal() >= verdict.ordinal())
                .isPresent()) {
            return Optional.of("the cluster has already skipped this entry or an earlier one. Restart " + self);
        }
        // A leader gives a verdict only on the entries that it has reached.
        boolean hasWorked = log.lastSubject() > index
                || (log.lastSubject() == index && !log.hasUndecided())
                || replica.peers().hasAnotherApplied(replica.epoch().get().configuration(), index);
        return hasWorked
                ? Optional.of("another node has passed it, so a client may have its result. Start " + self
                        + " with a release in which it does not throw")
                : Optional.empty();
    }

    /** Describes a member that may apply the entry at any moment. */
    private Optional<String> undegradedMember() {
        return replica.others().stream()
                .filter(member -> replica.peers().reaches(member) && !isStillDegraded(member))
                .findFirst()
                .map(member -> member.id() + " runs, and is not degraded. Wait until it has reached the entry, or stop"
                        + " it. Then run the command again");
    }

    /** Only a report that has followed the order counts, because the member may just have restarted with a corrected release. */
    private boolean isStillDegraded(Member member) {
        return replica.peers().hasReported(member, orderedTicks)
                && !replica.usability().isNew(member)
                && replica.usability().isDegraded(member);
    }

    private IllegalStateException notSkipped(String reason) {
        return new IllegalStateException("the entry at index " + index + " was not skipped: " + reason);
    }

    void end(String reason) {
        orders.forEach(order -> order.completeExceptionally(new IllegalStateException(reason)));
        orders.clear();
    }
}
