package io.quorate.internal.apply;

import io.quorate.internal.lanes.Callbacks;
import io.quorate.internal.lanes.Lanes;
import io.quorate.internal.lanes.Loop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Keeps the tasks of the applier's lane away from the state during a {@link Rewind}. So no read, commit or snapshot sees a
 * part of a command, or an earlier state. Only {@link ApplierTasks} uses the lane without this gate.
 *
 * <p>A read can spoil the state at any moment, when the lane may hold further entries already. So the gate can also <em>suspend</em> all
 * tasks, including those of {@link ApplierTasks}, until the state is rebuilt.
 */
public final class StateGate {
    private final Lanes real;
    private final Lanes gated;

    private final Executor ungated;

    /** Only the applier's lane uses this field and the next three. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private final Queue<Runnable> suspended = new ArrayDeque<>();
    private boolean isClosed;
    private boolean isSuspended;

    /** Creates an open gate. */
    public StateGate(Lanes real, boolean maySuspend) {
        this.real = real;
        this.gated = new Gated(real, task -> real.applier().execute(() -> pass(task)));
        this.ungated = maySuspend ? task -> real.applier().execute(() -> runUnlessSuspended(task)) : real.applier();
    }

    /** Returns the lanes for all other parts of the replica. */
    public Lanes lanes() {
        return gated;
    }

    Lanes real() {
        return real;
    }

    /** Returns the applier's lane for tasks that pass a closed gate, but wait during a suspension. */
    Executor ungated() {
        return ungated;
    }

    private void runUnlessSuspended(Runnable task) {
        if (isSuspended) {
            suspended.add(task);
        } else {
            task.run();
        }
    }

    private void pass(Runnable task) {
        if (isSuspended) {
            suspended.add(() -> pass(task));
        } else if (isClosed) {
            waiting.add(task);
        } else {
            task.run();
        }
    }

    void close() {
        isClosed = true;
    }

    /** Runs the tasks that have waited, in their order. */
    void open() {
        isClosed = false;
        while (!waiting.isEmpty()) {
            pass(waiting.remove());
        }
    }

    /** True if the present task must leave the state alone, too. */
    public boolean isSuspended() {
        return isSuspended;
    }

    /** Holds all further tasks back. This happens at most once. */
    void suspend() {
        isSuspended = true;
    }

    /** Runs the suspended tasks, in their order. */
    void resume() {
        isSuspended = false;
        while (!suspended.isEmpty()) {
            suspended.remove().run();
        }
    }

    private record Gated(Lanes real, Executor applier) implements Lanes {
        @Override
        public Loop loop() {
            return real.loop();
        }

        @Override
        public Executor writer() {
            return real.writer();
        }

        @Override
        public Executor snapshots() {
            return real.snapshots();
        }

        @Override
        public Executor exports() {
            return real.exports();
        }

        @Override
        public Executor subscribers() {
            return real.subscribers();
        }

        @Override
        public Executor reports() {
            return real.reports();
        }

        @Override
        public Callbacks callbacks() {
            return real.callbacks();
        }

        @Override
        public void afterCallbacks(Runnable task) {
            real.afterCallbacks(task);
        }

        @Override
        public boolean close(Runnable steps) {
            return real.close(steps);
        }

        @Override
        public void end() {
            real.end();
        }
    }
}
