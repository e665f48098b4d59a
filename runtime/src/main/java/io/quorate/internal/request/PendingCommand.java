package io.quorate.internal.request;

import io.quorate.api.Outcome;
import io.quorate.internal.lanes.Callbacks;
import io.quorate.internal.lanes.Reply;

/** A command without an outcome, on the replica where the client proposed it. */
class PendingCommand {
    /** The approximate memory of a pending command in addition to its payload. */
    private static final int OVERHEAD = 128;

    final byte[] payload;
    /** The version of the application that all members need. */
    final int version;

    final Reply<Outcome<Object>> future;
    /** True if the command was ever sent. Only then may a log contain it. */
    boolean exposed;
    /** True if the command was dropped because a member lacks its version. */
    boolean isTooNew;
    /** The time of the proposal, from {@link CommandCounters#began}. */
    int began;

    long deadline;
    /** The position of the command among those of this replica. The loop assigns it. */
    long sequence;

    /** Creates a command whose outcome only the runtime sees. */
    PendingCommand(byte[] payload, int version) {
        this(payload, version, Callbacks.DIRECT);
    }

    PendingCommand(byte[] payload, int version, Callbacks callbacks) {
        this.future = new Reply<>(callbacks);
        this.payload = payload;
        this.version = version;
    }

    /** True if the payload begins with the head of a session entry. */
    boolean isOfSession() {
        return false;
    }

    long bytes() {
        return (long) payload.length + OVERHEAD;
    }
}
