package io.quorate.internal.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.support.Ticks;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams of slow callbacks, in virtual time. Only one thread runs at a time, so each case is deterministic. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SlowCallbacksTest {
    private record Blocked(BooleanSupplier isOver, Semaphore resume) {}

    private final List<Blocked> blocked = new CopyOnWriteArrayList<>();
    private final List<Runnable> runners = new CopyOnWriteArrayList<>();
    /** Gets a permit when the thread that runs has blocked or ended. */
    private final Semaphore paused = new Semaphore(0);

    private final Lane applier = new Lane("applier");
    private final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>()) {
                @Override
                public void execute(Runnable runner) {
                    runners.add(runner);
                }
            };
    private final List<String> warnings = new ArrayList<>();
    private final CallbackThreads callbacks = new CallbackThreads("callbacks", applier, pool, warnings::add);

    /** The time for which each callback has waited, in milliseconds. */
    private final List<Long> delays = new ArrayList<>();

    private long now;
    private int overlaps;
    private boolean hadProblem;

    @AfterEach
    void end() {
        blocked.forEach(one -> one.resume().release());
        applier.end();
    }

    private void blockUntil(BooleanSupplier isOver) {
        Blocked own = new Blocked(isOver, new Semaphore(0));
        blocked.add(own);
        paused.release();
        own.resume().acquireUninterruptibly();
    }

    private void add(Runnable work) {
        long added = now;
        callbacks.execute(() -> {
            delays.add(now - added);
            overlaps += blocked.isEmpty() ? 0 : 1;
            work.run();
        });
    }

    private void addTaking(long millis) {
        add(() -> {
            long end = now + millis;
            blockUntil(() -> now >= end);
        });
    }

    private void pass(long millis) {
        for (long end = now + millis; now < end; now += Ticks.MILLIS) {
            while (!runners.isEmpty()) {
                Runnable runner = runners.remove(0);
                new Thread(() -> {
                            runner.run();
                            paused.release();
                        })
                        .start();
                paused.acquireUninterruptibly();
            }
            for (Blocked one : blocked) {
                if (one.isOver().getAsBoolean()) {
                    blocked.remove(one);
                    one.resume().release();
                    paused.acquireUninterruptibly();
                }
            }
            if (!callbacks.isIdle()) { // An idle replica gives no ticks.
                callbacks.tick();
            }
            hadProblem |= callbacks.problem().isPresent();
        }
    }

    private void stream(int count, int everyMillis, int takingMillis) {
        for (int i = 0; i < count; i++) {
            addTaking(takingMillis);
            pass(everyMillis);
        }
    }

    private void assertOrderIsBack() {
        overlaps = 0;
        stream(5, 0, 500);
        pass(3_000);
        assertThat(overlaps).isZero();
    }

    @ParameterizedTest
    @CsvSource({"250, 500", "130, 200", "130, 1000", "1000, 2000", "400, 500"})
    void slowCallbacksThatPileUpAreOvertakenAndTheQueueStaysShort(int everyMillis, int takingMillis) {
        int count = 50_000 / everyMillis;
        stream(count, everyMillis, takingMillis);
        assertThat(delays).hasSize(count).allMatch(delay -> delay < 3_200);
        assertThat(delays.subList(count / 2, count)).allMatch(delay -> delay < 200);
        assertThat(hadProblem).isFalse();
        assertThat(warnings).isNotEmpty();
        pass(takingMillis + 10_000);
        assertOrderIsBack();
    }

    @Test
    void slowCallbacksKeepTheirOrderWhileNoResultWaitsForThreeSeconds() {
        addTaking(2_000);
        stream(60, 500, 450);
        assertThat(delays).hasSize(61);
        assertThat(overlaps).isZero();
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2000, 2000", "2300, 2300", "1000, 2900"})
    void theWaitOfACallbackThatHasBegunDoesNotCountForLaterOnes(int firstMillis, int secondMillis) {
        addTaking(firstMillis);
        addTaking(secondMillis);
        pass(2_900);
        addTaking(0);
        pass(3_000);
        assertThat(delays).hasSize(3);
        assertThat(overlaps).isZero();
        assertThat(warnings).isEmpty();
        assertThat(hadProblem).isFalse();
    }

    @Test
    void shortCallbacksKeepTheirOrderInAnyQueue() {
        addTaking(3_100);
        stream(100, 0, 80);
        pass(3_200);
        overlaps = 0;
        pass(9_000);
        assertThat(delays).hasSize(101);
        assertThat(overlaps).isZero();
        assertThat(hadProblem).isTrue();
    }

    @Test
    void theOrderReturnsAfterAStallIfOneThreadIsEnough() {
        addTaking(4_000);
        for (int i = 0; i < 15; i++) {
            stream(2, 0, 200);
            pass(1_000);
        }
        assertThat(overlaps).isPositive();
        assertOrderIsBack();
    }

    @Test
    void theOrderReturnsBesideACallbackThatNeverDoes() {
        add(() -> blockUntil(() -> false));
        addTaking(0);
        pass(10_000);
        delays.clear();
        stream(2, 0, 500);
        pass(1_000);
        assertThat(delays).containsExactly(0L, 500L);
    }

    @Test
    void onlyTheFirstOfTheCallbacksThatWaitForALaterOneCostsSeconds() {
        for (int i = 0; i < 10; i++) {
            AtomicBoolean latch = new AtomicBoolean();
            add(() -> blockUntil(latch::get));
            add(() -> latch.set(true));
            pass(5_000);
        }
        assertThat(delays).hasSize(20).filteredOn(delay -> delay >= 200).hasSize(1);
    }
}
