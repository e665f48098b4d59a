package io.quorate.internal.apply;

import io.quorate.api.NodeId;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.lanes.Guard;
import io.quorate.internal.log.EntryLoader;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.support.Ticks;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Delivers applied commands to subscribers. Reads them from the log, so a slow subscriber holds only the block that it is
 * working on. All subscribers share one budget for these blocks, and one place in the queue of the log writer. Owned by
 * the loop.
 */
public final class Subscriptions {
    private static final GuardedLogger LOG = new GuardedLogger(Subscriptions.class);
    private static final long PAUSE_TICKS = Ticks.ofMillis(1_000);

    /** The limit on subscribers that work at the same time, each on its own thread. Further ones wait for their turn. */
    private static final int MAX_BUSY = 4_096;

    /** The memory for all blocks. Each new block gets a part of the rest, because a subscriber may keep it for ever. */
    private static final int BUDGET_BYTES = 16 << 20;

    private static final int PARTS_OF_BUDGET = 16;
    /** The size of a block if the budget is used up. So blocked subscribers cannot stop the others. */
    private static final int MIN_BYTES = 8 << 10;

    private final NodeId self;
    private final CommandFormat commands;
    private final EntryLoader entries;
    /** Returns the last index before the log. */
    private final LongSupplier base;

    private final int messageBytes;
    private final Executor threads;
    private final Executor loop;
    private final AppliedCommands log = new AppliedCommands();
    private final List<Delivery> open = new ArrayList<>();
    private final Queue<Delivery> waitingForThread = new ArrayDeque<>();
    private final Queue<Delivery> waitingForDisk = new ArrayDeque<>();
    private boolean readsDisk;
    private int busy;
    private long heldBytes;
    private boolean ended;
    private long applied;
    private long now;

    public Subscriptions(
            NodeId self,
            CommandFormat commands,
            EntryLoader entries,
            LongSupplier base,
            int messageBytes,
            Executor threads,
            Executor loop) {
        this.self = self;
        this.commands = commands;
        this.entries = entries;
        this.base = base;
        this.messageBytes = messageBytes;
        this.threads = threads;
        this.loop = loop;
    }

    /** Receives one part of the log, or the reason why there is none. Called on the loop. */
    public interface Puller {
        /** Handles the next applied entries. */
        void pulled(AppliedCommands.Part part);

        /** Called like {@link Subscriber#behind}. */
        void behind(long index);
    }

    /** Delivers to a subscriber of the application, on a thread of its own. */
    private final class ToSubscriber extends Delivery implements AppliedCommands.Receiver {
        private final Subscriber subscriber;

        ToSubscriber(long after, Subscriber subscriber) {
            super(after, subscriber.getClass(), threads, messageBytes);
            this.subscriber = subscriber;
        }

        @Override
        public boolean take(long index, ByteBuffer command) {
            if (!isClosed) {
                subscriber.applied(index, commands.decode(command));
                after = index;
            }
            return !isClosed;
        }

        @Override
        void deliver(AppliedCommands.Part part) {
            part.forEach(this);
            after = part.last();
        }

        @Override
        void behind(long index, String reason) {
            subscriber.behind(index, reason);
        }
    }

    /** Delivers a single part. It needs no thread, and the log does not wait for it. */
    private final class ToPuller extends Delivery {
        private final Puller puller;

        ToPuller(long after, int maxBytes, Puller puller) {
            super(after, puller.getClass(), loop, maxBytes);
            this.puller = puller;
        }

        @Override
        void deliver(AppliedCommands.Part part) {
            close();
            puller.pulled(part);
        }

        @Override
        void behind(long index, String reason) {
            puller.behind(index);
        }
    }

    /** The position of a receiver. It has at most one task on its lane. */
    private abstract class Delivery implements Subscription {
        private final Class<?> receiver;
        private final Executor lane;
        private final int maxBytes;
        /** The last index that the receiver does not need any more. Its lane changes it during a task. */
        volatile long after;
        /** True from the wait for a thread until the end of the task. */
        boolean isBusy;

        int blockBytes;
        long notBefore;
        volatile boolean isClosed;

        Delivery(long after, Class<?> receiver, Executor lane, int maxBytes) {
            this.after = after;
            this.receiver = receiver;
            this.lane = lane;
            this.maxBytes = maxBytes;
        }

        abstract void deliver(AppliedCommands.Part part);

        abstract void behind(long index, String reason);

        @Override
        public void close() {
            isClosed = true;
        }

        void endBehind() {
            long index = begin();
            String reason = log.whyMissing(after);
            run(() -> {
                if (!isClosed) {
                    behind(index, reason);
                    isClosed = true;
                }
            });
        }

        int blockBudget() {
            long share = Math.max(MIN_BYTES, (BUDGET_BYTES - heldBytes) / PARTS_OF_BUDGET);
            return (int) Math.min(share, maxBytes);
        }

        /** Runs a task on the lane of the receiver. */
        void run(Runnable task) {
            try {
                lane.execute(() -> {
                    boolean succeeded = succeeds(task);
                    loop.execute(() -> done(succeeded));
                });
            } catch (OutOfMemoryError e) { // The system allows no more threads.
                succeeds(() -> {
                    throw e;
                });
                loop.execute(() -> done(false));
            }
        }

        /** Logs a failure. The log does not use methods of the subscriber, because they could block. */
        private boolean succeeds(Runnable task) {
            try {
                task.run();
                return true;
            } catch (Throwable e) {
                Guard.run(
                        "logging",
                        () -> LOG.warn(
                                "{}: the subscriber {} failed after index {}; the same call follows again in a second",
                                self,
                                receiver.getName(),
                                after,
                                e));
                return false;
            }
        }

        private void done(boolean succeeded) {
            isBusy = false;
            busy--;
            heldBytes -= blockBytes;
            blockBytes = 0;
            notBefore = succeeded ? now : now + PAUSE_TICKS;
            next();
            startWaiting();
        }

        /** Asks for a thread if there is work, unless a task is under way. */
        void next() {
            if (!isBusy && !isClosed && now >= notBefore && after < Math.max(begin(), applied)) {
                isBusy = true;
                waitingForThread.add(this);
                startWaiting();
            }
        }

        /** Begins the task, unless it needs the disk. Returns false in that case. */
        boolean beginsFromMemory() {
            if (isClosed || after < begin()) {
                endBehind();
                return true;
            }
            Optional<EntryBlock> cached = entries.cache().readOn(after + 1, applied, blockBudget());
            cached.ifPresent(this::loaded);
            return cached.isPresent();
        }

        void loaded(EntryBlock block) {
            if (after < log.begin()) {
                endBehind();
            } else {
                // A copy, because a part of a larger block would keep all of it in memory.
                AppliedCommands.Part part = log.of(after + 1, EntryBlock.joined(List.of(block)));
                blockBytes = block.size();
                heldBytes += blockBytes;
                run(() -> deliver(part));
            }
        }
    }

    /** Begins the tasks for which there is a thread. Only one reads from disk at a time, so writes wait for one read. */
    private void startWaiting() {
        while (busy < MAX_BUSY && !waitingForThread.isEmpty()) {
            Delivery next = waitingForThread.remove();
            busy++;
            if (!next.beginsFromMemory()) {
                waitingForDisk.add(next);
            }
        }
        while (!readsDisk && !waitingForDisk.isEmpty()) {
            Delivery next = waitingForDisk.remove();
            if (!next.beginsFromMemory()) {
                readsDisk = true;
                entries.writer().read(next.after + 1, applied, next.blockBudget(), block -> {
                    readsDisk = false;
                    next.loaded(block);
                    startWaiting();
                });
            }
        }
    }

    /** Returns the index after which subscribers can get the commands. */
    private long begin() {
        return Math.max(log.begin(), base.getAsLong());
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Creates a subscription. Any thread may call this. */
    public Subscription open(long after, Subscriber subscriber) {
        return open(new ToSubscriber(after, subscriber));
    }

    /** Asks for the next applied entries after an index, once. Any thread may call this. */
    public Subscription pull(long after, int maxBytes, Puller puller) {
        return open(new ToPuller(after, maxBytes, puller));
    }

    private Subscription open(Delivery added) {
        loop.execute(() -> {
            if (!ended) {
                open.add(added);
                added.next();
            }
        });
        return added;
    }

    /** Notes that the state machine continues from a snapshot. */
    void jumped(long index) {
        log.jumped(index);
    }

    /** Notes the progress of the applier. */
    public void applied(long index, Map<Long, Optional<byte[]>> exceptions) {
        applied = index;
        log.add(exceptions, base.getAsLong());
        open.forEach(Delivery::next);
    }

    /** Advances time by one tick. */
    void tick() {
        now++;
        open.removeIf(one -> one.isClosed);
        open.forEach(Delivery::next);
    }

    /** Returns the indexes after which subscribers need the log. It is of no use for those that have to read the state. */
    List<Long> keepAfter() {
        if (open.isEmpty()) {
            return List.of();
        }
        List<Long> needed = new ArrayList<>(open.size());
        for (Delivery one : open) {
            if (one instanceof ToSubscriber && one.after >= begin()) {
                needed.add(one.after);
            }
        }
        return needed;
    }

    /** Ends all subscriptions, because no more commands are applied. */
    void end() {
        ended = true;
        open.forEach(Delivery::close);
        waitingForThread.clear();
        waitingForDisk.clear();
    }
}
