package io.quorate.internal.session;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Computes the CRC-32C of commands, which detects two different commands that a client sent with the same sequence by
 * mistake. It reuses one array, because {@link CRC32C} would allocate one for each read-only buffer. Not thread-safe.
 */
final class CommandChecksum {
    private final CRC32C sum = new CRC32C();
    private final byte[] chunk = new byte[1024];

    /** Returns the checksum of the remaining bytes, and leaves the buffer as it is. */
    int of(ByteBuffer command) {
        sum.reset();
        for (int at = command.position(); at < command.limit(); at += chunk.length) {
            int count = Math.min(command.limit() - at, chunk.length);
            command.get(at, chunk, 0, count);
            sum.update(chunk, 0, count);
        }
        return (int) sum.getValue();
    }
}
