package io.quorate.spi.stream;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the accepted connections, because any program can connect. Each kind has its own limit, so that it cannot lock out the
 * others. The reception limits the clients. Thread-safe.
 */
final class StreamLimits {
    private static final int MAX_PER_KIND = 256;

    /** The connections that have not sent their greeting yet, oldest first. */
    private final Set<FrameChannel> handshakes = new LinkedHashSet<>();

    private final Map<FrameChannel, String> kinds = new HashMap<>();

    /** Notes a new connection. Returns the unfinished handshake that the caller must close to make room for it. */
    synchronized Optional<FrameChannel> opened(FrameChannel channel) {
        handshakes.add(channel);
        Optional<FrameChannel> oldest =
                handshakes.size() > MAX_PER_KIND ? handshakes.stream().findFirst() : Optional.empty();
        oldest.ifPresent(handshakes::remove);
        return oldest;
    }

    /** Gives a connection its place, or returns the reason why there is none. */
    synchronized Optional<String> admit(FrameChannel channel, Greeting greeting, Set<NodeId> peers) {
        handshakes.remove(channel);
        if (greeting.isClient() || greeting.purpose() == Greeting.Purpose.PROBE) {
            return Optional.empty();
        }
        String kind = greeting.purpose() == Greeting.Purpose.VISIT
                ? "administrators"
                : greeting.hello()
                        .map(Hello::node)
                        .filter(peers::contains)
                        .map(node -> "node " + node)
                        .orElse("unknown nodes");
        if (Collections.frequency(kinds.values(), kind) >= MAX_PER_KIND) {
            return Optional.of("it has " + MAX_PER_KIND + " connections of " + kind + " already; try again later");
        }
        kinds.put(channel, kind);
        return Optional.empty();
    }

    synchronized void ended(FrameChannel channel) {
        handshakes.remove(channel);
        kinds.remove(channel);
    }
}
