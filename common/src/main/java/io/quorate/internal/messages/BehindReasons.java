package io.quorate.internal.messages;

/** The reasons why a node ends a subscription, for local and remote subscribers. */
public final class BehindReasons {
    public static final String NOT_IN_LOG = "the node has the next command only in its state, no longer in its log";
    /** The answer to a remote client does not tell the two apart. */
    public static final String EITHER = "the node no longer has the next command, or it is too large to send";

    private BehindReasons() {}
}
