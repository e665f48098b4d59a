package io.quorate.coordination;

import java.util.concurrent.Future;

/** Completes a future on a callback thread, because code of the application may depend on it. For the client's thread. */
final class Notice {
    private static final long REPEAT_MILLIS = 100;

    private final ClientThread thread;
    private final Future<?> future;
    private final Runnable completion;
    private boolean isSent;
    private long sent;

    Notice(ClientThread thread, Future<?> future, Runnable completion) {
        this.thread = thread;
        this.future = future;
        this.completion = completion;
    }

    /** Starts the completion, or repeats it if it has had no effect. Call this in each step. */
    void deliver(long now) {
        if (!future.isDone() && (!isSent || now - sent >= REPEAT_MILLIS)) {
            thread.callback(completion);
            isSent = true;
            sent = now;
        }
    }
}
