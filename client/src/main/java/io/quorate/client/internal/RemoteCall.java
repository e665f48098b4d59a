package io.quorate.client.internal;

import io.quorate.api.Command;
import io.quorate.internal.flow.Backlog;
import io.quorate.internal.messages.RemoteAnswer;
import io.quorate.internal.messages.RemoteRequest;

/** Something that a client sends. Each request is followed by exactly one call of {@link #answered} or {@link #lost}. */
interface RemoteCall extends Backlog.Request {
    /** Returns the request, which is sent now under this number. */
    RemoteRequest request(long id);

    void answered(RemoteAnswer answer);

    /** Notes that the connection has ended. The node may have received the request. */
    void lost();

    /** False once the call has ended for its caller. */
    default boolean isWanted() {
        return true;
    }

    /** Returns the class of the command, if this call proposes one. */
    @Override
    default Class<?> type() {
        return Command.class;
    }

    @Override
    default long due() {
        return Backlog.NEVER;
    }
}
