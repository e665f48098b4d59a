package io.quorate.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sources that always have more to send share one link. */
class ByteLimitTest {
    private static final int FRAME_BYTES = 8_000;

    private record Frame(ByteLimit source, long burst, long sentAt, double arrivesAt) {}

    private final Queue<Frame> link = new ArrayDeque<>();
    private ObjLongConsumer<ByteLimit> measure = (source, micros) -> source.measured(FRAME_BYTES, micros);
    private double freeAt;
    private long now;
    private long longestMillis;
    private long deliveredBytes;

    private static ByteLimit source() {
        return new ByteLimit(ByteLimit.MIN_BYTES, 100_000);
    }

    private void run(int millis, List<ByteLimit> sources, int distanceMillis, double bytesPerMilli) {
        deliveredBytes = 0;
        for (long end = now + millis; now < end; now++) {
            while (!link.isEmpty() && link.peek().arrivesAt <= now) {
                Frame frame = link.remove();
                frame.source.ended(FRAME_BYTES);
                measure.accept(frame.source, 1_000 * (now - frame.sentAt));
                frame.source.prove(frame.burst, 1_000 * (now - frame.sentAt));
                longestMillis = Math.max(longestMillis, now - frame.sentAt);
                deliveredBytes += FRAME_BYTES;
            }
            for (ByteLimit source : sources) {
                if (now % 10 == 0) {
                    source.tick();
                }
                while (source.room() > 0) {
                    source.sent(FRAME_BYTES);
                    freeAt = Math.max(freeAt, now) + FRAME_BYTES / bytesPerMilli;
                    link.add(new Frame(source, source.bytes(), now, freeAt + distanceMillis));
                }
            }
        }
    }

    @Test
    void fiveSourcesFillASlowLinkAndKeepItsQueueShort() {
        run(20_000, Stream.generate(ByteLimitTest::source).limit(5).toList(), 1, 3_750);
        assertThat(longestMillis).isLessThan(300);
        assertThat(deliveredBytes).isGreaterThan(19_000 * 3_750);
    }

    @Test
    void aLongFastLinkIsFullWithinAFewRoundTrips() {
        List<ByteLimit> source = List.of(source());
        run(9 * 200, source, 200, 50_000);
        run(2_000, source, 200, 50_000);
        assertThat(deliveredBytes).isGreaterThan(1_800 * 50_000);
    }

    @Test
    void aFullLimitIsStuckOnlyWhileItEarnsNothing() {
        List<ByteLimit> source = List.of(source());
        run(1_000, source, 1, 5_000);
        assertThat(source).noneMatch(ByteLimit::isStuck);
        run(2_000, source, 200, 5_000);
        assertThat(source).allMatch(ByteLimit::isStuck);
    }

    @Test
    void lateDeliveriesEarnNothing() {
        ByteLimit limit = source();
        limit.measured(0, 1_000);
        limit.measured(1 << 20, 102_000);
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES);
    }

    /** Returns a limit with an allowance of 300 ms, whose path has delivered a megabyte in some time. */
    private static ByteLimit afterBurst(long micros) {
        ByteLimit limit = source();
        limit.measured(0, Math.min(micros, 200_000));
        limit.lengthen(200_000);
        limit.prove(1_000_000, micros);
        return limit;
    }

    @Test
    void aBurstProvesWhatThePathDeliversInItsAllowance() {
        assertThat(afterBurst(200_000).room()).isEqualTo(1_500_000);
        assertThat(afterBurst(1_000).room()).as("a shaped link").isEqualTo(4_000_000);
        assertThat(afterBurst(301_000).room()).isEqualTo(ByteLimit.MIN_BYTES);
    }

    @Test
    void aProofLastsUntilTheNextBurstButNotForever() {
        ByteLimit limit = afterBurst(200_000);
        IntStream.range(0, 40).forEach(tick -> limit.tick());
        assertThat(limit.room()).isGreaterThan(1_000_000);
        IntStream.range(0, 400).forEach(tick -> limit.tick());
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES);
    }

    @Test
    void aLateBurstEndsAProofUnlessItMayHaveWaitedForASync() {
        ByteLimit limit = afterBurst(200_000);
        limit.prove(100_000, 500_000);
        assertThat(limit.room()).isEqualTo(1_500_000);
        limit.prove(200_000, 500_000);
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES);
    }

    @Test
    void aNewRouteBeginsWithTheMinimumLimit() {
        ByteLimit limit = source();
        limit.measured(1 << 20, 1_000);
        limit.prove(1 << 20, 1_000);
        limit.reroute();
        assertThat(limit.room()).isEqualTo(ByteLimit.MIN_BYTES);
        assertThat(limit.distanceMicros()).isZero();
    }

    @Test
    void lenientSourcesDrainTheirQueueWhenTheLinkBecomesSlow() {
        measure = (source, micros) -> source.measuredLeniently(FRAME_BYTES, micros);
        List<ByteLimit> sources =
                Stream.generate(ByteLimitTest::source).limit(5).toList();
        run(2_000, sources, 1, 37_500);
        run(3_000, sources, 1, 3_750);
        longestMillis = 0;
        run(20_000, sources, 1, 3_750);
        assertThat(longestMillis).isLessThan(200);
        assertThat(deliveredBytes).isGreaterThan(19_000 * 3_750);
    }
}
