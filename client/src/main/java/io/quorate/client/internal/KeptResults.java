package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteLimits;
import io.quorate.internal.messages.RemoteRequest;

/**
 * Releases the results of a wide window when their session has become idle. Its next command would do that, but may never come,
 * and meanwhile they could push other sessions out of the table. The last results stay, as many as a usual window leaves behind,
 * because a saved token may still need them.
 */
final class KeptResults {
    /** The sequence that the last request has settled. */
    private long settled;
    /** The sequence up to which all commands had their final answers, at the last result. */
    private long answered;
    /** The link that brought this result. On another one, the number of the session may have another meaning. */
    private NodeLink link;

    private boolean isDue;

    /** The request is not repeated, because it only saves memory. */
    private record Settlement(long session, long settled) implements RemoteCall {
        @Override
        public RemoteRequest request(long id) {
            return new RemoteRequest.Settle(id, session, settled);
        }

        @Override
        public void answered(RemoteAnswer answer) {}

        @Override
        public void lost() {}
    }

    /** Begins with another session. */
    void restart(long last) {
        settled = last;
        answered = last;
    }

    /** Notes a command that settles a sequence. */
    void sent(long upTo) {
        settled = upTo;
        isDue = false;
    }

    void answered(long upTo, NodeLink on) {
        answered = upTo;
        link = on;
    }

    private boolean areTooMany(NodeLink serving) {
        return answered - settled > RemoteLimits.OPEN_REQUESTS && link.equals(serving);
    }

    /** Notes a tick without open commands. Returns true if {@link #next} has a request. */
    boolean idle(NodeLink serving) {
        isDue = areTooMany(serving);
        return isDue;
    }

    /** Returns the request that releases the results; null if none is due. */
    RemoteCall next(long session, NodeLink serving) {
        if (!isDue || !areTooMany(serving)) {
            return null;
        }
        sent(answered - RemoteLimits.OPEN_REQUESTS);
        return new Settlement(session, settled);
    }
}
