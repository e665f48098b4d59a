package io.quorate.internal.session;

import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * What has happened to the session table between two commits of a store. A released format never changes.
 *
 * @param removed the numbers of the sessions that are gone
 * @param used the sessions that were opened or used, which are the most recently used ones, and the present limits
 */
public record SessionChanges(List<Long> removed, SessionSnapshot used) {
    private static final int MAX_BYTES = 1 << 30;

    /** Only the opening of a session changes the limits, so they need no look. */
    public boolean isEmpty() {
        return removed.isEmpty() && used.rows().isEmpty();
    }

    public void write(OutputStream to) throws IOException {
        new WireOutput(MAX_BYTES)
                .list(removed, (session, out) -> out.number(session))
                .writeTo(to);
        used.write(to);
    }

    public static SessionChanges read(InputStream from) throws IOException {
        List<Long> removed = WireInput.readFrom(from, MAX_BYTES).whole(in -> in.list(MAX_BYTES, WireInput::number));
        return new SessionChanges(removed, SessionSnapshot.read(from));
    }
}
