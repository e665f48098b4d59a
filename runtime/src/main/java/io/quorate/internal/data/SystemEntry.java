package io.quorate.internal.data;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * An entry that the runtime writes for itself. In the log, it is marked like the entry of a session, and the first byte
 * tells them apart. A released format never changes:
 *
 * <pre>
 * check: byte 3
 * stamp: byte 4 | encoded time
 * timer: byte 5 | long number
 * switch: byte 6 | int version
 * </pre>
 */
public sealed interface SystemEntry {
    /** The only byte of a check. */
    byte CHECK = 3;

    /** The first byte of a stamp. */
    byte STAMP = 4;

    /** The first byte of a due timer. */
    byte TIMER = 5;

    /** The first byte of a switch. */
    byte SWITCH = 6;

    /**
     * The sequence of the leader's own entries. Commands begin with 1, and a leader refuses others. So no client can
     * write such an entry.
     */
    long OF_LEADER = 0;

    /**
     * Sets the time for the next commands.
     *
     * @param time the encoded time of the leader
     */
    record Stamp(ByteBuffer time) implements SystemEntry {}

    /**
     * Applies the command of a timer, if the timer still exists.
     *
     * @param number the number of the timer
     */
    record Due(long number) implements SystemEntry {}

    /**
     * Switches to a newer version of the application. All members have it.
     *
     * @param version the version from this index on
     */
    record Switch(int version) implements SystemEntry {}

    /** Lets all replicas compute a digest of their state at this index. Changes nothing. */
    record Check() implements SystemEntry {}

    /**
     * Encodes a stamp.
     *
     * @param time the time of the leader
     * @return the bytes
     */
    static byte[] stamp(byte[] time) {
        return ByteBuffer.allocate(1 + time.length).put(STAMP).put(time).array();
    }

    /**
     * Encodes a due timer.
     *
     * @param number the number of the timer
     * @return the bytes
     */
    static byte[] due(long number) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(TIMER).putLong(number).array();
    }

    /**
     * Encodes a switch.
     *
     * @param version the new version of the application
     * @return the bytes
     */
    static byte[] switchTo(int version) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(SWITCH)
                .putInt(version)
                .array();
    }

    /**
     * Decodes an entry that is marked as one of a session.
     *
     * @param bytes the payload of the entry
     * @return empty if the bytes are no valid entry of the runtime
     */
    static Optional<SystemEntry> find(ByteBuffer bytes) {
        int first = bytes.position() + 1;
        int length = bytes.remaining() - 1;
        return switch (length < 0 ? 0 : bytes.get(first - 1)) {
            case CHECK -> length == 0 ? Optional.of(new Check()) : Optional.empty();
            case STAMP -> Optional.of(new Stamp(bytes.slice(first, length)));
            case TIMER ->
                length == Long.BYTES ? Optional.of(new Due(bytes.slice().getLong(1))) : Optional.empty();
            case SWITCH ->
                length == Integer.BYTES ? Optional.of(new Switch(bytes.slice().getInt(1))) : Optional.empty();
            default -> Optional.empty();
        };
    }
}
