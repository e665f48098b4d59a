package io.quorate.api;

/**
 * The number of voters that must answer: to prepare or elect, and to decide. Any prepare quorum must overlap every accept
 * quorum.
 *
 * <p>With flexible quorums (Howard et al., "Flexible Paxos"), a smaller accept quorum requires a larger prepare quorum.
 * With five voters, (4, 2) decides with two disks and elects with four voters. Raft supports only majorities.
 *
 * @param prepare the number of voters that must answer a new leader, at least 1
 * @param accept the number of voters that must store an entry durably before it is decided, at least 1
 */
public record Quorums(int prepare, int accept) {
    /**
     * Checks the numbers.
     *
     * @throws IllegalArgumentException if either is below 1
     */
    public Quorums {
        if (prepare < 1 || accept < 1) {
            throw new IllegalArgumentException("a quorum needs at least one voter: " + prepare + " and " + accept);
        }
    }

    /**
     * Returns majority quorums, the usual choice.
     *
     * @param voters number of voters, at least 1
     * @return majority quorums for that many voters
     */
    public static Quorums majority(int voters) {
        int majority = voters / 2 + 1;
        return new Quorums(majority, majority);
    }

    /**
     * Returns whether these quorums are safe for a number of voters. Each quorum must be reachable, and every prepare
     * quorum must overlap every accept quorum.
     *
     * @param voters number of voters
     * @return true if these quorums are safe
     */
    public boolean fit(int voters) {
        return prepare <= voters && accept <= voters && prepare + accept > voters;
    }
}
