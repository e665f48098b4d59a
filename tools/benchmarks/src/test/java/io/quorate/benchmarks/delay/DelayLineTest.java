package io.quorate.benchmarks.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DelayLineTest {
    private static final long DELAY = 500_000;
    private static final int MAX_BYTES = 10_000;

    private final DelayLine line = new DelayLine(DELAY, MAX_BYTES);

    private byte[] take(int room, long now) {
        ByteBuffer target = ByteBuffer.allocate(room);
        line.take(target, now);
        return Arrays.copyOf(target.array(), target.position());
    }

    @Test
    void eachPieceIsDueOneDelayAfterItsOwnArrival() {
        line.put(ByteBuffer.wrap(new byte[] {1, 2}), 0);
        line.put(ByteBuffer.wrap(new byte[] {3}), 10);
        line.put(ByteBuffer.wrap(new byte[] {4}), 20);
        assertThat(line.untilDue(100)).isEqualTo(DELAY - 100);
        assertThat(take(8, DELAY - 1)).isEmpty();
        assertThat(take(8, DELAY)).containsExactly(1, 2);
        assertThat(take(8, DELAY + 20)).containsExactly(3, 4);
        assertThat(line.isEmpty()).isTrue();
    }

    @Test
    void bytesKeepTheirOrderWhileTheRingGrowsAndWraps() {
        Random random = new Random(1);
        byte[] sent = new byte[1 << 20];
        random.nextBytes(sent);
        ByteBuffer received = ByteBuffer.allocate(sent.length);
        int offset = 0;
        for (long now = 0; offset < sent.length || !line.isEmpty(); now += DELAY / 4) {
            int length = Math.min(random.nextInt(1 + offset / 200 + 8), sent.length - offset);
            if (offset < sent.length && line.hasRoomFor(length)) {
                line.put(ByteBuffer.wrap(sent, offset, length), now);
                offset += length;
            }
            received.put(take(random.nextInt(MAX_BYTES), now));
        }
        assertThat(received.array()).isEqualTo(sent);
    }

    @Test
    void theBytesUnderWayAreBounded() {
        line.put(ByteBuffer.allocate(MAX_BYTES - 1), 0);
        assertThat(line.hasRoomFor(1)).isTrue();
        assertThat(line.hasRoomFor(2)).isFalse();
        assertThat(take(MAX_BYTES, DELAY)).hasSize(MAX_BYTES - 1);
        assertThat(line.hasRoomFor(MAX_BYTES)).isTrue();
    }

    @Test
    void thePiecesUnderWayAreBounded() {
        for (int i = 0; i < DelayLine.MAX_PIECES; i++) {
            assertThat(line.hasRoomFor(1)).isTrue();
            line.put(ByteBuffer.allocate(1), 0);
        }
        assertThat(line.hasRoomFor(1)).isFalse();
    }
}
