package io.quorate.internal.messages;

/** The reasons why a node ends a subscription, for local and remote subscribers. */
public final class BehindReasons {
    public static final String NOT_IN_LOG = "the node has the next command only in its state, no longer in its log";

    private static final String LIMIT = "the 8 MiB of timer commands and retried commands that a node remembers for"
            + " subscribers. To follow large waves of timers, let them emit events, and read those with events(TYPE, POSITION)";

    public static final String FORGOTTEN = "the subscriber lags by more than " + LIMIT;

    /** The answer to a remote client does not tell the causes apart. */
    public static final String ON_NO_NODE =
            "no reachable node can send the next command: it is no longer in their logs,"
                    + " it is too large to send, or the subscriber lags by more than " + LIMIT;

    private BehindReasons() {}
}
