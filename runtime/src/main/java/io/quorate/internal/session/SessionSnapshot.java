package io.quorate.internal.session;

import io.quorate.internal.session.SessionRow.Result;
import io.quorate.spi.MalformedException;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The session table in a snapshot, between the head and the bytes of the state machine. The least recently used session
 * comes first. Each session is written on its own, so the encoded table is never in memory as a whole. A released
 * format never changes.
 *
 * @param bounds the limits on the table
 * @param rows the sessions; the caller must not change them afterwards
 */
public record SessionSnapshot(SessionBounds bounds, List<SessionRow> rows) {
    private static final int MAX_HEAD = 32;
    private static final int MAX_BYTES = (int) SessionBounds.MAX_BYTES;

    /** Is added to the index of a command that has failed. Only snapshots with a head of format 7 or later contain such a command. From format 10 on, it has no result if it was dropped. */
    private static final long FAILED = 1L << 62;

    /** An empty session table. */
    public static final SessionSnapshot NONE = new SessionSnapshot(SessionBounds.DEFAULT, List.of());

    /**
     * Writes the sessions.
     *
     * @param to the destination
     * @throws IOException if {@code to} fails
     */
    public void write(OutputStream to) throws IOException {
        new WireOutput(MAX_HEAD)
                .number(rows.size())
                .number(bounds.sessions())
                .number(bounds.bytes())
                .writeTo(to);
        for (SessionRow row : rows) {
            WireOutput out = new WireOutput(MAX_BYTES).number(row.session()).number(row.settled());
            for (Result result : row.results()) {
                out.number(result.index() + (result.hasFailed() ? FAILED : 0))
                        .signed(result.checksum())
                        .optional(result.result(), (encoded, part) -> part.bytes(encoded));
            }
            out.writeTo(to);
        }
    }

    /**
     * Reads the sessions and no byte after them.
     *
     * @param from the source
     * @return the sessions
     * @throws MalformedException if the bytes are not a session table
     * @throws IOException if {@code from} fails or ends too early
     */
    public static SessionSnapshot read(InputStream from) throws IOException {
        List<SessionRow> rows = new ArrayList<>();
        return new SessionSnapshot(read(from, rows::add), rows);
    }

    private static SessionBounds read(InputStream from, Consumer<SessionRow> rows) throws IOException {
        WireInput head = WireInput.readFrom(from, MAX_HEAD);
        int count = head.number(SessionBounds.MAX_SESSIONS);
        SessionBounds bounds =
                head.whole(in -> new SessionBounds(in.number(SessionBounds.MAX_SESSIONS), in.number(MAX_BYTES)));
        long left = bounds.bytes();
        for (int i = 0; i < count; i++) {
            long room = left;
            SessionRow row = WireInput.readFrom(from, room).whole(in -> row(in, room));
            left -= row.bytes();
            rows.accept(row);
        }
        return bounds;
    }

    /** Reads the sessions, and keeps none. */
    public static void skip(InputStream from) throws IOException {
        read(from, row -> {});
    }

    /** Reads a session. Its sequences are consecutive, so they are not written. */
    private static SessionRow row(WireInput in, long room) {
        SessionRow row = new SessionRow(in.number());
        row.settle(in.number());
        while (in.remaining() > 0 && row.bytes() <= room) {
            long index = in.number();
            row.keep(new Result(
                    index % FAILED, in.signed32(), in.optional(from -> from.bytes(MAX_BYTES)), index >= FAILED));
        }
        if (row.bytes() > room) {
            throw new MalformedException("the sessions in a snapshot exceed their limit in bytes");
        }
        return row;
    }
}
