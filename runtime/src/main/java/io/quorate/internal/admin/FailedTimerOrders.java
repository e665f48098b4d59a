package io.quorate.internal.admin;

import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus;
import io.quorate.internal.command.Proposals;
import io.quorate.internal.command.SessionProposal;
import io.quorate.internal.data.SystemEntry.FailedTimerOrder;
import io.quorate.internal.state.FailedTimers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Carries out {@code admin retry-timer} and {@code admin drop-timer}. Any thread may call it. */
public final class FailedTimerOrders {
    private final Supplier<ReplicaStatus> status;
    private final Supplier<FailedTimers> failed;
    private final Proposals proposals;

    public FailedTimerOrders(Supplier<ReplicaStatus> status, Supplier<FailedTimers> failed, Proposals proposals) {
        this.status = status;
        this.failed = failed;
        this.proposals = proposals;
    }

    /**
     * Returns the number of timers that the order has reached. Earlier releases cannot read its entry, but a failed timer exists only
     * after the first {@code Trust} entry.
     */
    CompletionStage<Long> serve(FailedTimerOrder order) {
        if (failed.get().count() == 0) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    status.get().node() + " has no failed timer; if another node's status lists one, ask that node"));
        }
        return proposals.offer(new SessionProposal(order.encode(), 1)).thenApply(outcome -> count(order, outcome));
    }

    private long count(FailedTimerOrder order, Outcome<Object> outcome) {
        if (!(outcome instanceof Outcome.Decided<Object> decided)) {
            throw TemporaryRefusal.failure(
                    status.get().health().state(),
                    outcome,
                    "the order was not confirmed: " + TemporaryRefusal.reason(outcome)
                            + "; check admin status before you repeat it");
        }
        long count = (Long) decided.result();
        if (count == 0 && order.number() != FailedTimerOrder.ALL) {
            throw new IllegalStateException("there is no failed timer with the number " + order.number()
                    + "; the notes of admin status list the numbers");
        }
        return count;
    }
}
