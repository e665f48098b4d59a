package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.internal.format.TooLargeException;
import io.quorate.internal.lanes.CallbackFuture;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.internal.messages.FailedAnswers;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteAnswer.Failure;
import io.quorate.internal.messages.RemoteAnswer.Value;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.SessionAnswers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A session whose token the application keeps. Its commands have no deadline, and leave no gaps.
 *
 * @param <S> the type of the state
 */
final class RemoteSession<S> extends CommandStream implements Session<S> {
    /** Stands for the next sequence. */
    private static final long ANY = 0;

    private final String cluster;
    private final int losses;
    /** The first sequence without an answer. It advances when the application gets an answer. */
    private final AtomicLong unanswered;

    private Optional<String> closed = Optional.empty();
    /** True if the session has ended without an answer about its next commands, which another process may have applied. */
    private boolean isCutOff;

    /** Continues a session. The caller holds the lock of the core. */
    RemoteSession(ClientCore core, SessionToken token) {
        super(core, token.session(), token.next());
        this.cluster = token.cluster();
        this.losses = core.history.losses();
        this.unanswered = new AtomicLong(token.next());
    }

    /** Returns the reason why the token is of no use here. In another cluster, its number may mean another session. */
    Optional<String> foreign() {
        return core.history
                .name()
                .filter(name -> !name.equals(cluster))
                .map(name -> "session " + session + " belongs to cluster " + cluster + ", but this client uses cluster "
                        + name + ": use it there, or open a new session here");
    }

    @Override
    public <R> CompletableFuture<Answer<R>> propose(Command<S, R> command) {
        return ask(ANY, command);
    }

    @Override
    public <R> CompletableFuture<Answer<R>> propose(long sequence, Command<S, R> command) {
        if (sequence < 1) {
            throw new IllegalArgumentException("sequences begin with 1, not " + sequence);
        }
        return ask(sequence, command);
    }

    private <R> CompletableFuture<Answer<R>> ask(long sequence, Command<S, R> command) {
        byte[] bytes;
        try {
            bytes = RemoteClient.encode(core.formats, command);
        } catch (TooLargeException e) {
            return CompletableFuture.completedFuture(new Answer.Refused<>(RemoteClient.TOO_LARGE));
        }
        synchronized (core) {
            if (losses != core.history.losses()) {
                historyLost("the cluster has lost history");
            }
            core.closed().ifPresent(this::end);
            if (isCutOff) {
                return CompletableFuture.completedFuture(new Answer.Unanswered<>(closed.orElseThrow()));
            }
            Optional<String> tooLarge = core.tooLarge(bytes.length);
            if (tooLarge.isPresent()) {
                return CompletableFuture.completedFuture(new Answer.Refused<>(tooLarge.get()));
            }
            Optional<String> refusal = refusal(sequence, bytes.length);
            if (refusal.isPresent()) {
                return CompletableFuture.completedFuture(SessionAnswers.notProposed(refusal.get()));
            }
            Asked<R> asked = new Asked<>(command, bytes, sequence == ANY);
            core.activate(this, true);
            asked.sequence = nextSequence++;
            add(asked);
            return asked.future;
        }
    }

    /** Reserves the memory for a command, or returns the reason why it is refused. */
    private Optional<String> refusal(long sequence, int bytes) {
        if (closed.isPresent()) {
            return closed;
        } else if (sequence != ANY && sequence != nextSequence) {
            return Optional.of(SessionAnswers.notNext(nextSequence));
        } else if (core.setup.callbacks().isFull()) {
            return Optional.of(Callbacks.FULL);
        }
        return core.reserve(bytes)
                ? Optional.empty()
                : Optional.of("requests without an answer may use " + ClientCore.PENDING_BYTES
                        + " bytes of memory; propose more slowly");
    }

    @Override
    public SessionToken token() {
        return new SessionToken(cluster, session, unanswered.get());
    }

    @Override
    public void close() {
        synchronized (core) {
            closed = closed.or(() -> Optional.of(SessionAnswers.CLOSED));
            end(SessionAnswers.CLOSED);
        }
    }

    @Override
    public RemoteCall next() {
        foreign().ifPresent(this::end);
        return super.next();
    }

    @Override
    public void tick() {
        super.tick();
        core.activate(this, first() != null);
    }

    @Override
    public void historyLost(String reason) {
        end(reason + ". Read the state to see if the command was applied, and open a new session");
    }

    @Override
    public void end(String reason) {
        isCutOff |= closed.isEmpty();
        closed = closed.or(() -> Optional.of(reason));
        super.end(reason);
    }

    private boolean mayGetAnotherNumber(Entry<?> entry) {
        return !entry.mayBeApplied() && ((RemoteSession<?>.Asked<?>) entry).takesAnyNumber;
    }

    private final class Asked<R> extends Entry<R> {
        final CompletableFuture<Answer<R>> future = new CallbackFuture<>(core.setup.callbacks());

        private final boolean isLarge;
        private final boolean takesAnyNumber;

        Asked(Command<S, R> command, byte[] bytes, boolean takesAnyNumber) {
            super(command, bytes);
            this.isLarge = bytes.length > RemoteLimits.CONTENT_BYTES;
            this.takesAnyNumber = takesAnyNumber;
        }

        @Override
        void judge(RemoteAnswer answer) {
            if (answer instanceof Value value) {
                endWith(() -> new Answer.Applied<>(value.index(), result(value)));
            } else if (answer instanceof Failure failure) {
                judge(failure);
            } else {
                repeatAfter(answer);
            }
        }

        private void judge(Failure failure) {
            switch (failure.cause()) {
                case REFUSED -> {
                    closeGap();
                    refused(failure.reason());
                }
                case FAILED ->
                    endWith(() -> {
                        throw FailedAnswers.exception(failure);
                    });
                case FORGOTTEN -> endWith(() -> SessionAnswers.unknown(session));
                case SETTLED -> endWith(() -> SessionAnswers.settled(session, sequence));
                case TAKEN -> endWith(() -> SessionAnswers.taken(session, sequence));
                case DROPPED, NOT_LEADER, UNCERTAIN, AHEAD -> repeatAfter(failure);
            }
        }

        /**
         * Gives a large command the last number, so that its refusal leaves no gap. A client that knows the node's limit refuses it before
         * it has a number, and the commands behind it must not fare worse if it learns that limit later.
         */
        private void closeGap() {
            List<Entry<?>> later =
                    open().stream().filter(one -> one.sequence > sequence).toList();
            if (isLarge && !mayBeApplied() && later.stream().allMatch(RemoteSession.this::mayGetAnotherNumber)) {
                later.forEach(one -> one.sequence--);
                sequence += later.size();
            }
        }

        /**
         * The next command gets the number of a refused one. If it has another number already, the session must end here,
         * because it would leave a gap.
         */
        private void refused(String reason) {
            if (mayBeApplied() || nextSequence != sequence + 1) {
                closed = closed.or(() -> Optional.of("command " + sequence + " was refused: " + reason));
            }
            if (mayBeApplied()) {
                abandon(this, reason);
            } else {
                finish();
                Completions.complete(core.setup.callbacks(), future, () -> new Answer.Refused<>(reason));
            }
            open().stream()
                    .filter(later -> later.sequence > sequence)
                    .forEach(later -> abandon(later, closed.orElseThrow()));
            nextSequence = sequence;
            repeat(0);
        }

        private void endWith(Supplier<Answer<R>> answer) {
            finish();
            long position = first() == null ? nextSequence : first().sequence;
            Completions.complete(core.setup.callbacks(), future, () -> {
                unanswered.accumulateAndGet(position, Math::max);
                return answer.get();
            });
        }

        @Override
        void giveUp(String reason) {
            Completions.complete(core.setup.callbacks(), future, () -> new Answer.Unanswered<>(reason));
        }
    }
}
