package io.quorate.system.sim.state;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.engine.SlowTask;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** One node's counter, which stands for a large state: saving and loading it take virtual time. */
final class SlowState implements SnapshotFormat<SlowState.Count> {
    final StateMachine<Count> machine;
    private final boolean offersView;
    long saveMillis;
    long loadMillis;
    int saves;

    /** The exceptions that the next saves throw. */
    final Deque<RuntimeException> failures = new ArrayDeque<>();

    int openViews;
    int maxOpenViews;
    boolean hasLoadedBesideView;

    static final class Count {
        long value;
    }

    record Add() implements Command<Count, Long> {
        @Override
        public Long apply(Count count, Context context) {
            return ++count.value;
        }
    }

    SlowState(boolean offersView, boolean failsAlone) {
        StateMachine<Count> plain = StateMachine.of(Count::new).snapshots(this).command(1, Add.class);
        this.machine = failsAlone ? plain.failingAlone() : plain;
        this.offersView = offersView;
    }

    @Override
    public void save(Count count, OutputStream out) throws IOException {
        write(count.value, out);
    }

    private void write(long value, OutputStream out) throws IOException {
        saves++;
        SlowTask.spend(saveMillis * 1_000);
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
        new DataOutputStream(out).writeLong(value);
    }

    @Override
    public Count load(InputStream in) throws IOException {
        hasLoadedBesideView |= openViews > 0;
        SlowTask.spend(loadMillis * 1_000);
        Count count = new Count();
        count.value = new DataInputStream(in).readLong();
        return count;
    }

    @Override
    public Optional<Frozen> freeze(Count count) {
        if (!offersView) {
            return Optional.empty();
        }
        long value = count.value;
        maxOpenViews = Math.max(maxOpenViews, ++openViews);
        return Optional.of(new Frozen() {
            @Override
            public void save(OutputStream out) throws IOException {
                write(value, out);
            }

            @Override
            public void close() {
                openViews--;
            }
        });
    }
}
