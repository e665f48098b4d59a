package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.internal.lanes.SeenHistory;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells failures that a retry can overcome from those that it cannot. */
final class Refusals {
    static final long RETRY_MILLIS = 100;

    private static final String UNFIT = "the name of the lock does not fit into a command";
    /** A shorter name is not the likely cause of a refusal. */
    private static final int LONG_NAME = 200;
    /** The setting that a replica names when it drops a command for its size. */
    private static final String SIZE_LIMIT = "limits.command-bytes";
    /**
     * The retries through a wrapper around a remote client, which take about 3 s. Its {@code Dropped} may be its own, or a
     * final refusal of a node, as for a missing right. A replica has no such refusals.
     */
    private static final int MAX_UNMARKED = 30;

    private Refusals() {}

    /**
     * Proposes an {@link UrgentCommand}. One that cannot be encoded is dropped. The outcome does not wait for the callbacks of the
     * application, because a late renewal would cost the lease. So no code of the application may depend on the future.
     *
     * @param history the history in which the client has learned the places that the command names
     */
    static <R> CompletableFuture<Outcome<R>> propose(
            SeenHistory<CoordinationState> history, Command<CoordinationState, R> command) {
        try {
            return history.propose(command);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(new Outcome.Dropped<>(UNFIT + ": " + e.getMessage()));
        }
    }

    /** Returns the outcome of a future that is done. */
    static <R> Outcome<R> outcome(CompletableFuture<Outcome<R>> answer) {
        return answer.isCompletedExceptionally() ? new Outcome.Unknown<>("the outcome was lost") : answer.join();
    }

    /**
     * True if the client is known to drop the command again. A {@code Dropped} without the mark of a retry proves that only if
     * it comes directly from a remote client, because a wrapper of the application need not set the mark.
     */
    static boolean isForGood(Outcome<?> outcome, Client<?> client) {
        return isUnmarked(outcome)
                && (client instanceof SeenHistory.Source || isUnfit(outcome) || hasEnded(client.health()));
    }

    /** True for a {@code Dropped} that does not say that a retry can help. */
    static boolean isUnmarked(Outcome<?> outcome) {
        return outcome instanceof Outcome.Dropped && !outcome.isRetryable();
    }

    private static boolean isUnfit(Outcome<?> outcome) {
        return outcome instanceof Outcome.Dropped<?> dropped
                && dropped.reason() != null
                && (dropped.reason().contains(SIZE_LIMIT) || dropped.reason().startsWith(UNFIT));
    }

    private static boolean hasEnded(Health health) {
        return switch (health.state()) {
            case CLOSED, HALTED, REMOVED, DEGRADED -> true;
            default -> false;
        };
    }

    /**
     * Returns the reason why a request fails after this outcome; empty if it should be repeated.
     *
     * @param unmarked the number of {@linkplain #isUnmarked unmarked} outcomes in a row, including this one
     */
    static Optional<String> ofRequest(String lock, Outcome<?> outcome, int unmarked, Client<?> client) {
        if (outcome instanceof Outcome.NotLeader<?> other) {
            return Optional.of("this node does not lead and has the setting forwarding = false; set it to true, or ask "
                    + other.leader().map(Object::toString).orElse("the leader") + " for the lock");
        }
        Health health = client.health();
        if (hasEnded(health)) {
            return Optional.of("this replica does not serve clients any more: " + health);
        }
        boolean lasts = unmarked > MAX_UNMARKED && !(client instanceof Replica);
        String hint = lock.length() > LONG_NAME ? ". If " + UNFIT + ", choose another one" : "";
        return outcome instanceof Outcome.Dropped<?> dropped && (lasts || isForGood(dropped, client))
                ? Optional.of("the request for the lock was refused: " + dropped.reason() + hint)
                : Optional.empty();
    }
}
