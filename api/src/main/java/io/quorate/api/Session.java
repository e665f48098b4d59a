package io.quorate.api;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Applies a client's commands exactly once and in order. This holds across lost answers, crashes, leader changes, replica
 * switches and new epochs. The cluster stores the session in its replicated state: the applied commands, and the results
 * that the client has not acknowledged.
 *
 * <p>The session retries a command under the same sequence number until it has the answer. If the replica or process fails
 * first, another can resume: pass the saved token to {@link Replica#session(SessionToken)}, then propose the same commands
 * under the same sequence numbers.
 *
 * <p>An unused session costs nothing, and clients do not close sessions in the cluster. When there are more sessions than
 * configured, the cluster forgets the least recently used one. Log order decides, not a clock. Sessions without a command
 * are evicted first while they fill over a quarter of the slots, so a burst of them cannot evict all others.
 *
 * <p>A session is thread-safe, and no method blocks. Futures complete on the client's own threads.
 *
 * <p>This process saves the token before it proposes a command:
 *
 * <pre>{@code
 * try (Session<Counter> session = client.session().join()) {
 *     save(session.token());
 *     long sum = session.propose(new Counter.Add(2)).join().orThrow();
 * }
 * }</pre>
 *
 * <p>After a crash, the next process retries the command, which is still applied only once:
 *
 * <pre>{@code
 * try (Session<Counter> session = client.session(savedToken)) {
 *     long sum = session.propose(new Counter.Add(2)).join().orThrow();
 * }
 * }</pre>
 *
 * @param <S> the state's type
 */
public interface Session<S> extends AutoCloseable {
    /**
     * Proposes a command under the next sequence number. Commands that one thread proposes in a session are applied in that
     * order, without gaps. Many may be in flight concurrently.
     *
     * <p>There is no deadline. The session keeps retrying the command even if you stop waiting for the future.
     *
     * <p>If the command throws, it has no effect, and the future fails with a {@link CommandFailedException}.
     *
     * @param command a command registered with the {@link StateMachine}
     * @param <R> the result type
     * @return the answer
     * @throws IllegalArgumentException if the command is not registered or cannot be encoded
     */
    <R> CompletableFuture<Answer<R>> propose(Command<S, R> command);

    /**
     * Proposes a command under a given sequence number, and refuses it if that number is not the next one. Use this to retry
     * several commands. If one of them is refused, the later ones do not take its number.
     *
     * @param sequence the command's sequence number, at least 1
     * @param command a command registered with the {@link StateMachine}
     * @param <R> the result type
     * @return the answer
     * @throws IllegalArgumentException if the command is not registered or cannot be encoded
     */
    <R> CompletableFuture<Answer<R>> propose(long sequence, Command<S, R> command);

    /**
     * Returns the token that resumes this session. Save it before proposing a command that you may need to retry. Once the
     * session has continued past that command's answer, a retry is {@link Answer.Forgotten}.
     *
     * @return the session number and the first sequence number without an answer
     */
    SessionToken token();

    /**
     * Closes this object and stops retrying its commands. Pending commands complete as {@link Answer.Unanswered}. The
     * cluster still remembers the session. Idempotent.
     */
    @Override
    void close();

    /**
     * The answer to a session command.
     *
     * @param <R> the result type
     */
    sealed interface Answer<R> {
        /**
         * The command was applied, once.
         *
         * @param index the log index; a retried command has the index of its first application
         * @param result the state machine's return value from the first application; may be null
         * @param <R> the result type
         */
        record Applied<R>(long index, R result) implements Answer<R> {}

        /**
         * The command was not accepted. It is too large, too much data is queued, its sequence number is not the next one,
         * it needs an application version that a member lacks, the client lacks the right, or the session was closed.
         * Alternatively, a second client resumed from the same token, and its command was applied under this number, which
         * is now used up.
         *
         * @param reason names the cause and tells the operator what to do
         * @param <R> the result type
         */
        record Refused<R>(String reason) implements Answer<R> {
            /** Rejects null. */
            public Refused {
                Objects.requireNonNull(reason, "reason");
            }
        }

        /**
         * The cluster has forgotten the session, or no longer has this command's answer. The command was not applied by this
         * call and will not be. An earlier call may have applied it; read the state to find out. Open a new session to
         * continue.
         *
         * @param reason tells operators what the cluster has forgotten, and why
         * @param <R> the result type
         */
        record Forgotten<R>(String reason) implements Answer<R> {
            /** Rejects null. */
            public Forgotten {
                Objects.requireNonNull(reason, "reason");
            }
        }

        /**
         * The session stopped waiting for the answer: the session or its client was closed; the replica is halted,
         * degraded, removed or a follower with forwarding off; or a pending command needs an application version that a
         * member lacks. The command may have been applied, or may be applied later. Retry it on another replica with this
         * session's token. Without a quorum, the session keeps waiting. A remote client also gets this answer after lost
         * history: then read the state and open a new session instead.
         *
         * @param reason explains the cause to operators
         * @param <R> the result type
         */
        record Unanswered<R>(String reason) implements Answer<R> {
            /** Rejects null. */
            public Unanswered {
                Objects.requireNonNull(reason, "reason");
            }
        }

        /**
         * Returns the result, for callers that treat every other answer as a failure.
         *
         * @return the result of an {@link Applied}; may be null
         * @throws IllegalStateException if the answer is not {@link Applied}; the message contains the answer
         */
        default R orThrow() {
            if (this instanceof Applied<R> applied) {
                return applied.result();
            }
            throw new IllegalStateException("not applied: " + this);
        }
    }
}
