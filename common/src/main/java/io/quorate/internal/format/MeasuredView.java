package io.quorate.internal.format;

import io.quorate.api.SnapshotFormat;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Warns after writing a snapshot that is larger than the heap. Refusing it would also end backups.
 *
 * @param formats the formats of all parts. Only generated ones count, because a custom one may keep its data outside the heap
 */
record MeasuredView(Frozen view, List<SnapshotFormat<?>> formats) implements Frozen {
    private static final GuardedLogger LOG = new GuardedLogger(MeasuredView.class);

    @Override
    public void save(OutputStream out) throws IOException {
        view.save(out);
        long bytes = formats.stream()
                .mapToLong(one -> one instanceof StateFormat<?> generated ? generated.savedBytes() : 0)
                .sum();
        long heap = Runtime.getRuntime().maxMemory();
        if (bytes > heap) {
            LOG.warn(
                    "a snapshot of {} MiB is larger than the heap of {} MiB, so this node probably cannot load it. {}. Raise"
                            + " -Xmx on all nodes before they restart, and keep each value in one map and only its key elsewhere",
                    bytes >> 20,
                    heap >> 20,
                    StateFormat.SHARED_VALUES);
        }
    }

    @Override
    public void close() {
        view.close();
    }
}
