package io.quorate.transport.tcp;

import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Comparator;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The thread for the slow work of TLS: the cryptography of handshakes, and the files. The event loop adds the tasks. */
final class TlsWorker implements AutoCloseable {
    /** The rank of tasks that run before all others. */
    static final int FIRST = 0;

    private final ThreadPoolExecutor thread;
    private long added;

    private record Task(int rank, long number, BooleanSupplier isWanted, Runnable work)
            implements Runnable, Comparable<Task> {
        private static final Comparator<Task> ORDER =
                Comparator.comparingInt(Task::rank).thenComparingLong(Task::number);

        @Override
        public int compareTo(Task other) {
            return ORDER.compare(this, other);
        }

        @Override
        public void run() {
            if (isWanted.getAsBoolean()) {
                work.run();
            }
        }
    }

    TlsWorker(String name) {
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(),
                new DefaultThreadFactory(name, true),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Runs a task after those of lower ranks, unless its channel is closed by then. */
    void execute(int rank, Channel channel, Runnable work) {
        add(new Task(rank, added++, channel::isOpen, work));
    }

    /** Runs a task with the rank {@link #FIRST}. */
    void execute(Runnable work) {
        add(new Task(FIRST, added++, () -> true, work));
    }

    private void add(Task next) {
        // A busy thread never reaches the high ranks, so their tasks would pile up.
        thread.getQueue().removeIf(task -> !((Task) task).isWanted().getAsBoolean());
        thread.execute(next);
    }

    /** Returns the number of tasks that have not begun. */
    int waiting() {
        return thread.getQueue().size();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
