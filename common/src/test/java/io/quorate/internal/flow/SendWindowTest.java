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

    @Test
    void anUnknownClassBeginsWithFewCommandsAndGrowsQuickly() {
        assertThat(rounds(1, IMPORT, 0)).isEqualTo(8);
        assertThat(rounds(3, IMPORT, 0)).isGreaterThan(5_000);
    }

    @Test
    void besideLeasesADistanceAllowsMoreCommands() {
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
    void slowSyncsWidenTheWindowButOneStallDoesNot() {
        window.besideLeases(true);
        window.decided(2_000);
        window.decided(1_500_000);
        assertThat(rounds(9, IMPORT, 10_000)).isBetween(25, 26);
        assertThat(rounds(9, PAYMENT, 0)).isEqualTo(384);
        window.decided(300_000);
        assertThat(rounds(9, IMPORT, 10_000)).isBetween(55, 56);
        assertThat(rounds(9, PAYMENT, 0)).isEqualTo(15 * 384);
    }

    @Test
    void aShortDeadlineShortensTheLog() {
        assertThat(new SendWindow(100, 0).costOfWork(50_000)).isOne();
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
    void oneVerySlowCommandDoesNotOutweighManyFastOnes() {
        rounds(5, IMPORT, 0);
        window.measured(IMPORT, 1, window.costOfWork(3_000_000));
        assertThat(window.size(IMPORT)).isGreaterThan(1_000);
    }

    @Test
    void aBatchLeavesMostOfTheWindowToOtherSources() {
        rounds(9, IMPORT, 1_000);
        assertThat(window.batch(IMPORT, 0)).isEqualTo(250 / 8);
        assertThat(window.batch(IMPORT, ByteLimit.MIN_BYTES)).isOne();
    }

    @Test
    void fastCommandsPassASlowOneThatFillsTheWindow() {
        rounds(5, PAYMENT, 100);
        rounds(3, IMPORT, 2_200_000);
        assertThat(fill(IMPORT)).isOne();
        assertThat(fill(PAYMENT)).isGreaterThan(300);
    }
}
