package io.quorate.benchmarks.life;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.benchmarks.cluster.Quorates;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.NodeSpec;
import io.quorate.benchmarks.trial.Target;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A replica that records times, with a client that records the start and end of its commands. */
final class Watched implements Target, AutoCloseable {
    /** Records one command in 16. At full speed, all commands would need too much memory. */
    private static final int EVERY = 16;

    private final NodeId node;
    private final Footprints footprints = new Footprints();
    private final List<Passed> passed = new ArrayList<>();
    private final Replica<Footprints> replica;

    /** A decided command. */
    record Passed(long index, long begin, long end) {}

    Watched(String protocol, NodeSpec spec) {
        node = NodeId.of("n" + spec.number());
        replica = new Quorates(protocol).start(spec, footprints::around, footprints::around, machine(footprints));
    }

    /** A command that only records the time. */
    private record Timed(ByteBuffer bytes) implements Command<Footprints, Void> {
        @Override
        public Void apply(Footprints footprints, Context context) {
            if (context.index() % EVERY == 0) {
                footprints.applied.add(context.index(), System.nanoTime());
            }
            return null;
        }
    }

    /** Describes an application without a state that counts. */
    private static StateMachine<Footprints> machine(Footprints footprints) {
        return StateMachine.of(() -> footprints).command(1, Timed.class).snapshots(new SnapshotFormat<>() {
            @Override
            public void save(Footprints state, OutputStream out) {}

            @Override
            public Footprints load(InputStream in) {
                return footprints;
            }
        });
    }

    NodeId node() {
        return node;
    }

    Footprints footprints() {
        return footprints;
    }

    boolean leads() {
        return replica.status().role() == Role.LEADER;
    }

    @Override
    public void submit(byte[] command, Completion completion) {
        long begin = System.nanoTime();
        CompletionStage<Outcome<Void>> proposed = replica.propose(new Timed(ByteBuffer.wrap(command)));
        proposed.whenComplete((outcome, failure) -> {
            if (outcome instanceof Outcome.Decided<Void> decided) {
                pass(decided.index(), begin);
            }
            completion.done(outcome instanceof Outcome.Decided);
        });
    }

    private void pass(long index, long begin) {
        long end = System.nanoTime();
        if (index % EVERY == 0) {
            synchronized (passed) {
                passed.add(new Passed(index, begin, end));
            }
        }
    }

    /** Returns the recorded commands since the last call. */
    List<Passed> takePassed() {
        synchronized (passed) {
            List<Passed> taken = List.copyOf(passed);
            passed.clear();
            return taken;
        }
    }

    @Override
    public void close() {
        replica.close();
    }
}
