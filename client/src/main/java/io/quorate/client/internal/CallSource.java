package io.quorate.client.internal;

/** Has calls to send. The sources of a client take turns, so that a flood of one kind does not hold up the others. */
interface CallSource {
    /** Returns the next call; null if there is none now. The source then calls {@link ClientCore#ready} when there is. */
    RemoteCall next();

    /** Returns the size of the command or query that would be sent next; 0 if there is none. */
    int nextBytes();

    /** Advances time by one tick. */
    void tick();

    /** Notes that the cluster has lost history, so that its indexes and sessions have other meanings. No call is under way. */
    void historyLost(String reason);

    /** Ends all calls, and refuses new ones. */
    void end(String reason);
}
