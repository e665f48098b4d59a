package io.quorate.internal.lanes;

import io.quorate.api.Client;
import io.quorate.api.StateMachine;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * The clock and the threads that a test cluster gives to a library with background work, in place of real ones. The
 * testkit implements this and coordination uses it, so neither depends on the other. Any thread may call these methods,
 * except those that wait: only the thread of the test and those of {@link #newThread} may do that.
 *
 * @param <S> the state of the library
 */
public interface VirtualProcess<S> {
    /** A replica or a client of a test cluster. */
    interface Source {
        /** Starts a process that uses one part of the state machine. */
        <S> VirtualProcess<S> startProcess(StateMachine<S> part);
    }

    /** Returns the part. While its node is stopped, it behaves like a closed replica. */
    Client<S> client();

    /** Returns a number that no other process of the cluster has, and that is equal in each run. */
    long identity();

    /** Returns the time of this process. It is never slower than the time of the state machine. */
    long millis();

    /** Limits the leaps of the clock from now on. */
    void limitLeaps(long maxMillis);

    /** Runs a task after each step of the clock, until the task returns false. */
    void repeat(BooleanSupplier task);

    /** Repeats a task in the same way. While it is idle, the clock may leap by any time. */
    default void repeat(BooleanSupplier task, BooleanSupplier isIdle) {
        repeat(task);
    }

    /** Runs a task when the cluster runs next. The task may wait for the cluster. */
    void execute(Runnable task);

    /** Creates a real thread that takes turns with the cluster. The caller starts it. */
    Thread newThread(Runnable task, String name);

    /** Lets the cluster run until a condition is true or the time is over. */
    void await(BooleanSupplier done, long maxMillis);

    /**
     * Creates a future that lets the cluster run while a thread waits for it.
     *
     * @param advice the message with which an endless wait of the test fails
     */
    <T> CompletableFuture<T> newFuture(String advice);
}
