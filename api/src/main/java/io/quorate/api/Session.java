package io.quorate.api;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Applies a client's commands exactly once and in order. This holds across lost answers, crashes, changes of the
 * leader, other replicas and new epochs. The cluster stores the session in its replicated state: the applied commands,
 * and the results that the client has not acknowledged.
 *
 * <p>The session proposes a command again, under the same sequence number, until it has the answer. If the replica or
 * the process fails first, another one can continue. Pass the saved token to {@link Replica#session(SessionToken)},
 * then propose the same commands under the same sequence numbers.
 *
 * <p>An unused session costs nothing, and clients do not close sessions in the cluster. When there are more sessions
 * than configured, the cluster forgets the least recently used one. The order of the log decides, not a clock. Sessions
 * without a command fill at most a quarter of the places, so a burst of new sessions does not end the others.
 *
 * <p>Any thread may call these methods. None of them blocks. Futures complete on the replica's own threads.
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
 * <p>After a crash, the next process repeats the command, which is still applied only once:
 *
 * <pre>{@code
 * try (Session<Counter> session = client.session(savedToken)) {
 *     long sum = session.propose(new Counter.Add(2)).join().orThrow();
 * }
 * }</pre>
 *
 * @param <S> the type of the state
 */
public interface Session<S> extends AutoCloseable {
    /**
     * Proposes a command under the next sequence number. Commands that one thread proposes in a session are applied in
     * that order, without gaps. Many may be under way at the same time.
     *
     * <p>There is no deadline. A caller may stop waiting for the future, but the session continues to propose the
     * command.
     *
     * @param command a command that the {@link StateMachine} contains
     * @param <R> the type of its result
     * @return the answer
     * @throws IllegalArgumentException if the state machine does not contain the command, or if it cannot be encoded
     */
    <R> CompletableFuture<Answer<R>> propose(Command<S, R> command);

    /**
     * Proposes a command under a given sequence number, and refuses it if that number is not the next one. Use this to
     * repeat several commands. If one of them is refused, the later ones do not take its number.
     *
     * @param sequence the sequence number of the command, at least 1
     * @param command a command that the {@link StateMachine} contains
     * @param <R> the type of its result
     * @return the answer
     * @throws IllegalArgumentException if the state machine does not contain the command, or if it cannot be encoded
     */
    <R> CompletableFuture<Answer<R>> propose(long sequence, Command<S, R> command);

    /**
     * Returns the position of the session. To be able to repeat a command, save the token before you propose the
     * command.
     *
     * @return the session number and the first sequence number without an answer
     */
    SessionToken token();

    /**
     * Closes this object and stops repeating its commands. Commands without an answer end as {@link Answer.Unanswered}.
     * The cluster still remembers the session. Idempotent.
     */
    @Override
    void close();

    /**
     * The answer to a command of a session.
     *
     * @param <R> type of the result
     */
    sealed interface Answer<R> {
        /**
         * The command was applied, once.
         *
         * @param index the position in the log; a repeated command has the index of its first application
         * @param result the return value of the state machine at the first application; may be null
         * @param <R> type of the result
         */
        record Applied<R>(long index, R result) implements Answer<R> {}

        /**
         * The command was not accepted. It is too large, too much data waits, its sequence number is not the next one,
         * or the session was closed. Another cause is a second client that continued from the same token: its command
         * was applied under this number. In that case the number is used up.
         *
         * @param reason names the cause and tells the operator what to do
         * @param <R> type of the result
         */
        record Refused<R>(String reason) implements Answer<R> {
            /** Rejects null. */
            public Refused {
                Objects.requireNonNull(reason, "reason");
            }
        }

        /**
         * The cluster has forgotten the session, or no longer has the answer to this command. The command was not
         * applied by this call and will not be. An earlier call may have applied it; read the state to find out. Open a
         * new session to continue.
         *
         * @param reason tells operators what the cluster has forgotten, and why
         * @param <R> type of the result
         */
        record Forgotten<R>(String reason) implements Answer<R> {
            /** Rejects null. */
            public Forgotten {
                Objects.requireNonNull(reason, "reason");
            }
        }

        /**
         * The session stopped waiting for the answer: the session or the replica was closed, the replica cannot serve
         * clients, or one of the commands needs a newer version of the application than a member has. The command may have been applied, or may be applied later. Propose it again on another
         * replica with the token of this session.
         *
         * @param reason explains the cause to operators
         * @param <R> type of the result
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
