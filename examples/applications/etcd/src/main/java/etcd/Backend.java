package etcd;

import io.grpc.Status;
import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Calls the replica, and translates its outcomes into gRPC statuses.
 *
 * @param executor completes the futures, because encoding a large response in a replica's callback would delay all others
 */
record Backend(Replica<Keys> replica, Executor executor) {
    <R> CompletableFuture<R> propose(Refusable<R> command) {
        return replica.propose(command)
                .thenApplyAsync(outcome -> resultOf(outcome).orThrow(), executor);
    }

    <R> CompletableFuture<R> read(Function<Keys, R> question, Consistency consistency) {
        return replica.<R>read(question, consistency).thenApplyAsync(this::resultOf, executor);
    }

    private <R> R resultOf(Outcome<R> outcome) {
        if (outcome instanceof Outcome.Decided<R> decided) {
            return decided.result();
        }
        Refusal.TIMED_OUT.when(outcome instanceof Outcome.Unknown);
        Refusal.OVERLOADED.when(outcome instanceof Outcome.Overloaded);
        // isRetryable() is false on a closed, removed or degraded replica, although another node would answer.
        Refusal.TRY_ANOTHER_NODE.when(outcome.isRetryable() || !replica.status().canServe());
        throw Status.UNAVAILABLE.withDescription(outcome.toString()).asRuntimeException();
    }
}
