package io.quorate.internal.log;

/**
 * The log of this replica: its newest entries in memory, its configurations and its disk. It continues over all epochs.
 * Owned by the loop.
 *
 * @param cache the newest entries
 * @param configurations the configurations in the log
 * @param writer writes to the disk
 * @param listener follows the entries
 * @param entries loads entries from the cache or the disk
 */
public record LocalLog(
        LogCache cache,
        ConfigurationHistory configurations,
        LogWriter writer,
        LogListener listener,
        EntryLoader entries) {
    /** Creates the log of recovered parts. */
    public LocalLog(LogCache cache, ConfigurationHistory configurations, LogWriter writer, LogListener listener) {
        this(cache, configurations, writer, listener, new EntryLoader(cache, writer));
    }

    /** Creates a log without a listener. */
    public LocalLog(LogCache cache, ConfigurationHistory configurations, LogWriter writer) {
        this(cache, configurations, writer, LogListener.NONE);
    }

    /** Forgets the entries from an index on. The caller also removes them from the disk. */
    public void truncate(long from) {
        cache.truncate(from);
        configurations.truncate(from);
        listener.truncate(from);
    }
}
