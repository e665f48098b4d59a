package io.quorate.internal.state;

import io.quorate.internal.session.SessionSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The framework's part of a state, which precedes the application's part in a snapshot. Never changes.
 *
 * @param head the position and the members
 * @param sessions the client sessions
 * @param timers the timers of the application
 */
public record SnapshotPreface(SnapshotHead head, SessionSnapshot sessions, Timers.Kept timers) {
    public void write(OutputStream to) throws IOException {
        head.write(to);
        sessions.write(to);
        timers.write(to);
    }

    /** Skips a preface. The heap may have no room for a second copy of the sessions and the timers. */
    static void skip(InputStream from) throws IOException {
        SnapshotHead.read(from);
        SessionSnapshot.skip(from);
        Timers.Kept.skip(from);
    }
}
