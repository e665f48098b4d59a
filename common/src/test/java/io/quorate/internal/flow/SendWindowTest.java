package io.quorate.internal.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SendWindowTest {
    private static final Class<?> IMPORT = String.class;
    private static final Class<?> PAYMENT = Long.class;

    private final SendWindow window = new SendWindow(500, 100_000);
    private final ByteLimit limit = window.bytes();

    private int fill(Class<?> type) {
        int count = 0;
        for (; window.hasRoom(type, 0); count++) {
            window.sent(type, 1);
        }
        return count;
    }

    /** Answers a full window some times, and returns its last size. */
    private int rounds(int count, Class<?> type, long workMicros) {
        int sent = 0;
        for (int round = 0; round < count; round++) {
            sent = fill(type);
            for (int i = 0; i < sent; i++) {
                window.ended(type, 1);
                window.measured(type, 1, window.costOfWork(workMicros));
            }
        }
        return sent;
    }

    /** Sends the whole limit over a link, and returns the milliseconds that this takes. */
    private long deliver(long distanceMillis, long bytesPerMilli) {
        long bytes = Math.round(1 / limit.cost(1));
        long millis = Math.max(distanceMillis, bytes / bytesPerMilli);
        ticks((int) millis / 10);
        limit.measured(bytes, 1_000 * millis);
        return millis;
    }

    private void ticks(int count) {
        IntStream.range(0, count).forEach(any -> window.tick());
    }

    @Test
    void aWindowGrowsWhileItIsUsedAndShrinksWhileItIsNot() {
        assertThat(rounds(1, IMPORT, 0)).isEqualTo(8);
        assertThat(rounds(3, IMPORT, 0)).isGreaterThan(5_000);
        ticks(1_000);
        assertThat(rounds(1, IMPORT, 0)).isBetween(384, 385);
    }

    @Test
    void besideLeasesOnlyADistanceWidensTheWindow() {
        window.besideLeases(true);
        limit.measured(0, 1_000);
        assertThat(rounds(5, IMPORT, 0)).isEqualTo(384);
        limit.reroute();
        limit.measured(0, 15_000);
        assertThat(rounds(5, IMPORT, 0)).isEqualTo(5 * 384);
    }

    @Test
    void theWindowHoldsAQuarterOfASecondOfWorkAndTheRoundTrip() {
        limit.measured(0, 50_000);
        assertThat(rounds(9, IMPORT, 10_000)).isBetween(30, 31);
        assertThat(rounds(9, IMPORT, 3_000_000)).isOne();
    }

    @Test
    void aRowOfSlowCommandsNarrowsTheWindowSoonButASingleOneDoesNot() {
        rounds(5, IMPORT, 0);
        window.measured(IMPORT, 1, window.costOfWork(10_000));
        assertThat(window.size(IMPORT)).isGreaterThan(100_000);
        IntStream.range(0, 15).forEach(any -> window.measured(IMPORT, 1, window.costOfWork(10_000)));
        assertThat(window.size(IMPORT)).isLessThan(100);
    }

    @Test
    void fastCommandsPassASlowOneThatFillsTheWindow() {
        rounds(5, PAYMENT, 100);
        rounds(3, IMPORT, 2_200_000);
        assertThat(fill(IMPORT)).isOne();
        assertThat(fill(PAYMENT)).isGreaterThan(300);
    }

    @Test
    void theQueueOnASlowLinkDoesNotCreepUp() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(deliver(1, 5_000)).isLessThan(150);
        }
    }

    @Test
    void theBytesFillALongFastLinkAndThenADiskThatHasBecomeSlow() {
        IntStream.range(0, 20).forEach(any -> deliver(200, 1_000_000));
        assertThat(limit.cost(50 << 20)).isLessThan(1);
        IntStream.range(0, 40).forEach(any -> deliver(600, 1_000_000));
        assertThat(limit.cost(5 << 20)).isLessThan(1);
    }
}
