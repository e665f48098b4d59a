package io.quorate.internal.session;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The head of the session command that is being applied. Every replica reads every command, so one object serves for all of
 * them. Not thread-safe.
 */
public final class SessionCommand {
    private final CRC32C sum = new CRC32C();
    /** {@link CRC32C} would allocate such an array for each read-only buffer. */
    private final byte[] chunk = new byte[1024];

    long session;
    /** The number of the command in its session, from 1. */
    long sequence;
    /** The client no longer needs answers up to this sequence, which is below {@link #sequence}. */
    long settled;
    /** Detects two different commands that a client has sent with the same sequence by mistake. */
    int checksum;

    private boolean hasDeadline;

    /** True if the client may give the command up, and go on with the next one. */
    public boolean hasDeadline() {
        return hasDeadline;
    }

    /**
     * Reads the head of an entry, if that is a valid command.
     *
     * @param payload the payload of the entry. If it is a command, the position moves behind the head
     */
    public boolean read(ByteBuffer payload) {
        if (!SessionEntry.isCommand(payload)) {
            return false;
        }
        hasDeadline = SessionEntry.hasDeadline(payload);
        payload.get();
        session = payload.getLong();
        sequence = payload.getLong();
        settled = payload.getLong();
        sum.reset();
        for (int at = payload.position(); at < payload.limit(); at += chunk.length) {
            int count = Math.min(payload.limit() - at, chunk.length);
            payload.get(at, chunk, 0, count);
            sum.update(chunk, 0, count);
        }
        checksum = (int) sum.getValue();
        return true;
    }
}
