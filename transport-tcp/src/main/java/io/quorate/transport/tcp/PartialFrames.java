package io.quorate.transport.tcp;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the memory of unfinished frames, over all accepted connections. Above the limit, it closes a connection.
 * Unknown nodes go first, the one with the oldest unfinished frame. If only peers are left, the one with the newest is
 * closed, so that the other frames can finish. Runs in the event loop.
 */
final class PartialFrames {
    private final long maxBytes;
    private final TcpCounters counters;
    /** The memory of each connection; the oldest unfinished frame first. */
    private final Map<IncomingConnection, Integer> held = new LinkedHashMap<>();

    private long total;

    PartialFrames(long maxBytes, TcpCounters counters) {
        this.maxBytes = maxBytes;
        this.counters = counters;
    }

    /** Records the memory of a connection; 0 when its frame is complete or the connection has ended. */
    void hold(IncomingConnection holder, int bytes) {
        Integer before = bytes == 0 ? held.remove(holder) : held.put(holder, bytes);
        total += bytes - (before == null ? 0 : before);
        counters.peakPartial.accumulate(total);
        while (total > maxBytes) {
            closeOne();
        }
    }

    private void closeOne() {
        List<IncomingConnection> holders = List.copyOf(held.keySet());
        IncomingConnection victim = holders.stream()
                .filter(one -> !one.isPeer())
                .findFirst()
                .orElseGet(() -> holders.get(holders.size() - 1));
        total -= held.remove(victim);
        counters.broken.increment();
        victim.giveUp("partial frames", "the unfinished frames of all connections exceed the memory limit");
    }
}
