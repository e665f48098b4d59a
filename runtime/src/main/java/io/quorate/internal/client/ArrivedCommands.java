package io.quorate.internal.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Passes commands from the threads of clients to the loop, in order.
 *
 * <p>Each batch costs frames, syncs and wake-ups on all replicas. So a busy loop may <i>gather</i> commands: they wait
 * here until the loop takes them, or until a new command finds the batch large or old enough.
 */
final class ArrivedCommands {
    /** The size from which the fixed cost of a batch hardly matters. Includes the overhead of each command. */
    static final long ENOUGH_BYTES = 96 << 10;

    /** The age from which a batch should leave, so that it overlaps with a slow disk or state machine. */
    static final int ENOUGH_MICROS = 500;

    private final Executor loop;
    private final Consumer<PendingCommand> receiver;
    private final Runnable takeAll = this::takeAll;

    /** The commands that the loop has not taken yet. {@code pendingBytes} limits them. */
    private final Queue<PendingCommand> waiting = new ConcurrentLinkedQueue<>();
    /** True if the loop has a task to take the commands, so that other threads need not add one. */
    private final AtomicBoolean called = new AtomicBoolean();

    private final AtomicLong gatheredBytes = new AtomicLong();
    private volatile boolean gathers;

    /** Creates an empty queue. The receiver gets each command on the loop. */
    ArrivedCommands(Executor loop, Consumer<PendingCommand> receiver) {
        this.loop = loop;
        this.receiver = receiver;
    }

    /** Adds a command. Thread-safe. */
    void add(PendingCommand command) {
        waiting.add(command); // First: then either this thread sees the end of gathering, or the loop sees the command.
        if (!called.get() && (!gathers || completesBatch(command)) && !called.getAndSet(true)) {
            loop.execute(takeAll);
        }
    }

    private boolean completesBatch(PendingCommand newest) {
        PendingCommand oldest = waiting.peek();
        return gatheredBytes.addAndGet(newest.bytes()) >= ENOUGH_BYTES
                || (oldest != null && newest.began - oldest.began >= ENOUGH_MICROS);
    }

    /** Lets new commands wait until {@link #endGathering}. Called on the loop. */
    void gather() {
        gathers = true;
    }

    boolean gathers() {
        return gathers;
    }

    /** Takes the gathered commands, and lets each new one wake the loop again. Called on the loop. */
    void endGathering() {
        if (gathers) {
            gathers = false;
            takeAll();
        }
    }

    private void takeAll() {
        gatheredBytes.set(0);
        called.set(false);
        for (PendingCommand command = waiting.poll(); command != null; command = waiting.poll()) {
            receiver.accept(command);
        }
    }
}
