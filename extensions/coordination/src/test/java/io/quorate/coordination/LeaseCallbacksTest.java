package io.quorate.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorate.Quorate;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.coordination.CoordinationState.Leave;
import io.quorate.internal.lanes.CallbackFuture;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Code of the application misbehaves wherever the coordination runs it, on real threads. */
@Tag("slow")
class LeaseCallbacksTest {
    private static final Duration LEASE = Duration.ofMinutes(5);
    private static Replica<CoordinationState> replica;

    enum Site {
        GRANT,
        LOSS,
        TASK,
        LOGGER
    }

    enum Conduct {
        BLOCKS,
        THROWS_AN_ERROR,
        SETS_THE_INTERRUPT_FLAG,
        CALLS_BACK,
        CLOSES
    }

    private final CompletableFuture<Void> misbehaved = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicBoolean isFirst = new AtomicBoolean(true);
    private final Logger logger = (Logger) LoggerFactory.getLogger(Leadership.class);

    @BeforeAll
    static void start(@TempDir Path directory) {
        replica = Quorate.start("n1", Map.of("n1", FreePorts.address()), directory, CoordinationState.MACHINE);
    }

    @AfterAll
    static void stop() {
        replica.close();
    }

    static Stream<Arguments> cases() {
        return Arrays.stream(Site.values())
                .flatMap(site -> Arrays.stream(Conduct.values()).map(conduct -> Arguments.of(site, conduct)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void otherLeasesWorkOrReportTheirLoss(Site site, Conduct conduct) throws Exception {
        String name = site + " " + conduct;
        try (Coordination node = Coordination.of(replica)) {
            Lease other = node.lock("other " + name).acquire(LEASE);
            try {
                provoke(site, node, name, () -> misbehave(conduct, node, name));
                misbehaved.get();
                if (conduct != Conduct.CLOSES) {
                    assertThat(other.held()).isTrue();
                    CompletableFuture<Lease> next = node.lock("other " + name).request(LEASE);
                    other.close();
                    other = next.get();
                    assertThat(other.held()).isTrue();
                }
                if (site == Site.TASK) {
                    released.complete(null); // Closing would wait for the task.
                }
                node.close();
                other.lost().toCompletableFuture().get();
                assertThat(other.held()).isFalse();
            } finally {
                released.complete(null);
                logger.detachAndStopAllAppenders();
                logger.setAdditive(true);
            }
        }
    }

    /** A callback of the replica brings the grant of a taken lock, so it must overtake one that waits for that lock. */
    @Test
    void aWaitForALockCountsAsAWaitForTheReplica() {
        try (Coordination node = Coordination.of(replica)) {
            assertThat(node.lock("awaited").request(LEASE)).isInstanceOf(CallbackFuture.class);
        }
    }

    /** Together, these callbacks delay all later results of the replica for a minute, so that it refuses other commands. */
    @Test
    void aLockDoesNotWaitForTheSlowCallbacksOfACounter(@TempDir Path directory) throws Exception {
        try (Coordination node = Coordination.start("n1", Map.of("n1", FreePorts.address()), directory)) {
            node.counter("orders").add(1).join();
            Thread test = Thread.currentThread();
            try {
                for (int i = 0; i < 600; i++) {
                    node.counter("orders").add(1).thenRun(() -> {
                        if (Thread.currentThread() != test) {
                            misbehaved.complete(null);
                            released.join();
                        }
                    });
                }
                misbehaved.get();
                CompletableFuture<?> later = node.counter("orders").add(1);
                Outcome<Long> refused = new Outcome.Overloaded<>(Callbacks.MAX_WAITING, Callbacks.MAX_WAITING);
                while (!refused.equals(node.counter("orders").add(1).getNow(null))) {
                    Thread.onSpinWait();
                }
                try (Lease lease = node.lock("report").request(LEASE).get(30, TimeUnit.SECONDS)) {
                    assertThat(lease.held()).isTrue();
                    assertThat(later).isNotDone();
                }
            } finally {
                released.complete(null);
            }
        }
    }

    private void provoke(Site site, Coordination node, String name, Runnable code) throws InterruptedException {
        switch (site) {
            case GRANT -> whenGranted(node, name, LEASE, lease -> code.run());
            case LOSS -> {
                whenGranted(
                        node, name, Duration.ofSeconds(1), lease -> lease.lost().thenRun(code));
                replica.read(state -> state.first("lock/" + name))
                        .join()
                        .orThrow()
                        .ifPresent(place -> replica.propose(new Leave(place)));
            }
            case TASK -> node.lead(name, lease -> code.run());
            case LOGGER -> {
                logWith(name, code);
                node.lead(name, lease -> {
                    throw new IllegalStateException("the test says so");
                });
            }
        }
    }

    /** Adds the callback while another lease holds the lock, so that the test's thread never runs it. */
    private static void whenGranted(Coordination node, String name, Duration lease, Consumer<Lease> callback)
            throws InterruptedException {
        CountDownLatch granted = new CountDownLatch(1);
        try (Lease first = node.lock(name).acquire(LEASE)) {
            node.lock(name).request(lease).thenAccept(second -> {
                granted.countDown();
                callback.accept(second);
            });
        }
        granted.await();
    }

    private void logWith(String role, Runnable code) {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().contains(role)) {
                    code.run();
                }
            }
        };
        appender.start();
        logger.setAdditive(false);
        logger.addAppender(appender);
    }

    private void misbehave(Conduct conduct, Coordination node, String name) {
        if (!isFirst.getAndSet(false)) {
            return;
        }
        switch (conduct) {
            case SETS_THE_INTERRUPT_FLAG -> Thread.currentThread().interrupt();
            case CALLS_BACK -> node.lock("inner " + name).request(LEASE).join().close();
            case CLOSES -> node.close();
            default -> {}
        }
        misbehaved.complete(null);
        if (conduct == Conduct.BLOCKS) {
            released.join();
        } else if (conduct == Conduct.THROWS_AN_ERROR) {
            throw new StackOverflowError("the test says so");
        }
    }

    @Test
    void theThreadOutlivesErrorsAndInterruptsOfItsTasks() throws Exception {
        ClientThread thread = new RealClientThread();
        AtomicInteger rounds = new AtomicInteger();
        CompletableFuture<Thread> last = new CompletableFuture<>();
        thread.repeat(1, () -> {
            if (rounds.incrementAndGet() < 3) {
                thread.soon(() -> {
                    Thread.currentThread().interrupt();
                    throw new OutOfMemoryError("the test says so");
                });
                throw new OutOfMemoryError("the test says so");
            }
            last.complete(Thread.currentThread());
            return false;
        });
        assertThat(last.get().getName()).isEqualTo("quorate-coordination");
    }
}
