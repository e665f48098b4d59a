package io.quorate.internal.data;

import io.quorate.api.Configuration;
import io.quorate.spi.Mark;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The current epoch of a replica. Its log begins after the stop-sign of the previous epoch. When a snapshot replaces
 * entries, the log on disk begins later:
 *
 * <pre>
 * previous epoch, stop-sign | entries in the snapshot | entries on disk
 *           stopSignIndex() ^   EpochRun.compactedTo() ^
 * </pre>
 *
 * @param seal the stop-sign that ended the previous epoch; {@link Mark#NONE} for the first epoch
 * @param configuration the configuration in force where the log of the epoch begins; it comes from the stop-sign or
 *     from a compacted entry
 * @param donors the configuration of the previous epoch, or the later one that added this node; its members also hold
 *     the log
 * @param goal a later epoch that has begun, while this replica lacks entries up to its stop-sign; until they are all on
 *     disk, the replica runs no protocol core
 */
public record Epoch(Mark seal, Configuration configuration, Optional<Configuration> donors, Optional<Epoch> goal) {
    /**
     * Creates an epoch without donors and without a goal.
     *
     * @param base the index of the stop-sign that ended the previous epoch; 0 for the first epoch
     * @param configuration the members and the protocol
     */
    public Epoch(long base, Configuration configuration) {
        this(new Mark(base, 0), configuration, Optional.empty(), Optional.empty());
    }

    /**
     * Returns the number of the epoch. On the way to a goal, a snapshot may already contain the goal's configuration.
     * The number still is that of an earlier epoch.
     *
     * @return the number of earlier epochs
     */
    public long number() {
        return goal.map(later -> Math.min(later.number() - 1, configuration.epoch()))
                .orElse(configuration.epoch());
    }

    /**
     * Returns the last index before the log of the epoch.
     *
     * @return the index of the stop-sign that ended the previous epoch; 0 for the first epoch
     */
    public long stopSignIndex() {
        return seal.index();
    }

    /**
     * Returns the position where the log of the epoch begins. Its round is 0, because rounds begin again in each epoch.
     *
     * @return the beginning of a log without compacted entries
     */
    public Mark beginning() {
        return new Mark(stopSignIndex(), 0);
    }

    /**
     * Returns the newest configuration in this record. The log may lack it, because another member has announced it.
     *
     * @return the configuration of this epoch, of its donors or of its goal
     */
    public Configuration newest() {
        return Stream.of(Optional.of(configuration), donors, goal.map(Epoch::newest))
                .flatMap(Optional::stream)
                .max(Comparator.comparingLong(Configuration::id))
                .orElseThrow();
    }

    /**
     * Returns this epoch as other nodes may hear of it. The configuration that has added this node is no part of that.
     *
     * @param decided the newest configuration of the epoch that is known to be decided
     * @return an epoch without a goal, whose donors, if any, belong to an earlier epoch
     */
    public Epoch announced(Configuration decided) {
        return new Epoch(seal, decided, donors.filter(known -> known.epoch() < number()), Optional.empty());
    }

    /**
     * Returns a copy with a later beginning of the log.
     *
     * @param inForce the configuration in force at the new beginning
     * @return the copy
     */
    public Epoch with(Configuration inForce) {
        return new Epoch(seal, inForce, donors, goal);
    }

    /**
     * Returns a copy on the way to a later epoch.
     *
     * @param later the later epoch
     * @return the copy with this goal
     */
    public Epoch towards(Epoch later) {
        return new Epoch(seal, configuration, donors, Optional.of(later));
    }
}
