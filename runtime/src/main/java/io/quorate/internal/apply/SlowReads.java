package io.quorate.internal.apply;

import io.quorate.api.NodeId;
import io.quorate.api.Report;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.spi.logging.WarningLimiter;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Warns of queries and reads that keep the commands waiting. Runs on the applier's lane. */
public final class SlowReads {
    private static final GuardedLogger LOG = new GuardedLogger(SlowReads.class);
    private static final long SLOW_MILLIS = 100;

    private final WarningLimiter warnings;
    private final NodeId node;
    private final LongSupplier nanos;

    public SlowReads(NodeId node, LongSupplier nanos) {
        this(node, nanos, LOG::warn);
    }

    SlowReads(NodeId node, LongSupplier nanos, Consumer<String> log) {
        this.warnings = new WarningLimiter(log);
        this.node = node;
        this.nanos = nanos;
    }

    /** Returns the answer to a question. The warning names the class of that question. */
    public <A> A time(Object question, Supplier<A> answer) {
        long began = nanos.getAsLong();
        try {
            return answer.get();
        } finally {
            long millis = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - began);
            if (millis >= SLOW_MILLIS) {
                String name = question.getClass().getName();
                warnings.warn(
                        name,
                        () -> node + ": commands have waited " + millis + " ms for the query " + name
                                + (question instanceof Report
                                        ? ". This state offers no views, so even a Report runs between the commands"
                                        : ". Make it faster. On a database, a query that implements Report runs beside the commands")
                                + " (docs/databases.md)");
            }
        }
    }
}
