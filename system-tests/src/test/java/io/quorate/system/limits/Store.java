package io.quorate.system.limits;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Semaphore;

/** An application whose commands, results, timers and state can have any size. */
final class Store {
    static final StateMachine<Store> MACHINE = StateMachine.of(Store::new)
            .command(1, Put.class)
            .command(2, Get.class)
            .command(3, Later.class)
            .command(4, Cancel.class)
            .command(5, Resize.class)
            .command(6, Block.class)
            .command(7, Ring.class);

    /** Gets a permit when a {@link Block} has begun. */
    static final Semaphore BLOCKED = new Semaphore(0);

    /** A {@link Block} ends with a permit. */
    static final Semaphore RELEASED = new Semaphore(0);

    final ArrayList<Boolean> items = new ArrayList<>();
    int rings;

    /** Has a size, and no effect. */
    record Put(ByteBuffer bytes) implements Command<Store, Void> {
        @Override
        public Void apply(Store store, Context context) {
            return null;
        }
    }

    /** Has a result of a size. */
    record Get(int bytes) implements Command<Store, byte[]> {
        @Override
        public byte[] apply(Store store, Context context) {
            return new byte[bytes];
        }
    }

    /** Sets a timer with a command of a size. */
    record Later(Duration delay, int bytes) implements Command<Store, Long> {
        @Override
        public Long apply(Store store, Context context) {
            return context.after(delay, new Ring(ByteBuffer.allocate(bytes)));
        }
    }

    record Ring(ByteBuffer bytes) implements Command<Store, Void> {
        @Override
        public Void apply(Store store, Context context) {
            store.rings++;
            return null;
        }
    }

    record Cancel(long timer) implements Command<Store, Void> {
        @Override
        public Void apply(Store store, Context context) {
            context.cancel(timer);
            return null;
        }
    }

    /** Sets the number of items. Each needs one reference, so a copy is as large as the state. */
    record Resize(int count) implements Command<Store, Void> {
        @Override
        public Void apply(Store store, Context context) {
            store.items.clear();
            store.items.trimToSize();
            store.items.ensureCapacity(count);
            while (store.items.size() < count) {
                store.items.add(true);
            }
            return null;
        }
    }

    /** Keeps the applier busy, so that requests pile up. */
    record Block() implements Command<Store, Void> {
        @Override
        public Void apply(Store store, Context context) {
            BLOCKED.release();
            RELEASED.acquireUninterruptibly();
            return null;
        }
    }
}
