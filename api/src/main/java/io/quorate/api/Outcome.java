package io.quorate.api;

import java.util.Objects;
import java.util.Optional;

/**
 * The outcome of a proposal or a read.
 *
 * <p>{@link NotLeader}, {@link Overloaded} and {@link Dropped} are definitive: the command has not been applied and never
 * will be. {@link Unknown} is the only outcome that leaves this open.
 *
 * <p>Handle four cases:
 *
 * <pre>{@code
 * Outcome<Long> outcome = client.propose(new Counter.Add(2)).join();
 * if (outcome instanceof Outcome.Decided<Long> decided) {
 *     System.out.println("The sum is " + decided.result());
 * } else if (outcome instanceof Outcome.Unknown<Long>) {
 *     System.out.println("Possibly applied. Read the state before you try again.");
 * } else if (outcome.isRetryable()) {
 *     System.out.println("Not applied. Try again after a pause.");
 * } else {
 *     System.out.println("Not applied: " + outcome);
 * }
 * }</pre>
 *
 * @param <R> the result type
 */
public sealed interface Outcome<R> {
    /**
     * The command was decided and applied, or the read was answered.
     *
     * @param index the command's log index. A read's answer reflects all entries up to and including this index, and no
     *     later ones
     * @param result the state machine's return value; may be null
     * @param <R> the result type
     */
    record Decided<R>(long index, R result) implements Outcome<R> {}

    /**
     * This replica is not the leader, and forwarding is off. The command was not proposed.
     *
     * @param leader the node to ask instead, if known
     * @param <R> the result type
     */
    record NotLeader<R>(Optional<NodeId> leader) implements Outcome<R> {
        /** Rejects null. */
        public NotLeader {
            Objects.requireNonNull(leader, "leader");
        }
    }

    /**
     * The command was not proposed, because too much work is queued. Either the cluster cannot answer the waiting commands
     * or reads before their deadline, or the limit on waiting bytes, reads or callbacks is reached. Retry later, or send
     * fewer commands.
     *
     * @param pendingBytes the bytes currently waiting. If reads or callbacks are refused, both components are counts
     *     instead
     * @param limitBytes the configured limit. If the command would have waited too long, it equals {@code pendingBytes}
     * @param <R> the result type
     */
    record Overloaded<R>(long pendingBytes, long limitBytes) implements Outcome<R> {}

    /**
     * The command was not applied and never will be.
     *
     * @param reason explains the cause to operators
     * @param <R> the result type
     */
    record Dropped<R>(String reason) implements Outcome<R> {
        /** The end of the reason carries the fact, so that it survives where only the text is passed on. */
        private static final String RETRYABLE = " (a retry can help)";

        /**
         * Creates a {@linkplain #isRetryable retryable} outcome for a temporary cause.
         *
         * @param reason explains the cause to operators; the outcome appends a marker
         * @param <R> the result type
         * @return the outcome
         */
        public static <R> Dropped<R> retryable(String reason) {
            return new Dropped<>(reason.endsWith(RETRYABLE) ? reason : reason + RETRYABLE);
        }
    }

    /**
     * The command may have been applied, may be applied later, or may never be applied.
     *
     * @param reason explains the cause to operators
     * @param <R> the result type
     */
    record Unknown<R>(String reason) implements Outcome<R> {}

    /**
     * Returns whether a retry can help: the command was not applied, and the same command or read can succeed later. This is
     * true for {@link Overloaded}, for {@link NotLeader}, and for a {@link Dropped} with a temporary cause, such as an
     * election or a rolling upgrade. It is false for {@link Unknown}, because a retry could apply the command twice.
     * It is also false if this replica is closed, removed or degraded, although another replica may succeed.
     *
     * @return true if the caller should retry after a pause
     */
    default boolean isRetryable() {
        return this instanceof Dropped<R> dropped
                ? dropped.reason() != null && dropped.reason().endsWith(Dropped.RETRYABLE)
                : this instanceof Overloaded || this instanceof NotLeader;
    }

    /**
     * Returns the result, for callers that treat every other outcome as a failure.
     *
     * @return the result of a {@link Decided}; may be null
     * @throws IllegalStateException if the outcome is not {@link Decided}; the message contains the outcome
     */
    default R orThrow() {
        if (this instanceof Decided<R> decided) {
            return decided.result();
        }
        throw new IllegalStateException("not decided: " + this);
    }
}
