package io.quorate.internal.config;

import io.quorate.api.StateMachine;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.spi.Transport;
import io.quorate.spi.logging.GuardedLogger;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares the byte limits of all running replicas with the heap of their process. Their buffers may use half of the
 * heap. The other half is for the state of the application. Thread-safe.
 *
 * <p>A warning about several replicas advises a heap for half as many again, and the next one comes when that heap is too
 * small. So many replicas cause few warnings, and the largest advice is enough for all of them.
 */
final class HeapCheck {
    /** The logger of all warnings about the settings of a start. */
    private static final GuardedLogger LOG = new GuardedLogger(PartsFactory.class);

    /** Counts the replicas that start from a configuration. Simulated ones do not. */
    static final HeapCheck PROCESS = new HeapCheck(Runtime.getRuntime().maxMemory(), LOG::warn);

    private final long heapBytes;
    private final Consumer<String> log;
    /** The size of the buffers of each running replica. */
    private final Map<Share, Long> running = new HashMap<>();
    /** The size of the buffers up to which a warning has given advice. */
    private long advisedBytes;

    /**
     * Creates a check without replicas.
     *
     * @param heapBytes the maximum size of the heap
     * @param log writes one line as a warning
     */
    HeapCheck(long heapBytes, Consumer<String> log) {
        this.heapBytes = heapBytes;
        this.log = log;
    }

    /** The part of the heap for one start of a replica. */
    final class Share {
        private Share() {}

        /** Counts the replica, and warns if the buffers of all replicas are too large now. */
        void take(ReplicaSettings settings, Transport transport) {
            add(this, settings, buffers(settings, transport)).ifPresent(log);
        }

        /** Stops counting the replica. Does nothing if it is not counted. */
        void release() {
            remove(this);
        }
    }

    /**
     * Refuses retentions that would eventually fill the heaps of all nodes at the same time. Other replicas of this process do not count,
     * because tests start many, and emit little.
     */
    void checkRetentions(StateMachine<?> machine) {
        long bytes = (long) Math.min(retained(machine, machine.version()), Long.MAX_VALUE / 4.0);
        if (bytes > heapBytes / 4) {
            throw new IllegalArgumentException("the state machine retains " + mebibytes(bytes)
                    + " of events, which is more than a quarter of the heap's " + mebibytes(heapBytes)
                    + ". Start the JVM with "
                    + heapOption(2 * bytes)
                    + ", or lower the retentions. If a cluster has already run them, keep their lines, and"
                    + " add .version(NEXT).event(CLASS, FEWER_BYTES)");
        }
    }

    /** Counts only the newest version, so that a release which lowers a retention can start. */
    private static double retained(StateMachine<?> machine, int version) {
        double bytes = 0;
        for (SortedMap<Integer, Long> retentions : machine.events().values()) {
            Map.Entry<Integer, Long> newest = new TreeMap<>(retentions).floorEntry(version);
            bytes += newest == null ? 0 : newest.getValue();
        }
        for (StateMachine.Part part : machine.parts().values()) {
            bytes += retained(part.machine(), part.versions().lastKey());
        }
        return bytes;
    }

    /** Returns a share that does not count until it is taken. */
    Share share() {
        return new Share();
    }

    private synchronized Optional<String> add(Share share, ReplicaSettings settings, Map<String, Long> buffers) {
        running.put(share, sum(buffers));
        if (sum(running) <= Math.max(heapBytes / 2, advisedBytes)) {
            return Optional.empty();
        }
        advisedBytes = bytesWithRoom();
        return Optional.of(warning(settings, buffers));
    }

    private synchronized void remove(Share share) {
        if (running.remove(share) != null) {
            advisedBytes = Math.min(advisedBytes, bytesWithRoom());
        }
    }

    /** Returns the number of further replicas for which the advice leaves room; none beside a single one. */
    private int room() {
        return running.size() / 2;
    }

    private long bytesWithRoom() {
        long all = sum(running);
        return running.isEmpty() ? 0 : all + all / running.size() * room();
    }

    private String warning(ReplicaSettings settings, Map<String, Long> buffers) {
        String parts = buffers.entrySet().stream()
                .map(buffer -> buffer.getKey() + " " + mebibytes(buffer.getValue()))
                .collect(Collectors.joining(", "));
        String own = " may run out of memory under load: its buffers can take " + mebibytes(sum(buffers)) + " (" + parts
                + "), ";
        String advice = "and the heap has " + mebibytes(heapBytes) + ". Start the JVM with " + heapOption(advisedBytes);
        if (running.size() == 1) {
            return settings.node() + own + advice + ", or lower these limits";
        }
        return settings.node() + " of the cluster " + settings.initialCluster().cluster() + own + "those of all "
                + running.size() + " replicas in this process " + mebibytes(sum(running)) + ", " + advice
                + ", which is enough for " + (running.size() + room())
                + " such replicas, or lower these limits for each replica";
    }

    /**
     * Returns the option for a heap of twice the buffers. The serial and the parallel collector keep up to a ninth of
     * {@code -Xmx} empty, and do not report that part as heap.
     */
    private static String heapOption(long bufferBytes) {
        return "-Xmx" + (long) Math.ceil(2.0 * bufferBytes * 9 / 8 / (1 << 20)) + "m";
    }

    private static Map<String, Long> buffers(ReplicaSettings settings, Transport transport) {
        Map<String, Long> buffers = new LinkedHashMap<>();
        buffers.put("limits.pending-bytes", settings.limits().pendingBytes());
        buffers.put("the same size for session commands", settings.limits().pendingBytes());
        if (!settings.clients().allowed().isEmpty()) {
            buffers.put("half of it for remote clients", settings.limits().pendingBytes() / 2);
        }
        buffers.put("limits.inbox-bytes", settings.limits().inboxBytes());
        buffers.put("limits.tail-bytes", settings.limits().tailBytes());
        buffers.put("sessions.max-bytes", settings.sessions().bytes());
        buffers.put("buffers of the transport", transport.maxBufferedBytes(nodes(settings) - 1));
        return buffers;
    }

    /** A node that only joins does not know the size of its cluster, and assumes the usual one. */
    private static int nodes(ReplicaSettings settings) {
        int first = settings.initialCluster().members().size();
        int voters =
                settings.membership().autopilot().map(AutopilotSettings::voters).orElse(0);
        return Math.max(first == 0 ? 3 : first, voters);
    }

    private static long sum(Map<?, Long> sizes) {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
