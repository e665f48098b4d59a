package io.quorate.benchmarks.trial;

import com.google.common.base.Throwables;

/** Receives the result of one command. Any thread may call it, so it must return quickly. */
@FunctionalInterface
public interface Completion {
    /**
     * Ends a command.
     *
     * @param decided true if the command was decided and applied on this replica
     */
    void done(boolean decided);

    /**
     * Ends a command that was not decided, as far as the replica knows.
     *
     * @param why the reason; the report shows the first one
     */
    default void failed(Object why) {
        done(false);
    }

    /**
     * Ends a command with the result of a future.
     *
     * @param failure the future's exception; null if it succeeded
     */
    default void done(Throwable failure) {
        if (failure == null) {
            done(true);
        } else {
            if (Throwables.getRootCause(failure) instanceof OutOfMemoryError error) {
                // The parent process ends the trial when it reads this.
                System.err.println(error);
            }
            failed(failure);
        }
    }
}
