package io.quorate.internal.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.internal.config.ConfCase;
import io.quorate.internal.config.FakePlugin;
import io.quorate.internal.log.FakeStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Closes a replica while its disk does not answer. */
@Timeout(30)
class HangingDiskTest extends ConfCase {
    /** Hangs when the test tells it to. */
    private static final class HangingStorage extends FakeStorage {
        private final CountDownLatch writing = new CountDownLatch(1);
        private final CountDownLatch answer = new CountDownLatch(1);
        private volatile boolean hangs;
        private volatile boolean closed;

        @Override
        public void write(LogWrite write) throws IOException {
            if (hangs) {
                writing.countDown();
                await(answer);
            }
            super.write(write);
        }

        private static void await(CountDownLatch latch) {
            try {
                latch.await();
            } catch (InterruptedException e) {
                throw new AssertionError("the thread that writes must not be interrupted", e);
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    /** The write could otherwise reach a file that the next process uses. */
    @Test
    void theStorageStaysOpenWhileAWriteHangs() throws InterruptedException {
        HangingStorage storage = new HangingStorage();
        plugins.set(0, FakePlugin.memory(storage));
        Replica<Sum> replica = start(withLines());
        storage.hangs = true;
        CompletionStage<Outcome<Long>> outcome = replica.propose(new Add(1));
        storage.writing.await();
        Thread.currentThread().interrupt(); // Otherwise, the replica would wait for the disk for 10 s.
        replica.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(storage.closed).isFalse();
        assertThat(outcome.toCompletableFuture().join()).isNotInstanceOf(Outcome.Decided.class);
        storage.answer.countDown();
    }
}
