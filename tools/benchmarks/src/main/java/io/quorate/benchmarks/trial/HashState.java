package io.quorate.benchmarks.trial;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The state machine of every candidate: a hash over all commands in their order. One thread applies commands. Any
 * thread may read; count and hash belong together once no more commands are applied.
 */
public final class HashState {
    private final CRC32C crc = new CRC32C();
    private long count;
    private long hash;
    private volatile long applied;

    /**
     * Applies one command.
     *
     * @param command the bytes between position and limit
     */
    public void apply(ByteBuffer command) {
        crc.reset();
        crc.update(command);
        apply(crc.getValue());
    }

    /**
     * Applies one command by its checksum.
     *
     * @param checksum the CRC-32C of the command
     */
    public void apply(long checksum) {
        hash = hash * 0x9E3779B97F4A7C15L + checksum + 1;
        count++;
        applied = count;
    }

    /**
     * Replaces the state.
     *
     * @param saved an earlier result of {@link #state}
     */
    public void load(Node.State saved) {
        count = saved.applied();
        hash = saved.hash();
        applied = count;
    }

    /**
     * Returns the newest state.
     *
     * @return the number of commands and their hash
     */
    public Node.State state() {
        long seen = applied;
        return new Node.State(seen, hash);
    }
}
