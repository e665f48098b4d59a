package io.quorate.internal.messages;

import io.quorate.api.Session.Answer;

/** The answers to a command that a session refuses. Local and remote sessions give the same ones. */
public final class SessionAnswers {
    public static final String CLOSED = "the session was closed";

    private SessionAnswers() {}

    /** Returns the answer for a command that has not left its client. */
    public static <R> Answer<R> notProposed(String reason) {
        return new Answer.Refused<>("the command was not proposed: " + reason);
    }

    /** Returns the reason why a command with another sequence is not proposed. */
    public static String notNext(long next) {
        return "the next command is number " + next;
    }

    /** Returns the answer for a session that the cluster does not know. */
    public static <R> Answer<R> unknown(long session) {
        return new Answer.Forgotten<>("session unknown: " + session + " was never opened in this cluster, or it was"
                + " removed as the least recently used one (sessions.max, sessions.max-bytes). Open a new session, and read"
                + " the state to see if the last command was applied");
    }

    /** Returns the answer for a command whose result the client has released. */
    public static <R> Answer<R> settled(long session, long sequence) {
        return new Answer.Forgotten<>("the answer to command " + sequence + " of session " + session
                + " is not kept: a later command said that the client no longer needs it. Read the state to see"
                + " if the command was applied");
    }

    /** Returns the answer for a command whose sequence another command has used. */
    public static <R> Answer<R> taken(long session, long sequence) {
        return new Answer.Refused<>("another command was applied as number " + sequence + " of session " + session
                + ": two clients use the same token, or the command was changed before it was repeated");
    }
}
