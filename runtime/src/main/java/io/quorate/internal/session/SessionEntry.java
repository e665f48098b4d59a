package io.quorate.internal.session;

import io.quorate.internal.data.SystemEntry;
import io.quorate.spi.MalformedException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The content of a session entry. A released format never changes:
 *
 * <pre>
 * opening: byte 1 | int sessions | long bytes
 * command: byte 2 | long session | long sequence | long settled | command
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

    /** A sequence that no session reaches. */
    long NEVER = Long.MAX_VALUE;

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
            return command.slice();
        }

        int checksum(CommandChecksum sum) {
            return sum.of(command);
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
     * Encodes an entry that only releases the results of a session, and bars its open commands. For every release, it is a
     * command that comes too early.
     */
    static byte[] settlement(long session, long settled) {
        return command(session, NEVER, settled, new byte[0]);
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
            Command command = new Command(rest.getLong(), rest.getLong(), rest.getLong(), rest);
            if (command.settled >= 0 && command.settled < command.sequence) {
                return command;
            }
        }
        throw new MalformedException("not an entry of a session: type " + type + ", " + bytes.remaining() + " bytes");
    }

    /**
     * Returns the command of the application in an entry that is marked as one of a session.
     *
     * @param bytes the payload of the entry
     * @return empty for an opening, a settlement, and for a {@link SystemEntry}
     * @throws MalformedException if the bytes are invalid
     */
    static Optional<ByteBuffer> commandIn(ByteBuffer bytes) {
        return SystemEntry.find(bytes).isEmpty() && parse(bytes) instanceof Command asked && asked.sequence != NEVER
                ? Optional.of(asked.command())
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
