package io.quorate.internal.session;

import io.quorate.api.CommandFailedException;
import java.util.Optional;

/** The verdict on a session entry. It is equal on every replica that applies the entry. */
public sealed interface SessionVerdict {
    /**
     * The session was opened.
     *
     * @param session the number of the session
     */
    record Opened(long session) implements SessionVerdict {}

    /**
     * The command was applied, by this entry or an earlier one.
     *
     * @param index the log index where it was applied
     * @param result the encoded result of the state machine, which must not be changed; empty for null
     */
    record Answered(long index, Optional<byte[]> result) implements SessionVerdict {}

    /**
     * The command has thrown, at this entry or an earlier one, and has no effect.
     *
     * @param index the log index where it has failed
     * @param reason the text of the leader's verdict
     */
    record Failed(long index, String reason) implements SessionVerdict {
        public CommandFailedException exception() {
            return new CommandFailedException(index, reason);
        }
    }

    /** The reason why a command was not applied. */
    enum Refusal implements SessionVerdict {
        /** The session does not exist, or it was removed. */
        UNKNOWN,
        /** Earlier commands of the session have not been applied yet, or the leader has put the command off. The client repeats it. */
        AHEAD,
        /** The client said before that it no longer needs the answer, so it is not kept. */
        SETTLED,
        /** Another command with the same sequence was applied. */
        ANOTHER,
        /** The leader has dropped the command, at this entry or an earlier one. Its sequence is used up. */
        DROPPED
    }
}
