package io.quorate.api;

import java.util.Objects;

/**
 * The position of a session. A client saves it to repeat a command after a lost answer. It is not a secret and proves
 * nothing, because its values are easy to guess.
 *
 * @param cluster the name of the cluster that the session belongs to; other clusters refuse the token
 * @param session the session number, at least 1
 * @param next the sequence number of the next command, at least 1; all earlier commands are answered or given up
 */
public record SessionToken(String cluster, long session, long next) {
    /**
     * Checks the numbers.
     *
     * @throws IllegalArgumentException if either number is below 1
     */
    public SessionToken {
        Objects.requireNonNull(cluster, "cluster");
        if (session < 1 || next < 1) {
            throw new IllegalArgumentException(
                    "a session token needs numbers of at least 1, not session " + session + " and next " + next);
        }
    }
}
