package io.quorate.spi.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogThreadTest {
    private final LogThread log = new LogThread();

    @Test
    void anotherThreadWritesTheLineUnderTheNameOfTheCaller() {
        Thread caller = Thread.currentThread();
        CompletableFuture<String> name = new CompletableFuture<>();
        log.write(() -> name.complete(
                Thread.currentThread() == caller ? "" : Thread.currentThread().getName()));
        assertThat(name.join()).isEqualTo(caller.getName());
    }

    @Test
    void anErrorAndAnInterruptOfTheBackendReachNeitherTheCallerNorTheNextLine() {
        log.write(() -> {
            Thread.currentThread().interrupt();
            throw new OutOfMemoryError("thrown by the test");
        });
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
        log.write(() -> isInterrupted.complete(Thread.currentThread().isInterrupted()));
        assertThat(isInterrupted.join()).isFalse();
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void theCallerKeepsItsInterruptFlag() {
        Thread.currentThread().interrupt();
        log.write(() -> {});
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aBlockedBackendGetsTheOldestLinesWhenItReturns() {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        log.write(() -> {
            entered.complete(null);
            unblocked.join();
        });
        entered.join();
        List<Integer> written = new CopyOnWriteArrayList<>();
        IntStream.range(0, 10 * LogThread.MAX_LINES).forEach(line -> log.write(() -> written.add(line)));
        unblocked.complete(null);
        CompletableFuture<Void> later = new CompletableFuture<>();
        while (!later.isDone()) {
            log.write(() -> later.complete(null));
        }
        assertThat(written).isSorted().hasSize(LogThread.MAX_LINES).startsWith(0);
    }
}
