package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells failures that a retry can overcome from those that it cannot. */
final class Refusals {
    static final long RETRY_MILLIS = 100;

    /** The setting that a replica names when it drops a command for its size. */
    private static final String SIZE_LIMIT = "limits.command-bytes";

    private static final String NOT_ENCODED = "the command cannot be encoded: ";

    /** The beginning of the reason with which a remote client drops a command at its deadline. */
    private static final String TOO_LATE = "no decision within ";

    /** The beginning of the reason with which a node drops a command until all members have a new release. */
    private static final String TOO_NEW = "the command needs version ";

    private Refusals() {}

    /**
     * Proposes an {@link UrgentCommand}. One that cannot be encoded is dropped. The outcome does not wait for the callbacks of the
     * application, because a late renewal would cost the lease. So no code of the application may depend on the future.
     */
    static <R> CompletableFuture<Outcome<R>> propose(
            Client<CoordinationState> replica, Command<CoordinationState, R> command) {
        try {
            return replica.propose(command);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(new Outcome.Dropped<>(NOT_ENCODED + e.getMessage()));
        }
    }

    /** Returns the outcome of a future that is done. */
    static <R> Outcome<R> outcome(CompletableFuture<Outcome<R>> answer) {
        return answer.isCompletedExceptionally() ? new Outcome.Unknown<>("the outcome was lost") : answer.join();
    }

    /** True if no replica would ever accept the command. */
    static boolean isUnfit(Outcome<?> outcome) {
        return outcome instanceof Outcome.Dropped<?> dropped
                && (dropped.reason().contains(SIZE_LIMIT) || dropped.reason().startsWith(NOT_ENCODED));
    }

    /** A remote client retries by itself. It gives up before its deadline only if a node refuses, as without a right. */
    private static boolean isRefusalOfNode(Outcome.Dropped<?> dropped, Client<?> client) {
        String reason = dropped.reason();
        return !(client instanceof Replica) && !reason.startsWith(TOO_LATE) && !reason.startsWith(TOO_NEW);
    }

    /** Returns the reason why a request fails after this outcome; empty if it should be repeated. */
    static Optional<String> ofRequest(Outcome<?> outcome, Client<?> client) {
        if (outcome instanceof Outcome.Dropped<?> dropped && isUnfit(dropped)) {
            return Optional.of(
                    "the name of the lock does not fit into a command; choose another one: " + dropped.reason());
        } else if (outcome instanceof Outcome.NotLeader<?> other) {
            return Optional.of("this node does not lead and has the setting forwarding = false; set it to true, or ask "
                    + other.leader().map(Object::toString).orElse("the leader") + " for the lock");
        } else if (outcome instanceof Outcome.Dropped<?> dropped && isRefusalOfNode(dropped, client)) {
            return Optional.of("the request for the lock was refused: " + dropped.reason());
        }
        Health health = client.health();
        return switch (health.state()) {
            case CLOSED, HALTED, REMOVED, DEGRADED ->
                Optional.of("this replica does not serve clients any more: " + health);
            default -> Optional.empty();
        };
    }
}
