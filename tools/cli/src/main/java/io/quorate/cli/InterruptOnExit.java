package io.quorate.cli;

import java.util.concurrent.CompletableFuture;

/** Turns SIGTERM and Ctrl-C into an interrupt of the thread that has created this, and delays the exit until it is closed. */
final class InterruptOnExit implements AutoCloseable {
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final ExitHook hook;

    InterruptOnExit() {
        Thread owner = Thread.currentThread();
        hook = new ExitHook(() -> {
            owner.interrupt();
            closed.join();
        });
    }

    @Override
    public void close() {
        closed.complete(null);
        hook.close();
    }
}
