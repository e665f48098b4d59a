package io.quorate.spi;

import java.util.Optional;

/** The component that reads a frame. */
public enum Channel {
    /** The consensus protocol. */
    PROTOCOL(0),
    /** The leader election of the protocol. */
    ELECTION(1),
    /** The runtime: cluster formation, forwarded commands, reads. */
    RUNTIME(2);

    private final int code;

    Channel(int code) {
        this.code = code;
    }

    /**
     * Returns the number of this channel on the wire.
     *
     * @return 0 to 2
     */
    public int code() {
        return code;
    }

    /**
     * Finds the channel with a given number.
     *
     * @param code a number from the wire; may be any value
     * @return the channel; empty if the number is unknown
     */
    public static Optional<Channel> of(int code) {
        return switch (code) {
            case 0 -> Optional.of(PROTOCOL);
            case 1 -> Optional.of(ELECTION);
            case 2 -> Optional.of(RUNTIME);
            default -> Optional.empty();
        };
    }
}
