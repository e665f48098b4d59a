package io.quorate.internal.session;

import io.quorate.internal.data.SystemEntry;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Encodes the content of a session entry. A released format never changes:
 *
 * <pre>
 * opening: byte 1 | int sessions | long bytes
 * command: byte 2 | long session | long sequence | long settled | command
 * command with a deadline: the same with byte 13
 * </pre>
 *
 * <p>The number of a session follows from the index of its opening. {@link SessionCommand} reads a command.
 */
public final class SessionEntry {
    /** The number of bytes before the command. */
    public static final int HEAD = 1 + 3 * Long.BYTES;
    /** The number of bytes before the settled sequence. */
    public static final int SETTLED = 1 + 2 * Long.BYTES;

    private static final int SEQUENCE = 1 + Long.BYTES;
    private static final int OPENING_BYTES = 1 + Integer.BYTES + Long.BYTES;
    private static final byte OPENING = 1;
    private static final byte COMMAND = 2;
    private static final byte WITH_DEADLINE = 13;
    /** A sequence that no session reaches. */
    private static final long NEVER = Long.MAX_VALUE;

    private SessionEntry() {}

    /** Encodes an opening, with the new limits on the session table. */
    public static byte[] opening(SessionBounds bounds) {
        return ByteBuffer.allocate(OPENING_BYTES)
                .put(OPENING)
                .putInt(bounds.sessions())
                .putLong(bounds.bytes())
                .array();
    }

    /**
     * Encodes a command.
     *
     * @param sequence the number of the command in the session
     * @param settled the client no longer needs answers up to this sequence
     */
    public static byte[] command(long session, long sequence, long settled, byte[] command) {
        return head(session, sequence, settled, false, ByteBuffer.allocate(HEAD + command.length))
                .put(command)
                .array();
    }

    /**
     * Appends the bytes before a command to a buffer, and returns that buffer.
     *
     * @param hasDeadline lets a {@link SystemEntry.Drop} end the command. Allowed only after the first {@code Trust} entry
     */
    public static ByteBuffer head(long session, long sequence, long settled, boolean hasDeadline, ByteBuffer to) {
        return to.put(hasDeadline ? WITH_DEADLINE : COMMAND)
                .putLong(session)
                .putLong(sequence)
                .putLong(settled);
    }

    static boolean hasDeadline(ByteBuffer command) {
        return command.get(command.position()) == WITH_DEADLINE;
    }

    /**
     * Encodes an entry that only releases the results of a session, and bars its open commands. For every release, it is a
     * command that comes too early.
     */
    public static byte[] settlement(long session, long settled) {
        return command(session, NEVER, settled, new byte[0]);
    }

    /** Returns the session of a command; 0 for any other entry. */
    public static long sessionOf(ByteBuffer bytes) {
        return isCommand(bytes) ? bytes.getLong(bytes.position() + 1) : 0;
    }

    /** Returns the number of a command in its session. */
    public static long sequenceOf(ByteBuffer command) {
        return command.getLong(command.position() + SEQUENCE);
    }

    static boolean isCommand(ByteBuffer bytes) {
        int at = bytes.position();
        if (bytes.remaining() < HEAD || (bytes.get(at) != COMMAND && !hasDeadline(bytes))) {
            return false;
        }
        long settled = bytes.getLong(at + SETTLED);
        return settled >= 0 && settled < bytes.getLong(at + SEQUENCE);
    }

    /**
     * Decodes an entry that is no command, and so must be an opening.
     *
     * @throws MalformedException if the bytes are invalid. The replica must stop then, because its state would differ
     *     if it skipped the entry
     */
    public static SessionBounds boundsIn(ByteBuffer bytes) {
        ByteBuffer rest = bytes.slice();
        byte type = rest.hasRemaining() ? rest.get() : 0;
        if (type != OPENING || bytes.remaining() != OPENING_BYTES) {
            throw new MalformedException(
                    "not an entry of a session: type " + type + ", " + bytes.remaining() + " bytes");
        }
        try {
            return new SessionBounds(rest.getInt(), rest.getLong());
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the opening of a session: " + e.getMessage());
        }
    }

    /**
     * Returns the command of the application in an entry that is marked as one of a session.
     *
     * @return empty for an opening, a settlement, and for a {@link SystemEntry}
     * @throws MalformedException if the bytes are invalid
     */
    public static Optional<ByteBuffer> commandIn(ByteBuffer bytes) {
        if (isCommand(bytes)) {
            return bytes.getLong(bytes.position() + SEQUENCE) == NEVER
                    ? Optional.empty()
                    : Optional.of(bytes.slice(bytes.position() + HEAD, bytes.remaining() - HEAD));
        }
        if (SystemEntry.find(bytes).isEmpty()) {
            var unused = boundsIn(bytes);
        }
        return Optional.empty();
    }
}
