package io.quorate.coordination;

import java.util.function.BooleanSupplier;

/** Runs the tasks and callbacks of a client as events in virtual time. */
interface VirtualClientThread extends ClientThread {
    void after(long millis, Runnable task);

    @Override
    default void repeat(long pauseMillis, BooleanSupplier task) {
        after(
                pauseMillis,
                () -> soon(() -> {
                    if (task.getAsBoolean()) {
                        repeat(pauseMillis, task);
                    }
                }));
    }

    @Override
    default void soon(Runnable task) {
        after(0, task);
    }

    @Override
    default void callback(Runnable task) {
        after(0, task);
    }
}
