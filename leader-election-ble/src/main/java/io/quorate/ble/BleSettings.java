package io.quorate.ble;

/**
 * The settings of ballot leader election.
 *
 * @param heartbeatTicks the length T of a heartbeat round; replies must arrive within it. With majority
 *     quorums, a new leader is elected within 5 T
 * @param priority decides between ballots with the same number: the higher priority wins. Before it bids, a node
 *     waits up to 2 T for one with a higher priority
 */
public record BleSettings(int heartbeatTicks, int priority) {
    /** The values of {@code reference.conf}: T = 450 ms, priority 0. */
    public static final BleSettings DEFAULTS = new BleSettings(45, 0);

    /**
     * Checks the settings.
     *
     * @throws IllegalArgumentException if {@code heartbeatTicks} is below 2: a reply needs time to arrive
     */
    public BleSettings {
        if (heartbeatTicks < 2) {
            throw new IllegalArgumentException("heartbeatTicks must be at least 2, not " + heartbeatTicks);
        }
    }
}
