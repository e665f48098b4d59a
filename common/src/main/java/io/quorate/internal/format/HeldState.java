package io.quorate.internal.format;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.internal.lanes.Guard;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Closes a state after its last user: the application, or a view that another thread still writes. Thread-safe. It is
 * used only for an {@link AutoCloseable} state, because it keeps the state reachable as long as a view is open.
 *
 * <p>A state that no command and no snapshot has touched is never closed. Each restart with a snapshot drops such a state,
 * and its supplier may have given it a resource that the next state needs.
 */
final class HeldState {
    private final AutoCloseable state;
    private final AtomicInteger users = new AtomicInteger(1);
    private volatile boolean isTouched;

    /** Creates an object whose only user is the application. */
    HeldState(AutoCloseable state) {
        this.state = state;
    }

    boolean is(Object other) {
        return state == other;
    }

    /** Notes that a command or a snapshot changes the state. */
    void touch() {
        if (!isTouched) {
            isTouched = true;
        }
    }

    /** Returns a view that keeps the state open until the view is closed. */
    Frozen during(Frozen view) {
        users.incrementAndGet();
        return new Frozen() {
            @Override
            public void save(OutputStream out) throws IOException {
                view.save(out);
            }

            @Override
            public void close() {
                try {
                    view.close();
                } finally {
                    release();
                }
            }
        };
    }

    /** Ends one use. A failure of the state's {@code close} is only logged, because the state is no longer needed. */
    void release() {
        if (users.decrementAndGet() == 0 && isTouched) {
            Guard.run("closing a state", this::close);
        }
    }

    private void close() {
        try {
            state.close();
        } catch (Exception e) {
            throw new IllegalStateException(state.getClass().getName() + " could not be closed", e);
        }
    }
}
