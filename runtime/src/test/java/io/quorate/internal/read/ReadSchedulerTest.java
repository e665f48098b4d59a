package io.quorate.internal.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Outcome;
import io.quorate.internal.data.CallTime;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadSchedulerTest {
    private static final int DEADLINE = 500;

    private final Queue<Runnable> lane = new ArrayDeque<>();
    private long millis;
    private final ReadScheduler turns =
            new ReadScheduler(lane::add, () -> TimeUnit.MILLISECONDS.toNanos(millis), DEADLINE);
    private int served;

    private List<PendingRead<?>> readsOfTenMillis(int count) {
        return Stream.<PendingRead<?>>generate(() -> new PendingRead<>(this, new CallTime(0, DEADLINE), () -> {
                    millis += 10;
                    return new Outcome.Decided<>(0, ++served);
                }))
                .limit(count)
                .toList();
    }

    @Test
    void readsLetCommandsPassAndGetAsMuchTimeAsThoseHad() {
        turns.serve(readsOfTenMillis(100));
        assertThat(served).isOne();
        millis += 100;
        lane.remove().run();
        assertThat(served).isEqualTo(12);
    }

    @Test
    void theRestOfABatchWaitsWhileTheStateIsRebuilt() {
        millis += 2_000;
        turns.waitingWhile(() -> served == 1).serve(readsOfTenMillis(3));
        assertThat(served).isOne();

        turns.waitingWhile(() -> false);
        lane.remove().run();
        assertThat(served).isEqualTo(3);
    }

    @Test
    void anIdleTimeBuysReadsAtMostAQuarterOfASecond() {
        millis += 2_000;
        turns.serve(readsOfTenMillis(100));
        assertThat(served).isEqualTo(25);
    }

    @Test
    void readsThatWouldBeLateDoNotRun() {
        List<PendingRead<?>> reads = readsOfTenMillis(1_000);
        turns.serve(reads);
        while (!lane.isEmpty()) {
            lane.remove().run();
        }
        assertThat(served).isBetween(490, 500);
        assertThat(reads.get(999).outcome().join()).isInstanceOf(Outcome.Overloaded.class);
    }
}
