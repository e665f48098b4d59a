package io.quorate.internal.session;

import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The content of a session entry. A released format never changes:
 *
 * <pre>
 * opening: byte 1 | int sessions | long bytes
 * command: byte 2 | long session | long sequence | long settled | command
 * check: byte 3
 * stamp: byte 4 | encoded time
 * timer: byte 5 | long number
 * switch: byte 6 | int version
 * </pre>
 */
public sealed interface SessionEntry {
    /** The number of bytes before the command. */
    int HEAD = 1 + 3 * Long.BYTES;

    /** The number of bytes before the settled sequence. */
    int SETTLED = 1 + 2 * Long.BYTES;

    /** The first byte of an opening. */
    byte OPENING = 1;

    /** The first byte of a command. */
    byte COMMAND = 2;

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
     * Sets the time for the next commands. Belongs to no session.
     *
     * @param time the encoded time of the leader
     */
    record Stamp(ByteBuffer time) implements SessionEntry {}

    /**
     * Applies the command of a timer, if the timer still exists. Belongs to no session.
     *
     * @param number the number of the timer
     */
    record Due(long number) implements SessionEntry {}

    /**
     * Switches to a newer version of the application. All members have it. Belongs to no session.
     *
     * @param version the version from this index on
     */
    record Switch(int version) implements SessionEntry {}

    /** Lets all replicas compute a digest of their state at this index. Belongs to no session and changes nothing. */
    record Check() implements SessionEntry {}

    /**
     * Opens a session. Its number follows from the index of the entry.
     *
     * @param bounds the new limits on the session table
     */
    record Opening(SessionBounds bounds) implements SessionEntry {}

    /**
     * A command of a session.
     *
     * @param session the number of the session
     * @param sequence the number of the command in the session, from 1
     * @param settled the client no longer needs answers up to this sequence; below {@code sequence}
     * @param command the encoded command; read-only
     */
    record Command(long session, long sequence, long settled, ByteBuffer command) implements SessionEntry {
        /** Returns a buffer with its own position, so that readers do not affect each other. */
        @Override
        public ByteBuffer command() {
            return command.duplicate();
        }
    }

    /**
     * Encodes an opening.
     *
     * @param bounds the limits on the session table
     * @return the bytes
     */
    static byte[] opening(SessionBounds bounds) {
        return ByteBuffer.allocate(1 + Integer.BYTES + Long.BYTES)
                .put(OPENING)
                .putInt(bounds.sessions())
                .putLong(bounds.bytes())
                .array();
    }

    /**
     * Encodes a command.
     *
     * @param session the number of the session
     * @param sequence the number of the command in the session
     * @param settled the client no longer needs answers up to this sequence
     * @param command the encoded command
     * @return the bytes
     */
    static byte[] command(long session, long sequence, long settled, byte[] command) {
        return ByteBuffer.allocate(HEAD + command.length)
                .put(COMMAND)
                .putLong(session)
                .putLong(sequence)
                .putLong(settled)
                .put(command)
                .array();
    }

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
     * Decodes a session entry.
     *
     * @param bytes the payload of the entry
     * @return the content
     * @throws MalformedException if the bytes are invalid. The replica must stop then, because its state would differ
     *     if it skipped the entry
     */
    static SessionEntry parse(ByteBuffer bytes) {
        ByteBuffer rest = bytes.slice();
        byte type = rest.hasRemaining() ? rest.get() : 0;
        if (type == OPENING && rest.remaining() == Integer.BYTES + Long.BYTES) {
            return opening(rest);
        }
        if (type == COMMAND && rest.remaining() >= HEAD - 1) {
            Command command = new Command(rest.getLong(), rest.getLong(), rest.getLong(), rest.slice());
            if (command.settled >= 0 && command.settled < command.sequence) {
                return command;
            }
        }
        if (type == CHECK && !rest.hasRemaining()) {
            return new Check();
        }
        return ofLeader(type, rest)
                .orElseThrow(() -> new MalformedException(
                        "not an entry of a session: type " + type + ", " + bytes.remaining() + " bytes"));
    }

    private static Optional<SessionEntry> ofLeader(byte type, ByteBuffer rest) {
        if (type == STAMP) {
            return Optional.of(new Stamp(rest.slice()));
        }
        if (type == SWITCH && rest.remaining() == Integer.BYTES) {
            return Optional.of(new Switch(rest.getInt()));
        }
        return type == TIMER && rest.remaining() == Long.BYTES
                ? Optional.of(new Due(rest.getLong()))
                : Optional.empty();
    }

    private static Opening opening(ByteBuffer rest) {
        try {
            return new Opening(new SessionBounds(rest.getInt(), rest.getLong()));
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the opening of a session: " + e.getMessage());
        }
    }
}
