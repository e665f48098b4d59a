package io.quorate.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class SessionCommandTest {
    /** Snapshots contain these checksums. */
    @Test
    void theChecksumIsTheCrc32cOfTheWholeCommand() {
        SessionCommand head = new SessionCommand();
        for (int length : new int[] {0, 1, 1023, 1024, 1025, 70_000, 3}) {
            byte[] command = new byte[length];
            new Random(length).nextBytes(command);
            CRC32C expected = new CRC32C();
            expected.update(command);
            ByteBuffer entry = ByteBuffer.wrap(SessionEntry.command(7, 2, 1, command));
            assertThat(head.read(entry.asReadOnlyBuffer())).isTrue();
            assertThat(head.checksum).as("%d bytes", length).isEqualTo((int) expected.getValue());
        }
    }
}
