package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.Transport;
import io.quorate.spi.support.Ticks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ThreadLanesTest {
    private final ThreadLanes lanes = new ThreadLanes("test", Optional.empty());
    private final CountDownLatch ticks = new CountDownLatch(3);
    private final AtomicInteger ends = new AtomicInteger();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    private void start(ThreadLanes started) {
        started.loop().onFailure(failures::add);
        started.loop().start(this::endTurn);
    }

    private void endTurn(int passed) {
        for (int i = 0; i < passed; i++) {
            ticks.countDown();
        }
        ends.incrementAndGet();
    }

    @Test
    void theLoopTicksAndEndsItsTurns() throws InterruptedException {
        start(lanes);
        assertThat(ticks.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(lanes.close(lanes::end)).isTrue();
        assertThat(ends.get()).isPositive();
    }

    @Test
    void aTaskEndsANapAndComesAfterItsTicks() throws InterruptedException {
        List<String> events = new CopyOnWriteArrayList<>();
        CountDownLatch naps = new CountDownLatch(1);
        lanes.loop().start(passed -> {
            if (naps.getCount() > 0) {
                lanes.loop().nap(Ticks.ofMillis(3_600_000), slept -> events.add("ticks"));
                naps.countDown();
            }
        });
        naps.await();
        lanes.loop().execute(() -> events.add("task"));
        assertThat(lanes.close(lanes::end)).isTrue();
        assertThat(events).containsExactly("ticks", "task");
    }

    @Test
    void aNapWithoutTasksEndsByItself() throws InterruptedException {
        CountDownLatch naps = new CountDownLatch(2);
        lanes.loop().start(passed -> lanes.loop().nap(2, slept -> naps.countDown()));
        assertThat(naps.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(lanes.close(lanes::end)).isTrue();
    }

    @Test
    void theHandlerReceivesTheFailureOfATaskAndTheLoopContinues() {
        start(lanes);
        Error first = new AssertionError();
        Error second = new OutOfMemoryError();
        Stream.of(first, second)
                .forEach(failure -> lanes.loop().execute(() -> {
                    throw failure;
                }));
        assertThat(lanes.close(lanes::end)).isTrue();
        assertThat(failures).containsExactly(first, second);
    }

    @Test
    void tasksRunInOrderOnOneThread() throws InterruptedException {
        start(lanes);
        List<Integer> ran = new CopyOnWriteArrayList<>();
        CountDownLatch done = new CountDownLatch(1);
        for (int i = 0; i < 100; i++) {
            int number = i;
            lanes.loop().execute(() -> ran.add(number));
        }
        lanes.loop().execute(done::countDown);
        assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(ran).isSorted().hasSize(100);
        lanes.end();
    }

    @Test
    void afterTheEndWhoeverComesIsStillServed() {
        start(lanes);
        assertThat(lanes.close(lanes::end)).isTrue();
        AtomicInteger ran = new AtomicInteger();
        lanes.loop().execute(ran::incrementAndGet);
        assertThat(ran).hasValue(1);
    }

    @Test
    void aSubscriberThatHangsDelaysNothing() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch second = new CountDownLatch(1);
        lanes.subscribers().execute(() -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        lanes.subscribers().execute(second::countDown);
        assertThat(second.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(lanes.close(lanes::end)).isTrue();
        never.countDown();
    }

    @Test
    void theEndLetsWriterAndApplierFinish() {
        AtomicInteger ran = new AtomicInteger();
        for (int i = 0; i < 50; i++) {
            lanes.writer().execute(ran::incrementAndGet);
            lanes.applier().execute(ran::incrementAndGet);
        }
        assertThat(lanes.close(lanes::end)).isTrue();
        assertThat(ran).hasValue(100);
        assertThat(lanes.close(lanes::end)).isTrue();
    }

    @Test
    void endingFromTheLoopItselfDoesNotHang() throws InterruptedException {
        start(lanes);
        CountDownLatch ended = new CountDownLatch(1);
        lanes.loop().execute(() -> {
            lanes.close(lanes::end);
            ended.countDown();
        });
        assertThat(ended.await(20, TimeUnit.SECONDS)).isTrue();
    }

    /** A callback on the loop may close the replica while reads still wait. */
    @Test
    void endingFromTheLoopLetsItsWaitingTasksUseTheApplier() throws InterruptedException {
        start(lanes);
        CountDownLatch served = new CountDownLatch(1);
        lanes.loop().execute(() -> {
            lanes.loop().execute(() -> lanes.applier().execute(served::countDown));
            lanes.close(lanes::end);
        });
        assertThat(served.await(10, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void theLoopIsStalledWhileATaskBlocksIt() {
        start(lanes);
        Semaphore unblocked = new Semaphore(0);
        lanes.loop().execute(unblocked::acquireUninterruptibly);
        await(lanes.loop()::isStalled);
        unblocked.release();
        await(() -> !lanes.loop().isStalled());
        assertThat(lanes.close(lanes::end)).isTrue();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            assertThat(Thread.interrupted()).as("timeout").isFalse();
        }
    }

    /** The transport's work: does nothing until it is woken. */
    private static final class Work implements Transport.Poll {
        private final Semaphore woken = new Semaphore(0);
        private final Set<Thread> workers = ConcurrentHashMap.newKeySet();
        private volatile boolean closed;

        @Override
        public boolean poll(long nanos) {
            workers.add(Thread.currentThread());
            if (nanos > 0) {
                waitFor(nanos);
            }
            return !closed;
        }

        private void waitFor(long nanos) {
            try {
                if (woken.tryAcquire(nanos, TimeUnit.NANOSECONDS)) {
                    woken.drainPermits();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void wake() {
            woken.release();
        }
    }

    @Test
    void theLoopDoesTheTransportsWorkUntilThatIsClosed() throws InterruptedException {
        Work work = new Work();
        ThreadLanes working = new ThreadLanes("works", Optional.of(work));
        start(working);
        for (int i = 0; i < 1_000; i++) {
            work.closed = i == 500;
            CountDownLatch done = new CountDownLatch(1);
            Set<Thread> ran = ConcurrentHashMap.newKeySet();
            working.loop().execute(() -> {
                ran.add(Thread.currentThread());
                done.countDown();
            });
            assertThat(done.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(ran).isEqualTo(work.workers);
        }
        assertThat(ticks.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(working.close(working::end)).isTrue();
    }

    @Test
    void whoeverInterruptsALoopThatWaitsDoesNotMakeItSpin() {
        Parking parking = new Parking(Thread.currentThread());
        Thread.currentThread().interrupt();
        assertThat(parking.poll(1)).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    /** Turns are expensive, so a wait without new input must not start one. */
    @Test
    void aTurnNeedsATaskOrATick() throws InterruptedException {
        Work work = new Work();
        ThreadLanes working = new ThreadLanes("idle", Optional.of(work));
        AtomicInteger idle = new AtomicInteger();
        AtomicInteger causes = new AtomicInteger();
        working.loop().onFailure(failures::add);
        working.loop().start(passed -> {
            idle.addAndGet(causes.getAndSet(0) + passed == 0 ? 1 : 0);
            endTurn(passed);
        });
        working.loop().execute(causes::incrementAndGet);
        while (ticks.getCount() > 0) {
            work.wake();
            Thread.onSpinWait();
        }
        assertThat(working.close(working::end)).isTrue();
        assertThat(idle.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void aTransportWhoseWorkFailsIsReportedAndTheLoopGoesOn() throws InterruptedException {
        Error failure = new OutOfMemoryError("direct memory");
        Transport.Poll failing = new Transport.Poll() {
            @Override
            public boolean poll(long nanos) {
                throw failure;
            }

            @Override
            public void wake() {}
        };
        ThreadLanes working = new ThreadLanes("fails", Optional.of(failing));
        start(working);
        assertThat(ticks.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(failures).containsExactly(failure);
        assertThat(working.close(working::end)).isTrue();
    }
}
