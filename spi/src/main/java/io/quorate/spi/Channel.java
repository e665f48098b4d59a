package io.quorate.spi;

import java.util.List;
import java.util.Optional;

/** The component that reads a frame. */
public enum Channel {
    /** The consensus protocol. */
    PROTOCOL(0),
    /** The leader election of the protocol. */
    ELECTION(1),
    /** The runtime: cluster formation, forwarded commands, reads. */
    RUNTIME(2);

    private static final List<Optional<Channel>> BY_CODE =
            List.of(Optional.of(PROTOCOL), Optional.of(ELECTION), Optional.of(RUNTIME));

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
        return code >= 0 && code < BY_CODE.size() ? BY_CODE.get(code) : Optional.empty();
    }
}
