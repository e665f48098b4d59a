package io.quorate.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.log.FakeStorage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Closes a replica while code of the application runs. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class ClosingTest extends ConfCase {
    private final CompletableFuture<Void> entered = new CompletableFuture<>();
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final CompletableFuture<Void> storageClosed = new CompletableFuture<>();
    private final AtomicInteger applied = new AtomicInteger();

    /** Blocks the state machine, whose state is the work of a command. */
    record Work() implements Command<Runnable, Void> {
        @Override
        public Void apply(Runnable state, Context context) {
            state.run();
            return null;
        }
    }

    ClosingTest() {
        plugins.set(0, FakePlugin.memory(new FakeStorage() {
            @Override
            public void close() {
                storageClosed.complete(null);
            }
        }));
    }

    private void block() {
        applied.incrementAndGet();
        entered.complete(null);
        unblocked.join();
    }

    @Test
    void theApplierStopsBetweenTwoCommandsAndTheStorageIsClosedAfterIt() {
        StateMachine<Runnable> machine = StateMachine.<Runnable>of(() -> this::block)
                .command(1, Work.class)
                .snapshots(new NoSnapshots<>());
        Replica<Runnable> replica = builder().start(file(withLines()), machine);
        List<CompletableFuture<Outcome<Void>>> outcomes = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            outcomes.add(replica.propose(new Work()));
        }
        entered.join();
        Thread.currentThread().interrupt(); // Otherwise, the replica would wait for the state machine for 10 s.
        replica.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(outcomes).noneMatch(outcome -> outcome.join() instanceof Outcome.Decided<Void>);
        assertThat(storageClosed).isNotDone();

        unblocked.complete(null);
        storageClosed.join();
        assertThat(applied).hasValue(1);
    }

    /** A listener that calls {@code System.exit} blocks in this way, while a shutdown hook closes the replica. */
    @Test
    void aBlockedListenerDoesNotKeepTheReplicaOpen() {
        Replica<Sum> replica = start(withLines());
        List<State> heard = new CopyOnWriteArrayList<>();
        replica.onChange(status -> {
            if (status.health().state() == State.DEGRADED) {
                block();
            }
        });
        replica.onChange(status -> heard.add(status.health().state()));
        replica.propose(new Add(Add.FILLS_HEAP)).join();
        entered.join();
        replica.close();
        assertThat(storageClosed).isDone();
        assertThat(heard).endsWith(State.DEGRADED, State.CLOSED);
        unblocked.complete(null);
    }

    @Test
    void aClientThatAnswersEachRefusalWithANewCommandDoesNotStopTheLoop() {
        Replica<Sum> replica = start(withLines());
        replica.propose(new Add(Add.FILLS_HEAP)).join();
        retry(replica);
        entered.join();
        assertThat(replica.snapshot().handle((index, failure) -> failure).join())
                .isNotNull();
        replica.close();
        assertThat(replica.status().health().state()).isEqualTo(State.CLOSED);
    }

    private void retry(Replica<Sum> replica) {
        if (applied.incrementAndGet() > 1_000) {
            entered.complete(null);
        }
        CompletableFuture<Outcome<Long>> outcome = replica.propose(new Add(1));
        while (outcome.isDone() && replica.status().isAlive()) { // A callback would run here, and fill the stack.
            outcome = replica.propose(new Add(1));
        }
        if (replica.status().isAlive()) {
            CompletionStage<?> stage = outcome;
            stage.thenRun(() -> retry(replica));
        }
    }

    private static final class NoSnapshots<S> implements SnapshotFormat<S> {
        @Override
        public void save(S state, OutputStream out) throws IOException {
            throw new IOException("this test takes no snapshot");
        }

        @Override
        public S load(InputStream in) throws IOException {
            throw new IOException("this test has no snapshot");
        }
    }
}
