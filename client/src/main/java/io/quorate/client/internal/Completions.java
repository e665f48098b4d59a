package io.quorate.client.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Completes the futures of the application, outside of the core's lock. */
final class Completions {
    private Completions() {}

    /** Lets a callback compute a result, which may decode a value. If that throws, the future fails. */
    static <T> void complete(Executor callbacks, CompletableFuture<T> future, Supplier<? extends T> result) {
        callbacks.execute(() -> {
            T value;
            try {
                value = result.get();
            } catch (Throwable e) {
                future.completeExceptionally(e);
                return;
            }
            future.complete(value);
        });
    }

    static void fail(Executor callbacks, CompletableFuture<?> future, String reason) {
        callbacks.execute(() -> future.completeExceptionally(new IllegalStateException(reason)));
    }
}
