package io.quorate.coordination;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.internal.lanes.SeenHistory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Repeats a command that gives up a place until it is decided, or until the place has probably expired. */
final class Withdrawal implements PeriodicTask {
    /** The default deadline of a request. */
    private static final long OVERDUE_MILLIS = 5_000;

    private final Coordination coordination;
    private final SeenHistory<CoordinationState> history;
    private final Command<CoordinationState, ?> command;
    private final long leaseMillis;
    private final long begin;
    private final CompletableFuture<Void> over;
    private long next;
    private Optional<CompletableFuture<? extends Outcome<?>>> answer = Optional.empty();

    /**
     * Creates a withdrawal.
     *
     * @param history the history to which the place belongs. In another one, its index may mean the place of another client
     * @param begin the moment of the first attempt
     * @param leaseMillis the lease of the place. The attempts last twice as long, because the cluster may count from a later
     *     moment than this node
     * @param over is completed when the attempts end
     */
    Withdrawal(
            Coordination coordination,
            SeenHistory<CoordinationState> history,
            Command<CoordinationState, ?> command,
            long begin,
            long leaseMillis,
            CompletableFuture<Void> over) {
        this.coordination = coordination;
        this.history = history;
        this.command = command;
        this.leaseMillis = leaseMillis;
        this.begin = begin;
        this.over = over;
        this.next = begin;
    }

    @Override
    public void step(long now) {
        Optional<CompletableFuture<? extends Outcome<?>>> done = answer.filter(CompletableFuture::isDone);
        if (coordination.tasks().isClosed() || (done.isPresent() && isLast(done.get(), now))) {
            over.complete(null);
        } else if (!isDone() && (answer.isEmpty() || done.isPresent()) && now - next >= 0) {
            next = now + Refusals.RETRY_MILLIS;
            answer = Optional.of(Refusals.propose(history, command));
            coordination.tasks().wakeAfter(answer.get(), this);
        }
    }

    boolean isOverdue(long now) {
        return now - begin >= OVERDUE_MILLIS;
    }

    private boolean isLast(CompletableFuture<? extends Outcome<?>> done, long now) {
        return (!done.isCompletedExceptionally() && isFinal(done.join())) || (now - begin) / 2 > leaseMillis;
    }

    private boolean isFinal(Outcome<?> outcome) {
        return outcome instanceof Outcome.Decided || Refusals.isForGood(outcome, coordination.replica());
    }

    @Override
    public boolean isDone() {
        return over.isDone();
    }
}
