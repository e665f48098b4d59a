package io.quorate.benchmarks.trial;

import java.util.Locale;

/**
 * Counts and peaks that are read while commands are processed. A measurement divides the counts by the number of
 * commands.
 */
public enum Counter {
    /** Calls that make a log durable. */
    SYNCS,
    /** Bytes written to the log. */
    LOG_BYTES,
    /** Messages between replicas. A message is a frame, even if it carries several protocol messages. */
    MESSAGES,
    /** Bytes of these messages. */
    MESSAGE_BYTES,
    /** Calls in which a transport wrote buffered frames to a socket. */
    SOCKET_WRITES,
    /**
     * Write calls of all threads: to files, for wake-ups, and to sockets if the candidate uses the general write call
     * for them.
     */
    WRITE_CALLS,
    /** The times that a thread has slept and was woken: for a task, a frame, the disk or a timer. */
    WAKE_UPS,
    /** Processor time in nanoseconds. */
    CPU_NANOS,
    /** Bytes allocated by the threads that run the protocols. */
    ALLOCATED_LOOP,
    /** Bytes allocated by the threads that write the logs. */
    ALLOCATED_WRITER,
    /** Bytes allocated by the threads that run the state machines. */
    ALLOCATED_APPLIER,
    /** Bytes allocated by the threads of the transports. */
    ALLOCATED_TRANSPORT,
    /** Bytes allocated by the client's threads. */
    ALLOCATED_CLIENT,
    /** Bytes allocated by threads with an unknown role. */
    ALLOCATED_OTHER,
    /** The most bytes of open proposals on one replica. */
    PEAK_PENDING,
    /** The most received bytes that waited for one replica's loop. */
    PEAK_INBOX,
    /** The most bytes of its log that one replica kept in memory. */
    PEAK_TAIL,
    /** The most bytes that waited for one peer. */
    PEAK_QUEUE,
    /** The largest resident memory of one replica's process. */
    PEAK_RSS;

    /** True if the counter is the highest value on any replica since the start. All other counters are totals. */
    boolean isPeak() {
        return name().startsWith("PEAK_");
    }

    boolean isBytes() {
        return isPeak() || name().startsWith("ALLOCATED_") || name().endsWith("_BYTES");
    }

    /** Returns the name in reports. Bytes are reported per command, and events per 1,000 commands. */
    String figure() {
        return name().toLowerCase(Locale.ROOT) + (isPeak() ? "_bytes" : isBytes() ? "_per_op" : "_per_1000");
    }
}
