package io.quorate.internal.setup;

/**
 * The section {@code autopilot} of one node.
 *
 * @param voters the least number of voters; odd, and at least 3
 * @param replaceAfterTicks the silence after which a member counts as dead
 * @param zone the place that can fail as a whole; empty if it is not known
 * @param priority the voter with the highest one leads; a node with 0 is never promoted
 */
public record AutopilotSettings(int voters, long replaceAfterTicks, String zone, int priority) {
    public static final int MAX_ZONE_CHARACTERS = 64;
}
