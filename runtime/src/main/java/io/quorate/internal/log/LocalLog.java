package io.quorate.internal.log;

/**
 * The log of this replica: its newest entries in memory, its configurations and its disk. It continues over all epochs.
 * Owned by the loop.
 *
 * @param cache the newest entries
 * @param configurations the configurations in the log
 * @param writer writes to the disk
 * @param verdicts the verdicts in the log
 * @param entries loads entries from the cache or the disk
 */
public record LocalLog(
        LogCache cache,
        ConfigurationHistory configurations,
        LogWriter writer,
        LoggedVerdicts verdicts,
        EntryLoader entries) {
    /** Creates the log of recovered parts. */
    public LocalLog(LogCache cache, ConfigurationHistory configurations, LogWriter writer, LoggedVerdicts verdicts) {
        this(cache, configurations, writer, verdicts, new EntryLoader(cache, writer));
    }

    /** Creates the log of an application that has no verdicts. */
    public LocalLog(LogCache cache, ConfigurationHistory configurations, LogWriter writer) {
        this(cache, configurations, writer, new LoggedVerdicts(false));
    }

    /** Forgets the entries from an index on. The caller also removes them from the disk. */
    public void truncate(long from) {
        cache.truncate(from);
        configurations.truncate(from);
        verdicts.truncate(from);
    }
}
