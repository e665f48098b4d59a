package io.quorate.benchmarks.run;

import io.quorate.benchmarks.trial.Candidate;
import io.quorate.benchmarks.trial.Completion;
import io.quorate.benchmarks.trial.Counter;
import io.quorate.benchmarks.trial.HashState;
import io.quorate.benchmarks.trial.Node;
import io.quorate.benchmarks.trial.NodeSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** A candidate of one replica with a fault. The name of the trial's directory chooses the fault. */
public final class Planted implements Candidate {
    /** The file that appears beside the trial's directory when the replica begins to block. */
    static final String BLOCKED = "blocked";

    enum Fault {
        START_BLOCKS,
        SUBMIT_BLOCKS,
        CLOSE_BLOCKS,
        CLOSE_BLOCKS_AFTER_A_LOSS,
        HEAP,
        DIRECT_IN_A_THREAD,
        DIRECT_IN_A_FUTURE
    }

    @Override
    public String name() {
        return "planted";
    }

    @Override
    public Node start(NodeSpec spec) {
        Path place = spec.directory().getParent();
        Replica replica = new Replica(Fault.valueOf(place.getFileName().toString()), place.resolveSibling(BLOCKED));
        if (replica.fault == Fault.START_BLOCKS) {
            replica.block();
        }
        return replica;
    }

    private static final class Replica implements Node {
        private final HashState state = new HashState();
        private final Fault fault;
        private final Path blocked;

        Replica(Fault fault, Path blocked) {
            this.fault = fault;
            this.blocked = blocked;
        }

        void block() {
            try {
                Files.createFile(blocked);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            new Semaphore(0).acquireUninterruptibly();
        }

        /** Runs out of memory, and hands the error to a receiver instead of throwing it. */
        private static void fill(boolean direct, Consumer<Throwable> receiver) {
            try {
                allocate(direct);
            } catch (OutOfMemoryError e) {
                receiver.accept(new CompletionException(e));
            }
        }

        private static void allocate(boolean direct) {
            List<ByteBuffer> kept = new ArrayList<>();
            while (kept.size() < 100) {
                kept.add(direct ? ByteBuffer.allocateDirect(1 << 30) : ByteBuffer.allocate(8 << 20));
            }
        }

        @Override
        public void submit(byte[] command, Completion completion) {
            switch (fault) {
                case SUBMIT_BLOCKS -> block();
                case HEAP -> fill(false, swallowed -> {});
                case DIRECT_IN_A_THREAD -> new Thread(() -> allocate(true)).start();
                case DIRECT_IN_A_FUTURE -> fill(true, completion::done);
                default -> {
                    state.apply(ByteBuffer.wrap(command));
                    completion.done(true);
                }
            }
        }

        @Override
        public boolean leads() {
            return true;
        }

        @Override
        public State state() {
            if (fault == Fault.CLOSE_BLOCKS_AFTER_A_LOSS) {
                throw new IllegalStateException("the state is lost");
            }
            return state.state();
        }

        @Override
        public Map<Counter, Long> counts() {
            return Map.of();
        }

        @Override
        public void close() {
            block();
        }
    }
}
