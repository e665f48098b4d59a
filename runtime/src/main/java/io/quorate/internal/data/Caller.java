package io.quorate.internal.data;

import io.quorate.spi.Origin;
import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
import java.util.Optional;

/**
 * Whoever has sent a command, as far as the log can tell.
 *
 * @param origin the process that has proposed it without a session
 * @param session otherwise its session, which a remote client keeps on any node; 0 if there is an origin
 */
public record Caller(Optional<Origin> origin, long session) {
    /** Stands for the leader's own entries: timers and switches. */
    public static final Caller LEADER = ofSession(0);

    public static Caller of(Origin origin) {
        return new Caller(Optional.of(origin), 0);
    }

    public static Caller ofSession(long session) {
        return new Caller(Optional.empty(), session);
    }

    void write(WireOutput out) {
        out.optional(origin, (one, to) -> to.node(one.node()).bits(one.start())).bits(session);
    }

    static Caller read(WireInput in) {
        return new Caller(in.optional(from -> new Origin(from.node(), from.bits())), in.bits());
    }
}
