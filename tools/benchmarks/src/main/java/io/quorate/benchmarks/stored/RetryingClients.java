package io.quorate.benchmarks.stored;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Remote clients that take turns, and retry each command up to three times. */
final class RetryingClients implements AutoCloseable {
    private static final int RETRIES = 3;
    private static final Executor AFTER_BACKOFF = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final List<Client<Table>> clients;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile long lastFailure = System.nanoTime();

    RetryingClients(int count, Supplier<Client<Table>> connect) {
        clients = Stream.generate(connect).limit(count).toList();
    }

    /** Returns the outcome of the last attempt. */
    CompletableFuture<Outcome<Long>> propose(Command<Table, Long> command) {
        return attempt(clients.get(turn.getAndIncrement() % clients.size()), command, RETRIES);
    }

    private CompletableFuture<Outcome<Long>> attempt(Client<Table> client, Command<Table, Long> command, int retries) {
        return client.propose(command).thenCompose(outcome -> {
            CompletableFuture<Outcome<Long>> ended = CompletableFuture.completedFuture(outcome);
            if (outcome instanceof Outcome.Decided<Long>) {
                return ended;
            }
            lastFailure = System.nanoTime();
            return retries == 0
                    ? ended
                    : ended.thenComposeAsync(failed -> attempt(client, command, retries - 1), AFTER_BACKOFF);
        });
    }

    /** Returns the seconds from a value of {@link System#nanoTime} to the last failed attempt, or 0 if none has failed since. */
    double secondsOfFailuresSince(long nanos) {
        return Math.max(0, lastFailure - nanos) / 1e9;
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
    }
}
