package io.quorate.coordination;

/** Work that {@link PeriodicTasks} repeats on the client's thread until it is done. */
interface PeriodicTask {
    /**
     * Does what is due. A step may fail at any point, so it derives its work from fields and futures, and never from the
     * reason of the call. It must not block or run code of the application.
     *
     * @param now a recent reading of {@link ClientThread#millis}
     */
    void step(long now);

    /** False if a step would only find work after an event. Very many idle tasks then cost little time. */
    default boolean isDue(long now) {
        return true;
    }

    /** True if this task only waits for an event, so that virtual time may skip its steps. */
    default boolean isIdle() {
        return false;
    }

    /** True if no further step is needed. */
    boolean isDone();

    /** Begins to end this work, because the coordination is closed. Any thread may call this. */
    default void abandon() {}
}
