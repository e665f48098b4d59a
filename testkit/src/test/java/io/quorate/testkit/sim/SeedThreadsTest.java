package io.quorate.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SeedThreadsTest {
    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    private final Queue<Long> seeds = new ConcurrentLinkedQueue<>();

    @Test
    void eachSeedRunsOnce() {
        new SeedThreads(NEW_THREAD, 3).run(7, 1_000, seeds::add);

        assertThat(seeds.stream().sorted())
                .containsExactlyElementsOf(LongStream.range(7, 1_007).boxed().toList());
    }

    @Test
    void aSearchEndsWhileAnotherOneHoldsTheSpareThreads() {
        List<Runnable> waiting = new ArrayList<>();
        new SeedThreads(waiting::add, 2).run(1, 3, seeds::add);

        assertThat(seeds).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aSpareThreadThatComesAfterTheEndBeginsNoSeed() {
        List<Runnable> waiting = new ArrayList<>();
        new SeedThreads(waiting::add, 2).run(1, 9, seed -> seeds.add(seed) && seed < 2);
        waiting.forEach(Runnable::run);

        assertThat(seeds).containsExactly(1L, 2L);
    }

    @Test
    void theCallerGetsTheFailureOfASeedThatEndsAfterItsOwn() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> spareHasBegun = new CompletableFuture<>();
        CompletableFuture<Boolean> callerHasEnded = new CompletableFuture<>();
        AssertionError failure = new AssertionError("wrong");

        assertThatThrownBy(() -> new SeedThreads(NEW_THREAD, 1).run(1, 2, seed -> {
                    if (caller.equals(Thread.currentThread())) {
                        return callerHasEnded.complete(spareHasBegun.join());
                    }
                    spareHasBegun.complete(true);
                    callerHasEnded.join();
                    while (caller.getState() == Thread.State.RUNNABLE) {
                        Thread.onSpinWait();
                    }
                    throw failure;
                }))
                .isSameAs(failure);
    }

    @Test
    void anExceptionEndsTheSearch() {
        IllegalStateException failure = new IllegalStateException("wrong");

        assertThatThrownBy(() -> new SeedThreads(Runnable::run, 1).run(1, 9, seed -> {
                    seeds.add(seed);
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(seeds).containsExactly(1L);
    }
}
