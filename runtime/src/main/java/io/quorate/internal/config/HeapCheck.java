package io.quorate.internal.config;

import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.spi.Transport;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the byte limits of a replica with the heap of its process. */
final class HeapCheck {
    private HeapCheck() {}

    /**
     * Adds the sizes of all buffers. They may use half of the heap. The other half is for the state of the application.
     *
     * @param settings the limits of the replica
     * @param transport the transport, which has its own buffers
     * @param heapBytes the maximum size of the heap
     * @return a warning with all numbers, if the buffers are too large
     */
    static Optional<String> warning(ReplicaSettings settings, Transport transport, long heapBytes) {
        int peers = nodes(settings) - 1;
        Map<String, Long> buffers = new LinkedHashMap<>();
        buffers.put("limits.pending-bytes", settings.limits().pendingBytes());
        buffers.put("the same size for session commands", settings.limits().pendingBytes());
        if (!settings.clients().allowed().isEmpty()) {
            buffers.put("half of it for remote clients", settings.limits().pendingBytes() / 2);
        }
        buffers.put("limits.inbox-bytes", settings.limits().inboxBytes());
        buffers.put("limits.tail-bytes", settings.limits().tailBytes());
        buffers.put("sessions.max-bytes", settings.sessions().bytes());
        buffers.put("buffers of the transport", transport.maxBufferedBytes(peers));
        long sum = buffers.values().stream().mapToLong(Long::longValue).sum();
        if (sum <= heapBytes / 2) {
            return Optional.empty();
        }
        String parts = buffers.entrySet().stream()
                .map(buffer -> buffer.getKey() + " " + mebibytes(buffer.getValue()))
                .collect(Collectors.joining(", "));
        return Optional.of(settings.node() + " may run out of memory under load: its buffers can take "
                + mebibytes(sum) + " (" + parts + "), and the heap has " + mebibytes(heapBytes)
                + ". Start the JVM with -Xmx" + ((2 * sum) >> 20) + "m, or lower these limits");
    }

    /** A node that only joins does not know the size of its cluster, and assumes the usual one. */
    private static int nodes(ReplicaSettings settings) {
        int first = settings.initialCluster().members().size();
        int voters =
                settings.membership().autopilot().map(AutopilotSettings::voters).orElse(0);
        return Math.max(first == 0 ? 3 : first, voters);
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }
}
