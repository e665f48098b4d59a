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

    /** The age from which a batch should leave. Checked only when a command arrives. */
    static final int ENOUGH_MICROS = 500;

    /** The limit on the commands of one task. Clients may add commands as fast as the loop refuses them. */
    static final int MOST_PER_TASK = 8_192;

    private final Executor loop;
    private final Consumer<PendingCommand> receiver;
    private final Runnable takeAll = this::takeAll;

    /** The commands that the loop has not taken yet. {@code pendingBytes} limits them. */
    private final Queue<PendingCommand> waiting = new ConcurrentLinkedQueue<>();
    /** True if the loop has a task to take the commands, so that other threads need not add one. */
    private final AtomicBoolean takeScheduled = new AtomicBoolean();

    private final AtomicLong gatheredBytes = new AtomicLong();
    private volatile boolean isGathering;

    /** Creates an empty queue. The receiver gets each command on the loop. */
    ArrivedCommands(Executor loop, Consumer<PendingCommand> receiver) {
        this.loop = loop;
        this.receiver = receiver;
    }

    /** Adds a command. Thread-safe. */
    void add(PendingCommand command) {
        // Add the command before reading the flags.
        // The loop clears them before it empties the queue, so it misses no command.
        waiting.add(command);
        if (takeScheduled.get()) {
            return;
        }
        boolean isDue =
                !isGathering || gatheredBytes.addAndGet(command.bytes()) >= ENOUGH_BYTES || isOldAt(command.began);
        if (isDue && takeScheduled.compareAndSet(false, true)) {
            loop.execute(takeAll);
        }
    }

    private boolean isOldAt(int micros) {
        PendingCommand oldest = waiting.peek();
        return oldest != null && micros - oldest.began >= ENOUGH_MICROS;
    }

    /** Lets new commands wait until {@link #endGathering}. Called on the loop. */
    void beginGathering() {
        isGathering = true;
    }

    boolean isGathering() {
        return isGathering;
    }

    /** Takes the gathered commands, and lets each new one wake the loop again. Called on the loop. */
    void endGathering() {
        if (isGathering) {
            isGathering = false;
            takeAll();
        }
    }

    private void takeAll() {
        gatheredBytes.set(0);
        takeScheduled.set(false);
        for (int taken = 0; taken < MOST_PER_TASK; taken++) {
            PendingCommand command = waiting.poll();
            if (command == null) {
                return;
            }
            receiver.accept(command);
        }
        if (takeScheduled.compareAndSet(false, true)) {
            loop.execute(takeAll);
        }
    }
}
