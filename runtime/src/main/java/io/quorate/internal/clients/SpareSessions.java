package io.quorate.internal.clients;

import io.quorate.internal.messages.RemoteAnswer.Lent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The sessions that closed clients have given back to this node. The next clients continue them, so that short-lived ones do
 * not fill the table of sessions. There is no log entry that removes a session. Thread-safe.
 */
final class SpareSessions {
    private static final int MAX = 4_096;

    private record Spare(long index, long session, long settled) {}

    /** The newest one comes first, because the table forgets it last. */
    private final Deque<Spare> spares = new ArrayDeque<>();

    /** Adds a session whose commands up to {@code settled} can never be applied after the entry at an index. */
    synchronized void add(long index, long session, long settled) {
        spares.addFirst(new Spare(index, session, settled));
        if (spares.size() > MAX) {
            spares.removeLast();
        }
    }

    /** Removes a session, and returns it as the answer to a request. */
    synchronized Optional<Lent> lend(long id) {
        return Optional.ofNullable(spares.poll()).map(one -> new Lent(id, one.index, one.session, one.settled));
    }
}
