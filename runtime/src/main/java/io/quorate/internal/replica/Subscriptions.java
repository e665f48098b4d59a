package io.quorate.internal.replica;

import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.lanes.Guard;
import io.quorate.internal.state.AppliedCommands;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.support.Ticks;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers applied commands to subscribers. Reads them from the log, so a slow subscriber needs no memory. Owned by the
 * loop.
 */
final class Subscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriptions.class);
    private static final long PAUSE_TICKS = Ticks.ofMillis(1_000);

    private final ReplicaLoop<?> replica;
    private final CommandFormat commands;
    private final AppliedCommands log = new AppliedCommands();
    private final List<Delivery> open = new ArrayList<>();
    private boolean ended;
    private long applied;
    private long now;

    Subscriptions(ReplicaLoop<?> replica) {
        this.replica = replica;
        this.commands = replica.application.commands();
    }

    /** The position of a subscriber. It has at most one task on its lane. */
    private final class Delivery implements Subscription, AppliedCommands.Receiver {
        final Subscriber subscriber;
        /** The last index that the subscriber does not need any more. Its lane changes it during a task. */
        volatile long after;

        boolean isBusy;
        long notBefore;
        volatile boolean isClosed;

        Delivery(long after, Subscriber subscriber) {
            this.after = after;
            this.subscriber = subscriber;
        }

        @Override
        public void close() {
            isClosed = true;
        }

        @Override
        public boolean take(long index, ByteBuffer command) {
            if (!isClosed) {
                subscriber.applied(index, commands.decode(command));
                after = index;
            }
            return !isClosed;
        }

        void deliver(AppliedCommands.Part part) {
            part.forEach(this);
            after = part.last();
        }

        void endBehind(long index) {
            subscriber.behind(index);
            isClosed = true;
        }

        /** Runs a task on a thread of the subscriber. */
        void run(Runnable task) {
            try {
                replica.parts.lanes().subscribers().execute(() -> {
                    boolean succeeded = succeeds(task);
                    replica.loop.execute(() -> done(succeeded));
                });
            } catch (OutOfMemoryError e) { // The system allows no more threads.
                done(succeeds(() -> {
                    throw e;
                }));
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
                                replica.me.node(),
                                subscriber.getClass().getName(),
                                after,
                                e));
                return false;
            }
        }

        private void done(boolean succeeded) {
            isBusy = false;
            notBefore = succeeded ? now : now + PAUSE_TICKS;
            next();
        }

        /** Begins the next task, unless one is under way. */
        void next() {
            if (isBusy || isClosed || now < notBefore) {
                return;
            }
            long begin = begin();
            if (after < begin) {
                isBusy = true;
                run(() -> endBehind(begin));
            } else if (after < applied) {
                isBusy = true;
                int most = replica.parts.settings().limits().messageBytes();
                replica.log.entries().block(after + 1, applied, most, this::loaded);
            }
        }

        private void loaded(EntryBlock entries) {
            if (after < log.begin()) {
                isBusy = false;
                next();
            } else {
                AppliedCommands.Part part = log.of(after + 1, entries);
                run(() -> deliver(part));
            }
        }
    }

    /** Returns the index after which subscribers can get the commands. */
    private long begin() {
        return Math.max(log.begin(), replica.base());
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Creates a subscription. Any thread may call this. */
    Subscription open(long after, Subscriber subscriber) {
        Delivery added = new Delivery(after, subscriber);
        replica.loop.execute(() -> {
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
    void applied(long index, Map<Long, Optional<byte[]>> exceptions) {
        applied = index;
        log.add(exceptions, replica.base());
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
            if (one.after >= begin()) {
                needed.add(one.after);
            }
        }
        return needed;
    }

    /** Ends all subscriptions, because no more commands are applied. */
    void end() {
        ended = true;
        open.forEach(Delivery::close);
    }
}
