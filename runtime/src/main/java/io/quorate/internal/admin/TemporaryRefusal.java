package io.quorate.internal.admin;

import io.quorate.api.Outcome;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.spi.plugin.Dialer.RefusedException;
import java.util.Set;

/**
 * Marks the refusal of a request that can succeed later. On a node, a request fails with it. In the client, it is the cause
 * of the {@link RefusedException}.
 */
public final class TemporaryRefusal extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** The states that only an operator ends. */
    private static final Set<State> LASTING = Set.of(State.REMOVED, State.DEGRADED, State.HALTED);

    TemporaryRefusal(String reason) {
        super(reason);
    }

    /** True if the same request can succeed later. */
    public static boolean isCauseOf(RefusedException refusal) {
        return refusal.getCause() instanceof TemporaryRefusal;
    }

    /** True if a node does not serve now, but will without any work on this node. */
    public static boolean passes(State state) {
        return !state.canServe() && !LASTING.contains(state);
    }

    /** Returns the client's exception for a refusal. */
    static RefusedException refusal(String reason, boolean isTemporary) {
        RefusedException refusal = new RefusedException(reason);
        if (isTemporary) {
            refusal.initCause(new TemporaryRefusal(reason));
        }
        return refusal;
    }

    /** Returns the failure of a request that has no effect on the state, so that an unknown outcome allows a retry, too. */
    static IllegalStateException failure(State state, Outcome<?> outcome, String sentence) {
        boolean mayPass = outcome.isRetryable() || outcome instanceof Outcome.Unknown;
        return mayPass && !LASTING.contains(state)
                ? new TemporaryRefusal(sentence)
                : new IllegalStateException(sentence);
    }

    /** Returns the reason of an outcome that is not decided. */
    static String reason(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Dropped<?> dropped) {
            return dropped.reason();
        } else if (outcome instanceof Outcome.Unknown<?> unknown) {
            return unknown.reason();
        }
        return outcome instanceof Outcome.Overloaded ? "this node is overloaded" : "this node does not lead";
    }
}
