package io.quorate.transport.tcp;

import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/** Counts the events of one transport since its creation. Only the classes of this package raise them. Thread-safe. */
public final class TcpCounters {
    /** The frames given to the operating system, including keep-alives. They may still be lost. */
    public final LongAdder sent = new LongAdder();
    /** The flushes. Each flush gives all waiting frames for one peer to the operating system. */
    public final LongAdder flushes = new LongAdder();
    /**
     * The frames that this transport dropped: no connection, no room, or too large. Does not include frames that waited
     * when their connection ended.
     */
    public final LongAdder lost = new LongAdder();
    /** The frames given to the receiver. */
    public final LongAdder received = new LongAdder();
    /** The refused handshakes. */
    public final LongAdder refused = new LongAdder();
    /** The connections closed because of invalid data: garbage, wrong lengths or checksums, or an unfinished handshake. */
    public final LongAdder broken = new LongAdder();
    /** The most bytes that ever waited for one peer; at most {@code queue-bytes}. */
    public final LongAccumulator peakWaiting = new LongAccumulator(Math::max, 0);
    /** The most memory that unfinished frames ever used, in bytes; at most five times {@code max-frame-bytes}. */
    public final LongAccumulator peakPartial = new LongAccumulator(Math::max, 0);

    TcpCounters() {}
}
