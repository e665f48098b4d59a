package io.quorate.internal.messages;

import io.quorate.spi.Reception;
import io.quorate.spi.support.Ticks;

/** The limits of one connection. A client keeps them, and a node answers requests above them as overloaded. */
public final class RemoteLimits {
    /** The number of commands, queries and openings of sessions without an answer that every node admits. */
    public static final int OPEN_REQUESTS = 256;
    /** The size of their commands and queries. */
    public static final int OPEN_BYTES = 1 << 20;
    /** The approximate memory of an open request, in addition to its command or query. */
    public static final int OVERHEAD = 256;
    /** The largest {@link RemoteAnswer.Room}. */
    public static final int ROOM_BYTES = 4 << 20;
    /** The time for which a client may use such a room, from its request. */
    public static final int ROOM_TICKS = Ticks.ofMillis(2_000);
    /** The number of watches and subscriptions. */
    public static final int WAITING_REQUESTS = 64;
    /** The size of a frame, in both directions. */
    public static final int FRAME_BYTES = Reception.MAX_REQUEST_BYTES;
    /** The most that a frame needs in addition to one command or query. */
    public static final int HEAD_BYTES = 128;
    /** The size of a command or a query in one frame. A larger one goes in {@linkplain RemoteRequest.Piece pieces} of this size. */
    public static final int CONTENT_BYTES = FRAME_BYTES - HEAD_BYTES;
    /** The number of requests in a frame. */
    public static final int FRAME_REQUESTS = 512;
    /** The size of a command, a query, a result, or the answer to a query. */
    public static final int VALUE_BYTES = 4 << 20;
    /** The size of an answer with such a value. */
    public static final int ANSWER_BYTES = VALUE_BYTES + 2 * FRAME_BYTES;

    private RemoteLimits() {}
}
