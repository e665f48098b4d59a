package io.quorate.coordination;

import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** The thread that renews all leases of this node, its clock, and the threads for callbacks. Tests use virtual ones. */
interface ClientThread {
    /** Returns the time since any moment. It is not the clock that administrators set. Any thread may call this. */
    long millis();

    /** Starts the thread. It repeats a task, also after a failure, and ends when the task returns false. */
    void repeat(long pauseMillis, BooleanSupplier task);

    /** Runs a task on the thread. Any thread may call this. */
    void soon(Runnable task);

    /** Runs code of the application on another thread, without waiting for earlier callbacks. */
    void callback(Runnable task);

    /** Blocks the caller until a future is done or the time is over. Keeps the interrupt flag for the caller. */
    void await(Future<?> done, long mostMillis);
}
