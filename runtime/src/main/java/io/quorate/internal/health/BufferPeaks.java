package io.quorate.internal.health;

/**
 * The highest sizes of a replica's buffers since its start. Each has its own limit in
 * {@link io.quorate.internal.data.ReplicaLimits}.
 *
 * @param pending the bytes of proposals without an outcome
 * @param inbox the bytes of frames that waited for the loop
 * @param tail the bytes of entries in memory
 */
public record BufferPeaks(long pending, long inbox, long tail) {}
