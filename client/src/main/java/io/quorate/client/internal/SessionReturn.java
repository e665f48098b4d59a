package io.quorate.client.internal;

import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteRequest;

/** Gives the session of a closed client back. It is never repeated, because two nodes must not lend the same session. */
final class SessionReturn implements RemoteCall {
    private final long session;
    private final long settled;
    private boolean isSent;
    private boolean isOver;

    SessionReturn(long session, long settled) {
        this.session = session;
        this.settled = settled;
    }

    boolean isSent() {
        return isSent;
    }

    boolean isOver() {
        return isOver;
    }

    @Override
    public RemoteRequest request(long id) {
        isSent = true;
        return new RemoteRequest.GiveBack(id, session, settled);
    }

    @Override
    public void answered(RemoteAnswer answer) {
        isOver = true;
    }

    @Override
    public void lost() {
        isOver = true;
    }
}
