package io.quorate.internal.lanes;

import java.util.concurrent.Executor;

/**
 * The threads of a replica. In production they are real threads. In the simulator they are queues in virtual time. Each
 * of the lanes runs its tasks one after another, in order.
 */
public interface Lanes {
    /**
     * Returns the loop, which owns the protocol and the state of the replica.
     *
     * @return the loop
     */
    Loop loop();

    /**
     * Returns the lane of the storage. Its tasks may block for as long as the disk does.
     *
     * @return the log writer's lane
     */
    Executor writer();

    /**
     * Returns the lane of the state machine. Its tasks may block for as long as the application does.
     *
     * @return the applier's lane
     */
    Executor applier();

    /**
     * Returns the lane that sends, receives and publishes snapshots. So neither the log nor the state machine waits for them.
     *
     * @return the snapshots' lane
     */
    Executor snapshots();

    /**
     * Returns the lane that reads views of the whole state, for snapshots and checks. Its tasks take minutes, in which the snapshots' lane goes on serving
     * other nodes. Only the applier may call this.
     *
     * @return the lane for exports
     */
    default Executor exports() {
        return snapshots();
    }

    /**
     * Returns the threads of the subscribers. Each task has a thread of its own, because it may block for ever.
     *
     * @return the threads; they do not keep the order of tasks
     */
    Executor subscribers();

    /** Returns the threads that run reports and close their views. As for subscribers, no task waits for another. */
    default Executor reports() {
        return subscribers();
    }

    /**
     * Returns the place where futures complete and listeners run.
     *
     * @return the callbacks
     */
    default Callbacks callbacks() {
        return Callbacks.DIRECT;
    }

    /**
     * Continues a task of the applier after the callbacks that it has caused, unless they are slow. A task may call this
     * once.
     *
     * @param task runs on the applier's lane, before all other tasks
     */
    default void afterCallbacks(Runnable task) {
        task.run();
    }

    /**
     * Runs the steps that close a replica, and waits for them and for the remaining callbacks, but 10 seconds at most.
     * A task of a lane waits only for the end of the loop.
     *
     * @param steps the steps, which include {@link #end}; they may block
     * @return false if the time was not enough. The steps then continue in the background
     */
    default boolean close(Runnable steps) {
        steps.run();
        return true;
    }

    /** Ends the loop, and then the other lanes after their waiting tasks. Blocks until all have ended. */
    void end();
}
