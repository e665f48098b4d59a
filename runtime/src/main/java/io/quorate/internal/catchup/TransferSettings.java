package io.quorate.internal.catchup;

import io.quorate.internal.wire.RuntimeMessage;
import io.quorate.spi.support.Ticks;

/**
 * The limits for data that lagging replicas receive. The settings in parentheses are in the section {@code snapshots}.
 *
 * @param chunkBytes the largest part of one request or answer
 * @param windowBytes the limit on requested bytes that are not written yet. A transfer takes this much of the
 *     receiver's memory ({@code transfer-window})
 * @param bytesPerSecond the bandwidth that a donor uses for snapshots and log entries, for all receivers together
 *     ({@code transfer-rate})
 * @param maxBytes the largest snapshot to download ({@code max-bytes})
 * @param pinTicks the time for which a snapshot is kept for a silent receiver
 */
public record TransferSettings(int chunkBytes, int windowBytes, long bytesPerSecond, long maxBytes, int pinTicks) {
    /** The defaults, equal to those in {@code reference.conf}. */
    public static final TransferSettings DEFAULT =
            new TransferSettings(256 << 10, 4 << 20, 64L << 20, 1L << 40, Ticks.ofMillis(60_000));

    private static final int MAX_CHUNKS = 128;

    /**
     * Adapts the chunks to the size of a message.
     *
     * @param messageBytes the limit on the content of a message
     * @return settings with the largest possible chunks, and a window of 2 to 128 chunks
     */
    public TransferSettings within(int messageBytes) {
        int chunk = Math.min(Math.min(chunkBytes, messageBytes), RuntimeMessage.MAX_CHUNK);
        int window = Math.min(Math.max(windowBytes, 2 * chunk), MAX_CHUNKS * chunk);
        return new TransferSettings(chunk, window, bytesPerSecond, maxBytes, pinTicks);
    }
}
