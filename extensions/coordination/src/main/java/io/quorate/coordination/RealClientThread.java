package io.quorate.coordination;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs the tasks in a loop of its own, because an executor may lose a periodic task when the heap is full. */
final class RealClientThread implements ClientThread {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    /** Keeps one thread, so that callbacks also run while the process cannot start another one. */
    private final ThreadPoolExecutor callbacks = new ThreadPoolExecutor(
            1,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> daemon(task, "quorate-coordination-callback"),
            (task, closed) -> task.run());

    private volatile Thread loop;

    static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void repeat(long pauseMillis, BooleanSupplier task) {
        callbacks.prestartCoreThread();
        loop = daemon(() -> run(TimeUnit.MILLISECONDS.toNanos(pauseMillis), task), "quorate-coordination");
        loop.start();
    }

    private void run(long pauseNanos, BooleanSupplier repeated) {
        boolean goesOn = true;
        while (goesOn) {
            try {
                runTasks(System.nanoTime() + pauseNanos);
                goesOn = repeated.getAsBoolean();
            } catch (Throwable e) {
                BackgroundLog.failure(e);
            }
        }
        callbacks.shutdown();
    }

    private void runTasks(long until) {
        for (long rest = until - System.nanoTime(); rest > 0; rest = until - System.nanoTime()) {
            Runnable task = tasks.poll();
            if (task == null) {
                Thread.interrupted(); // The flag would end every wait at once.
                LockSupport.parkNanos(this, rest);
            } else {
                task.run();
            }
        }
    }

    @Override
    public void soon(Runnable task) {
        if (!callbacks.isShutdown()) {
            tasks.add(task);
            LockSupport.unpark(loop);
        }
    }

    @Override
    public void callback(Runnable task) {
        callbacks.execute(task);
    }

    @Override
    public void await(Future<?> done, long maxMillis) {
        boolean interrupted = false;
        long end = millis() + maxMillis;
        while (!done.isDone() && millis() - end < 0) {
            try {
                done.get(end - millis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                interrupted = true;
            } catch (ExecutionException | TimeoutException e) {
                break;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
