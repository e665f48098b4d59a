package io.quorate.benchmarks.cluster;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.Role;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.benchmarks.trial.Cluster;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Lets many subscribers of a leader begin with entries that are only on disk, and then block. */
public final class ManySubscribers implements Closeable {
    /** The log gets twice the size of its cache. */
    private static final int COMMANDS = 32_000;

    private static final int COMMAND_BYTES = 1_000;
    private static final int IN_FLIGHT = 1_000;

    private final List<Replica<Notes>> replicas;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Semaphore blocked = new Semaphore(0);

    /**
     * Starts three replicas.
     *
     * @param protocol the protocol's name
     * @param directory an empty directory
     * @throws IOException if the directories cannot be created
     */
    public ManySubscribers(String protocol, Path directory) throws IOException {
        replicas = new Quorates(protocol)
                .startThree(directory, StateMachine.of(Notes::new).command(1, Note.class));
    }

    /** The state: the number of notes. */
    static final class Notes {
        private long count;
    }

    /** Fills the log. */
    record Note(String text) implements Command<Notes, Long> {
        @Override
        public Long apply(Notes state, Context context) {
            return ++state.count;
        }
    }

    /**
     * The results.
     *
     * @param heapBytes the growth of the heap while all subscribers block
     * @param write the time of the first write after the subscriptions
     */
    public record Result(long heapBytes, Duration write) {}

    /**
     * Fills the log, subscribes, writes, and waits until each subscriber blocks.
     *
     * @param subscribers the number of subscribers
     * @return the results
     */
    public Result measure(int subscribers) {
        Replica<Notes> leader = Cluster.awaitLeader(() -> replicas.stream()
                .filter(replica -> replica.status().role() == Role.LEADER)
                .findFirst());
        for (int i = 1; i <= COMMANDS; i++) {
            CompletableFuture<Outcome<Long>> outcome = leader.propose(new Note("x".repeat(COMMAND_BYTES)));
            if (i % IN_FLIGHT == 0) {
                outcome.join().orThrow();
            }
        }
        replicas.forEach(replica -> replica.read(state -> state.count).join().orThrow());
        long before = Heap.liveBytes();
        for (int i = 0; i < subscribers; i++) {
            leader.subscribe(0, new Blocking());
        }
        long began = System.nanoTime();
        leader.propose(new Note("")).join().orThrow();
        Duration write = Duration.ofNanos(System.nanoTime() - began);
        blocked.acquireUninterruptibly(subscribers);
        return new Result(Heap.liveBytes() - before, write);
    }

    private final class Blocking implements Subscriber {
        @Override
        public void applied(long index, Command<?, ?> command) {
            blocked.release();
            closed.join();
        }

        @Override
        public void behind(long index) {
            throw new IllegalStateException("the log begins at index " + index);
        }
    }

    @Override
    public void close() {
        replicas.forEach(Replica::close);
        closed.complete(null);
    }
}
