package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.internal.lanes.CallbackFuture;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.internal.lanes.UrgentCommand;
import io.quorate.internal.messages.FailedAnswers;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteAnswer.Overloaded;
import io.quorate.internal.messages.RemoteAnswer.Value;
import io.quorate.internal.messages.Retries;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The session behind {@code Client.propose}. It is borrowed for the first command, opened anew if the cluster has forgotten
 * it, and given back when the client is closed. Each command ends at its deadline. It gets its sequence only when it is
 * sent, so that shedding leaves no gap.
 */
class ImplicitSession extends CommandStream {
    private boolean isOpening;
    /** True if the session is of no use any more. A new one follows when all its requests are answered. */
    private boolean isSpent;
    /** False after a session has failed, because the other spare ones are older. */
    private boolean mayBorrow = true;

    /** The most time left in a command that the node has refused as too late, since the stream last went back. */
    private long tooLittleTicks;

    private Optional<SessionReturn> farewell = Optional.empty();

    ImplicitSession(ClientCore core) {
        super(core, 0, 1);
    }

    /** Adds a command. If it {@code isBound}, it ends with the present history of the cluster. */
    <R> CompletableFuture<Outcome<R>> propose(Command<?, R> command, byte[] bytes, boolean isBound) {
        Callbacks callbacks = command instanceof UrgentCommand ? Callbacks.DIRECT : core.setup.callbacks();
        if (core.closed().isPresent()) {
            return CompletableFuture.completedFuture(
                    new Outcome.Dropped<>(core.closed().get()));
        } else if (callbacks.isFull()) {
            return CompletableFuture.completedFuture(
                    new Outcome.Overloaded<>(Callbacks.MAX_WAITING, Callbacks.MAX_WAITING));
        } else if (!core.reserve(bytes.length, memory())) {
            return CompletableFuture.completedFuture(
                    new Outcome.Overloaded<>(core.pendingBytes(), ClientCore.PENDING_BYTES));
        }
        Proposal<R> proposal = new Proposal<>(command, bytes, callbacks, isBound);
        if (!add(proposal)) {
            proposal.finish();
            return CompletableFuture.completedFuture(core.overloaded());
        }
        openIfNeeded();
        return proposal.future;
    }

    /** Returns the limit on the memory for all requests, up to which this session takes commands. */
    long memory() {
        return ClientCore.PENDING_BYTES;
    }

    boolean isOpening() {
        return isOpening;
    }

    private void openIfNeeded() {
        if (session == 0 && !isOpening && first() != null) {
            isOpening = true;
            core.openings.add(new SessionOpening(core, mayBorrow, this::opened, this::notOpened));
        }
    }

    private void opened(long number, long next) {
        isOpening = false;
        session = number;
        nextSequence = next;
        kept.restart(next - 1);
        open().forEach(entry -> entry.sequence = UNNUMBERED);
        repeat(0);
        core.ready(this);
    }

    private void notOpened(String reason) {
        isOpening = false;
        end(reason);
    }

    @Override
    public RemoteCall next() {
        if (farewell.isPresent()) {
            return farewell.get().isSent() ? null : farewell.get();
        }
        return session == 0 || isSpent ? null : super.next();
    }

    /** Lets the cluster release the results, and lend the session to another client. All commands must have ended. */
    void giveBack() {
        if (session != 0 && !isSpent && core.contact.serving() != null) {
            farewell = Optional.of(new SessionReturn(session, nextSequence - 1));
            core.ready(this);
        }
    }

    boolean isGivingBack() {
        return farewell.isPresent() && !farewell.get().isOver();
    }

    @Override
    void quiet() {
        if (isSpent) {
            mayBorrow = false;
            replace("the cluster has forgotten the session of this client (sessions.max, sessions.max-bytes)");
        }
        super.quiet();
    }

    /** Only a command that surely was not applied can move to another session. */
    private void replace(String reason) {
        isSpent = false;
        session = 0;
        open().stream().filter(Entry::mayBeApplied).forEach(entry -> abandon(entry, reason));
        openIfNeeded();
    }

    @Override
    public void historyLost(String reason) {
        open().stream()
                .filter(entry -> entry instanceof Proposal<?> proposal && proposal.isBound)
                .forEach(entry -> abandon(entry, reason));
        replace(reason);
    }

    @Override
    public void tick() {
        if (isPaced() && first() != null) {
            boolean isSteady = times.areSteady(core.now());
            long needed = core.contact.serving() == null ? 0 : core.needed(times);
            backlog.shed(core.now(), needed, isSteady, late -> ((Proposal<?>) late).shed(isSteady));
        }
        for (Entry<?> oldest = first(); oldest != null && oldest.due() <= core.now(); oldest = first()) {
            expire(oldest);
        }
        super.tick();
    }

    /** A command that the node refuses takes all later ones with it, so the stream begins again with one that has time to spare. */
    @Override
    void goesBack() {
        boolean isSteady = times.areSteady(core.now());
        long needed = Math.max(core.needed(times), tooLittleTicks) + core.marginTicks();
        tooLittleTicks = 0;
        while (isPaced()
                && first() instanceof Proposal<?> oldest
                && !oldest.mayBeApplied()
                && oldest.due() <= core.now() + backlog.minLeft(needed)) {
            oldest.shed(isSteady);
        }
    }

    private void expire(Entry<?> entry) {
        String cause = entry.obstacle.isEmpty() ? "" : "; the last answer was: " + entry.obstacle;
        abandon(entry, Retries.mark("no decision within " + core.deadline() + "; " + core.contact.describe() + cause));
        core.ready(this);
    }

    private final class Proposal<R> extends Entry<R> {
        final CompletableFuture<Outcome<R>> future;
        final long deadline = core.now() + core.deadlineTicks();
        final boolean isBound;
        private final Callbacks callbacks;

        Proposal(Command<?, R> command, byte[] bytes, Callbacks callbacks, boolean isBound) {
            super(command, bytes);
            this.isBound = isBound;
            this.callbacks = callbacks;
            this.future = new CallbackFuture<>(callbacks);
        }

        @Override
        void judge(RemoteAnswer answer) {
            if (answer instanceof Value value) {
                endWith(() -> new Outcome.Decided<>(value.index(), result(value)));
            } else if (answer instanceof Overloaded full && !mayBeApplied()) {
                endWith(() -> new Outcome.Overloaded<>(full.pending(), full.limit()));
                if (full.pending() == full.limit()) { // The node has memory left, so it has found the time too short.
                    times.refused(core.now(), sentAt, deadline - sentAt);
                    tooLittleTicks = Math.max(tooLittleTicks, deadline - sentAt);
                    backlog.refused(core.now(), late -> ((Proposal<?>) late).shed(true));
                }
            } else if (answer instanceof Failure failure) {
                judge(failure);
            } else {
                repeatAfter(answer);
            }
        }

        private void judge(Failure failure) {
            switch (failure.cause()) {
                case REFUSED -> abandon(this, failure.reason());
                case FAILED ->
                    endWith(() -> {
                        throw FailedAnswers.exception(failure);
                    });
                case FORGOTTEN -> isSpent = true;
                case SETTLED, TAKEN -> {
                    isSpent = true;
                    endWith(() -> new Outcome.Unknown<>("another client has used the session of this one"));
                }
                case DROPPED, NOT_LEADER, UNCERTAIN, AHEAD -> repeatAfter(failure);
            }
        }

        @Override
        public long due() {
            return deadline;
        }

        void shed(boolean isOverload) {
            if (isDone()) {
                return;
            }
            if (isOverload) {
                Outcome<R> outcome = core.overloaded();
                endWith(() -> outcome);
            } else {
                expire(this);
            }
        }

        private void endWith(Supplier<Outcome<R>> outcome) {
            finish();
            Completions.complete(callbacks, future, outcome);
        }

        @Override
        void giveUp(String reason) {
            Outcome<R> outcome =
                    mayBeApplied() ? new Outcome.Unknown<>(Retries.unmarked(reason)) : new Outcome.Dropped<>(reason);
            Completions.complete(callbacks, future, () -> outcome);
        }
    }
}
