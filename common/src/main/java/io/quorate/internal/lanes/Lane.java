package io.quorate.internal.lanes;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs tasks from a queue on a thread, one at a time, until it reads the task {@link #END}. A task that throws does not
 * end the thread.
 */
final class Lane implements Executor {
    static final Runnable END = () -> {};

    private final String name;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private volatile Runnable afterEachTask = () -> {};
    private volatile LaneThread thread;
    /** The task that comes before those in the queue; null if there is none. */
    private Runnable first;

    Lane(String name) {
        this.name = name;
        thread = new LaneThread(name, this::run);
        thread.start();
    }

    /** Sets work that follows each task. Only during this work may {@link #replaceThread} be called. */
    void afterEachTask(Runnable work) {
        afterEachTask = work;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        LockSupport.unpark(thread);
    }

    /** Lets a task run before all waiting ones. A task of this lane may call this once. */
    void executeFirst(Runnable task) {
        first = task;
    }

    /** Continues on a new thread. The present one ends when it returns from {@link #afterEachTask}. */
    void replaceThread() {
        LaneThread before = thread;
        thread = new LaneThread(name, this::run);
        try {
            thread.start();
        } catch (OutOfMemoryError e) {
            thread = before;
            throw e;
        }
    }

    /** Returns the thread that runs the tasks at this moment. */
    LaneThread thread() {
        return thread;
    }

    private void run() {
        while (Thread.currentThread() == thread) {
            Runnable task = next();
            if (task == END) {
                return;
            }
            Guard.run("a task of a lane", task);
            Guard.run("the work between two tasks", afterEachTask);
        }
    }

    private Runnable next() {
        Runnable task = first;
        first = null;
        while (task == null && tasks.isEmpty()) {
            LockSupport.park(this);
        }
        return task == null ? tasks.remove() : task;
    }

    /** Lets the thread end after the waiting tasks. */
    void end() {
        execute(END);
    }
}
