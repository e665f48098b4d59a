package io.quorate.internal.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RemoteCodecTest {
    private static RemoteAnswer commands(int count) {
        var empty = new RemoteAnswer.Applied(1, ByteBuffer.allocate(0));
        return new RemoteAnswer.Commands(1, 1, Collections.nCopies(count, empty));
    }

    private static RemoteAnswer recoveries(int count) {
        return new RemoteAnswer.Descent(1, "", 0, Collections.nCopies(count, 7L));
    }

    private static RemoteAnswer sent(RemoteAnswer answer) {
        return RemoteCodec.ANSWERS.decode(ByteBuffer.wrap(RemoteCodec.ANSWERS.encode(answer)));
    }

    /** All releases count 24 bytes for an empty command, and at least 39 for a recovery. */
    @Test
    void theLongestListsOfANodeArrive() {
        RemoteAnswer commands = commands(RemoteLimits.FRAME_BYTES / 24);
        RemoteAnswer recoveries = recoveries((1 << 20) / 39);
        assertThat(sent(commands)).isEqualTo(commands);
        assertThat(sent(recoveries)).isEqualTo(recoveries);
    }

    @Test
    void aChangedAnswerAboutUploadsIsReadOrRefusedAsMalformed() {
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 2_000; round++) {
            byte[] bytes = RemoteCodec.ANSWERS.encode(
                    round % 2 == 0 ? new RemoteAnswer.Largest(0, 1 << 20) : new RemoteAnswer.Receipt(0));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            try {
                if (RemoteCodec.ANSWERS.decode(ByteBuffer.wrap(bytes)) instanceof RemoteAnswer.Largest largest) {
                    assertThat(largest.bytes()).isNotNegative();
                }
            } catch (IllegalArgumentException e) {
                assertThat(e).hasCauseInstanceOf(MalformedException.class);
                refused++;
            }
        }
        assertThat(refused).isBetween(1, 1_999);
    }

    @Test
    void longerListsAreMalformed() {
        assertThatThrownBy(() -> sent(commands(5_000))).hasMessageContaining("exceeds the limit");
        assertThatThrownBy(() -> sent(recoveries(40_000))).hasMessageContaining("exceeds the limit");
    }
}
