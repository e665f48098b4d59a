package io.quorate.internal.log;

import io.quorate.api.Configuration;
import io.quorate.spi.EntryRange;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configurations in the log, by index. They tell which configuration is in force where the log begins, now and
 * after the next compaction. Owned by the loop.
 */
public final class ConfigurationHistory {
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    /** Creates an empty history. Call {@link #begin} before any other method. */
    public ConfigurationHistory() {}

    /**
     * Sets the beginning of the log, unless it is already set.
     *
     * @param base the last index before the log
     * @param inForce the configuration in force there
     */
    public void begin(long base, Configuration inForce) {
        if (configurations.isEmpty()) {
            configurations.put(base, inForce);
        }
    }

    /**
     * Creates the history of a recovered log.
     *
     * @param base the last index before the log
     * @param inForce the configuration in force there
     * @param changes the configurations in the entries after the base
     */
    public ConfigurationHistory(long base, Configuration inForce, SortedMap<Long, Configuration> changes) {
        configurations.putAll(changes);
        configurations.headMap(base, true).clear();
        configurations.put(base, inForce);
    }

    /**
     * Adds the configurations in appended entries.
     *
     * @param range the entries with their bytes
     */
    public void append(EntryRange range) {
        for (long index : range.configured()) {
            configurations.put(index, range.configuration(index).orElseThrow());
        }
    }

    /**
     * Removes the configurations of truncated entries.
     *
     * @param from the index of the first truncated entry
     */
    public void truncate(long from) {
        configurations.tailMap(from, true).clear();
    }

    /**
     * Replaces the beginning of the log with a snapshot of another replica.
     *
     * @param index the last index that the snapshot covers
     * @param inForce the configuration in force there
     */
    public void replaceUpTo(long index, Configuration inForce) {
        configurations.headMap(index, true).clear();
        configurations.put(index, inForce);
    }

    /**
     * Moves the beginning of the log to a later index.
     *
     * @param index the last index before the log
     * @return the configuration in force there
     */
    public Configuration beginAfter(long index) {
        Configuration inForce = at(index);
        configurations.headMap(index, true).clear();
        configurations.put(index, inForce);
        return inForce;
    }

    /**
     * Returns the stop-sign that ends an epoch.
     *
     * @param epoch the number of the epoch
     * @return the index and the configuration of the stop-sign, or empty if the log has none
     */
    public Optional<Map.Entry<Long, Configuration>> stopSign(long epoch) {
        if (configurations.get(configurations.lastKey()).epoch() <= epoch) {
            return Optional.empty();
        }
        return configurations.entrySet().stream()
                .filter(entry -> entry.getValue().epoch() > epoch)
                .findFirst()
                .map(entry -> Map.entry(entry.getKey(), entry.getValue()));
    }

    /**
     * Returns the configurations after an index.
     *
     * @param index the index; a configuration at the index itself is not included
     * @return the configurations by index
     */
    public SortedMap<Long, Configuration> after(long index) {
        return new TreeMap<>(configurations.tailMap(index, false));
    }

    /**
     * Returns the configuration in force at an index.
     *
     * @param index the index, not before the beginning of the log
     * @return the newest configuration up to the index
     */
    public Configuration at(long index) {
        return configurations.floorEntry(index).getValue();
    }
}
