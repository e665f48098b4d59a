package io.quorate.internal.clients;

import io.quorate.internal.messages.RemoteLimits;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Shares spare memory among the clients that want more commands under way than every node admits. A client asks again while it
 * needs its room, so the shares follow the demand. Thread-safe.
 */
final class Rooms {
    /** Longer than the client uses it, because its last commands are still under way. */
    private static final int HELD_TICKS = 2 * RemoteLimits.ROOM_TICKS;

    private record Grant(long bytes, long until) {}

    /** The grants, the oldest first. */
    private final Map<Object, Grant> grants = new LinkedHashMap<>();

    private long granted;
    private long now;

    synchronized void tick() {
        now++;
        while (!grants.isEmpty() && grants.values().iterator().next().until <= now) {
            release(grants.keySet().iterator().next());
        }
    }

    /**
     * Replaces the room of a client. It gets an equal share, as far as the others have left it.
     *
     * @param spare the memory for all rooms together
     */
    synchronized int grant(Object client, long spare) {
        release(client);
        long share = Math.min(spare / (grants.size() + 1), RemoteLimits.ROOM_BYTES);
        long bytes = Math.max(0, Math.min(share, spare - granted));
        grants.put(client, new Grant(bytes, now + HELD_TICKS));
        granted += bytes;
        return (int) bytes;
    }

    synchronized void release(Object client) {
        Grant earlier = grants.remove(client);
        granted -= earlier == null ? 0 : earlier.bytes;
    }
}
