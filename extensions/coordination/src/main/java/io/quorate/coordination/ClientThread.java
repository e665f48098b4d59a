package io.quorate.coordination;

import io.quorate.api.Client;
import io.quorate.internal.lanes.CallbackFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** The thread that renews all leases of this node, its clock, and the threads for callbacks. Tests use virtual ones. */
interface ClientThread {
    /** Returns the time since any moment. It is not the clock that administrators set. Any thread may call this. */
    long millis();

    /** Starts the thread. It repeats a task, also after a failure, and ends when the task returns false. */
    void repeat(long pauseMillis, BooleanSupplier task);

    /** Starts the thread in the same way. Virtual time may skip the repetitions while the task is idle. */
    default void repeat(long pauseMillis, BooleanSupplier task, BooleanSupplier isIdle) {
        repeat(pauseMillis, task);
    }

    /** Runs a task on the thread. Any thread may call this. */
    void soon(Runnable task);

    /** Runs code of the application on another thread, without waiting for earlier callbacks. */
    void callback(Runnable task);

    /** Blocks the caller until a future is done or the time is over. Keeps the interrupt flag for the caller. */
    void await(Future<?> done, long maxMillis);

    /** Creates the future of a request for a lock, which depends on answers of a client. */
    default CompletableFuture<Lease> newGrant(Client<?> client, long leaseMillis) {
        return CallbackFuture.dependingOn(client);
    }

    /** Creates the future that reports the loss of a lease. */
    default CompletableFuture<Void> newLoss() {
        return new CompletableFuture<>();
    }

    /** Creates the thread for the task of a role. The caller starts it. */
    default Thread newWorker(Runnable task, String name) {
        return RealClientThread.daemon(task, name);
    }

    /** Blocks the caller until a thread of {@link #newWorker} has ended or the time is over. */
    default void join(Thread worker, long maxMillis) throws InterruptedException {
        worker.join(maxMillis);
    }

    /** False if the calendar of this machine says nothing about that of the cluster. */
    default boolean hasCalendar() {
        return true;
    }
}
