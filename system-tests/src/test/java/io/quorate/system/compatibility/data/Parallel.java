package io.quorate.system.compatibility.data;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Runs a step for several items at once, each on its own thread, because the steps mostly wait for other processes. */
final class Parallel {
    interface Step<T, R> {
        R run(T item) throws IOException;
    }

    interface Action<T> {
        void run(T item) throws IOException;
    }

    private Parallel() {}

    static <T, R> List<R> map(List<T> items, Step<T, R> step) {
        List<CompletableFuture<R>> results = items.stream()
                .map(item -> CompletableFuture.supplyAsync(() -> run(step, item), task -> new Thread(task).start()))
                .toList();
        // The first failure ends the wait, although other steps may still run.
        CompletableFuture<Void> end = CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new));
        results.forEach(result -> result.exceptionally(failure -> {
            end.completeExceptionally(failure);
            return null;
        }));
        end.join();
        return results.stream().map(CompletableFuture::join).toList();
    }

    static <T> void forEach(List<T> items, Action<T> action) {
        map(items, item -> {
            action.run(item);
            return item;
        });
    }

    private static <T, R> R run(Step<T, R> step, T item) {
        try {
            return step.run(item);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
