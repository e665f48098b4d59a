package io.quorate.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Consistency;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.log.FakeStorage;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import io.quorate.spi.ReplicaObserver;
import io.quorate.spi.Status;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Callbacks throw anything at any time. The replica continues, and still answers all clients when it halts. */
class ThrowingCallbacksTest extends ConfCase {
    /** Throws an error, not an exception, because code often catches only exceptions. */
    private static void fail(String from) {
        throw new AssertionError(from);
    }

    private static final class Thrower implements ReplicaObserver {
        @Override
        public void opened(long number) {
            fail("opened");
        }

        @Override
        public void turned(Status status) {
            fail("turned");
        }

        @Override
        public void decided(long first, EntryBlock entries) {
            fail("decided");
        }

        @Override
        public void halted(Throwable cause) {
            fail("halted");
        }
    }

    /** Fails after the test tells it to. */
    private static final class BreakingStorage extends FakeStorage {
        private volatile boolean broken;

        @Override
        public void write(LogWrite write) throws IOException {
            if (broken) {
                throw new IOException("Too many open files");
            }
            super.write(write);
        }
    }

    private static <T> T answer(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void doNotStopTheReplicaNorKeepItFromHalting() throws Exception {
        BreakingStorage storage = new BreakingStorage();
        plugins.set(0, FakePlugin.memory(storage));
        CompletableFuture<String> halted = new CompletableFuture<>();
        try (Replica<Sum> replica = builder().observer(new Thrower()).start(file(withLines()), Sum.MACHINE)) {
            replica.onChange(status -> fail("listener"));
            replica.onChange(status -> {
                if (status.health().state() == State.HALTED) {
                    halted.complete(status.health().detail());
                    throw new StackOverflowError("the second listener");
                }
            });
            assertThat(answer(replica.propose(new Add(42))).orThrow()).isEqualTo(42L);
            storage.broken = true;
            assertThat(answer(replica.propose(new Add(1)))).isNotInstanceOf(Outcome.Decided.class);
            assertThat(answer(halted)).contains("Too many open files");
            assertThat(answer(replica.propose(new Add(2)))).isInstanceOf(Outcome.Dropped.class);
            assertThat(answer(replica.read(Sum::sum, Consistency.LINEARIZABLE))).isInstanceOf(Outcome.Dropped.class);
        }
    }
}
