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
 */
public final class StateGate {
    private final Lanes real;
    private final Lanes gated;

    /** Only the applier's lane uses these two. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private boolean isClosed;

    /** Creates an open gate. If no entry can fail alone, it is left out, and costs nothing. */
    public StateGate(Lanes real, boolean isNeeded) {
        this.real = real;
        this.gated = isNeeded ? new Gated(real, task -> real.applier().execute(() -> pass(task))) : real;
    }

    /** Returns the lanes for all other parts of the replica. */
    public Lanes lanes() {
        return gated;
    }

    Lanes real() {
        return real;
    }

    private void pass(Runnable task) {
        if (isClosed) {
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
            waiting.remove().run();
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
