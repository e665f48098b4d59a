package io.quorate.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.log.FakeStorage;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Many subscribers begin with entries that are only on disk, and then block. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SlowSubscribersTest extends ConfCase {
    private static final int SUBSCRIBERS = 1_000;
    private static final int COMMANDS = 40;

    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();
    private final Semaphore calls = new Semaphore(0);
    private final CountingStorage storage = new CountingStorage();

    record Note(String text) implements Command<Sum, Void> {
        @Override
        public Void apply(Sum state, Context context) {
            return null;
        }
    }

    /** Lets reads wait until the test allows them. */
    private static final class CountingStorage extends FakeStorage {
        final CompletableFuture<Void> mayRead = new CompletableFuture<>();
        final AtomicInteger reads = new AtomicInteger();
        final AtomicLong readBytes = new AtomicLong();
        volatile int readsBeforeLastWrite;

        @Override
        public EntryBlock read(long from, long to, int maxBytes) throws IOException {
            mayRead.join();
            reads.incrementAndGet();
            EntryBlock all = super.read(from, to, maxBytes);
            readBytes.addAndGet(all.size());
            return all;
        }

        @Override
        public void write(LogWrite write) throws IOException {
            readsBeforeLastWrite = write.blocks().isEmpty() ? readsBeforeLastWrite : reads.get();
            super.write(write);
        }
    }

    @AfterEach
    void unblock() {
        unblocked.complete(null);
        storage.mayRead.complete(null);
    }

    private Subscriber subscriber(Runnable call) {
        return new Subscriber() {
            @Override
            public void applied(long index, Command<?, ?> command) {
                call.run();
            }

            @Override
            public void behind(long index) {
                throw new AssertionError("the log has all commands");
            }
        };
    }

    @Test
    void theyShareOneBudgetAndStopNeitherWritesNorAnotherSubscriber() {
        plugins.set(0, FakePlugin.memory(storage));
        StateMachine<Sum> machine = Sum.MACHINE.command(2, Note.class);
        try (Replica<Sum> replica = builder()
                .start(
                        file(withLines(
                                "limits { tail-bytes = 128KiB, message-bytes = 128KiB, command-bytes = 16KiB }")),
                        machine)) {
            for (int i = 0; i < COMMANDS; i++) {
                replica.propose(new Note("x".repeat(8_000))).join().orThrow();
            }
            for (int i = 0; i < SUBSCRIBERS; i++) {
                replica.subscribe(0, subscriber(() -> {
                    calls.release();
                    unblocked.join();
                }));
            }
            long last = replica.status().last();
            CompletableFuture<Outcome<Long>> write = replica.propose(new Add(1));
            while (replica.status().last() == last) {
                Thread.onSpinWait();
            }
            storage.mayRead.complete(null);
            assertThat(write.join()).isInstanceOf(Outcome.Decided.class);
            assertThat(storage.readsBeforeLastWrite).isLessThanOrEqualTo(1);

            calls.acquireUninterruptibly(SUBSCRIBERS);
            assertThat(storage.readBytes.get()).isLessThan(32 << 20);
            replica.subscribe(0, subscriber(calls::release));
            calls.acquireUninterruptibly(COMMANDS + 1);
        }
    }
}
