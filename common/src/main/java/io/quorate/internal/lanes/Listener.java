package io.quorate.internal.lanes;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * Passes events to a listener of the application, in order and one at a time, even if a call blocks and other callbacks
 * overtake it. Thread-safe.
 *
 * @param <E> the type of the events; each one replaces the earlier ones
 */
public final class Listener<E> {
    /** The limit on the events that wait for a blocked listener. Above it, the oldest are dropped. */
    static final int MAX_WAITING = 256;

    private final Consumer<E> listener;
    private final Callbacks callbacks;
    private final Queue<E> waiting = new ArrayDeque<>();
    private boolean isBusy;

    /** Wraps a listener of the application. */
    public Listener(Consumer<E> listener, Callbacks callbacks) {
        this.listener = listener;
        this.callbacks = callbacks;
    }

    /** Adds an event, and lets a callback deliver it. */
    public void tell(E event) {
        add(event);
        callbacks.execute(this::deliver);
    }

    /** Adds an event that waits for the next call of {@link #deliver} or {@link #tell}. */
    public synchronized void add(E event) {
        if (waiting.size() == MAX_WAITING) {
            waiting.remove();
        }
        waiting.add(event);
    }

    /** Delivers the waiting events on the calling thread, unless another thread is doing that. */
    public void deliver() {
        for (E event = take(false); event != null; event = take(true)) {
            E next = event;
            Guard.run("a listener", () -> listener.accept(next));
        }
    }

    private synchronized E take(boolean isDelivering) {
        if (isBusy && !isDelivering) {
            return null;
        }
        isBusy = !waiting.isEmpty();
        return waiting.poll();
    }
}
