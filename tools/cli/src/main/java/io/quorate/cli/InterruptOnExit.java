package io.quorate.cli;

import java.util.concurrent.CompletableFuture;

/** Turns SIGTERM and Ctrl-C into an interrupt of the thread that has created this, and delays the exit until it is closed. */
final class InterruptOnExit implements AutoCloseable {
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Thread hook;

    InterruptOnExit() {
        Thread owner = Thread.currentThread();
        hook = new Thread(
                () -> {
                    owner.interrupt();
                    closed.join();
                },
                "ending");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        closed.complete(null);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending already.
        }
    }
}
