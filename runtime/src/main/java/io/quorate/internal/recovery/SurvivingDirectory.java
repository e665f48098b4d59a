package io.quorate.internal.recovery;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.join.Lineage;
import io.quorate.internal.recovery.NodeDirectory.End;
import io.quorate.internal.setup.RecoveredState;
import io.quorate.spi.Mark;
import io.quorate.spi.StoredProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A directory that has survived while its cluster has lost the majority for good. The cluster can go on from it alone.
 * Nothing on disk changes before {@link #recover}.
 *
 * <p>Not thread-safe. Methods block.
 */
public final class SurvivingDirectory implements AutoCloseable {
    private static final Comparator<SurvivingDirectory> BEST_LOG = Comparator.comparingLong(
                    (SurvivingDirectory one) -> one.log.acceptedEpoch())
            .thenComparing(one -> one.progress.accepted())
            .thenComparingLong(SurvivingDirectory::last);

    private final NodeDirectory directory;
    private final RecoveredState found;
    private final SurvivingLog log;
    private final StoredProgress progress;

    private SurvivingDirectory(NodeDirectory directory, RecoveredState found, Epoch epoch) {
        this.directory = directory;
        this.found = found;
        SurvivingLog onDisk = SurvivingLog.of(found, epoch);
        // A downloaded snapshot contains decided entries only. The log may lack them, or have others in their place.
        this.log = found.snapshots().fetched().stream()
                .filter(snapshot -> !onDisk.holds(snapshot))
                .findFirst()
                .map(onDisk::after)
                .orElse(onDisk);
        long snapshot = found.snapshots().own().map(own -> own.mark().index()).orElse(0L);
        this.progress = log.progress(directory.protocols(), snapshot);
    }

    /**
     * Opens the directory of a node that does not run.
     *
     * @param directory the directory; closed if this fails
     * @return its content
     * @throws StartException if the directory is in use, belongs to another node, or cannot be used
     */
    public static SurvivingDirectory open(NodeDirectory directory) {
        try {
            RecoveredState found = RecoveredState.read(directory.settings(), directory.storage(), directory.random());
            Epoch epoch = found.epoch()
                    .orElseThrow(() -> new StartException(
                            Subject.STORAGE,
                            "the directory of " + directory.settings().node()
                                    + " has never taken part in a cluster, so there is nothing to recover"));
            return new SurvivingDirectory(directory, found, epoch);
        } catch (RuntimeException e) {
            directory.closeAfter(e);
            throw e;
        }
    }

    /**
     * Chooses the directory from which the cluster goes on. It has all entries that any of the directories knows to be
     * decided. Among such directories, it has the best log by the rules of the protocol.
     *
     * @param survivors at least one directory
     * @return one of them
     * @throws StartException if they belong to different clusters
     */
    public static SurvivingDirectory newest(List<SurvivingDirectory> survivors) {
        SurvivingDirectory furthest = survivors.stream()
                .max(Comparator.comparingInt(SurvivingDirectory::recoveries)
                        .thenComparingLong(SurvivingDirectory::decided))
                .orElseThrow();
        for (SurvivingDirectory one : survivors) {
            if (!Lineage.isSameOrEarlier(one.genesis(), furthest.genesis())) {
                throw new StartException(
                        Subject.NODE,
                        "the directories of " + one.node() + " and " + furthest.node()
                                + " belong to different clusters. Name only directories of one cluster");
            }
        }
        return survivors.stream()
                .filter(one -> one.recoveries() == furthest.recoveries())
                .filter(one -> one.log.holds(furthest.decided(), furthest.log.at(furthest.decided())))
                .max(BEST_LOG)
                .orElseThrow();
    }

    private Configuration genesis() {
        return found.identity().genesis().orElseThrow();
    }

    /** Returns the number of recoveries. A directory that was left behind by one does not count any more. */
    private int recoveries() {
        return Lineage.stopSigns(genesis()).size();
    }

    /**
     * Returns the name of the node.
     *
     * @return the name
     */
    public NodeId node() {
        return directory.settings().node();
    }

    /**
     * Returns the address of the node in its settings.
     *
     * @return {@code host:port}
     */
    public String address() {
        return directory.settings().address();
    }

    /** Returns the directory of the node's database; empty if its state is in memory. */
    public Optional<Path> stateDirectory() {
        return directory.settings().stateDirectory();
    }

    /** True if only the database has the effects of the entries before the log, because there is no snapshot. */
    public boolean needsDatabase() {
        return log.base().index() > 0
                && found.snapshots().own().isEmpty()
                && found.snapshots().fetched().isEmpty();
    }

    /**
     * Returns the name of the cluster.
     *
     * @return the name
     */
    public String cluster() {
        return found.identity().cluster();
    }

    /**
     * Returns the index of the last entry in the directory. The recovered cluster has all entries up to it.
     *
     * @return the index
     */
    public long last() {
        return log.last();
    }

    /**
     * Returns the position to compare with directories on other machines: first the epoch, then the round, then the
     * index.
     *
     * @return the epoch and the round in which the node has accepted its log, and its last index
     */
    public String position() {
        return "epoch " + log.acceptedEpoch() + ", round " + progress.accepted() + ", index " + last();
    }

    /**
     * Returns the highest index in the directory that this node knew to be decided. Later entries may be decided, too.
     *
     * @return at most {@link #last}
     */
    public long decided() {
        return progress.decided();
    }

    /**
     * Returns the highest index of which this node has heard that it was decided.
     *
     * @return more than {@link #last} if the node was still downloading the entries before a later epoch
     */
    public long heardDecided() {
        return Math.max(decided(), log.epoch().goal().map(Epoch::stopSignIndex).orElse(0L));
    }

    /**
     * Returns the reason why other members have refused this directory. It can be recovered nevertheless, because it may
     * be the last one.
     *
     * @return text for the operator; empty if the directory was not refused
     */
    public Optional<String> refusal() {
        return found.identity().refusal();
    }

    /**
     * Returns the newest members that this directory knows.
     *
     * @return the configuration at the end of the log, or a later one that another node has announced
     */
    public Configuration members() {
        Configuration announced = log.epoch().newest();
        return announced.id() > log.newest().id() ? announced : log.newest();
    }

    /**
     * True if this node can serve alone already, so that there is nothing to recover. A change in the log does not
     * suffice, because it may need the lost members to be decided.
     *
     * @return true if the log of the epoch begins and ends with this member alone, and the directory is not refused
     */
    public boolean isAlone() {
        return members().equals(log.epoch().configuration())
                && members().members().size() == 1
                && members().contains(node(), found.identity().incarnation())
                && log.epoch().goal().isEmpty()
                && refusal().isEmpty();
    }

    /**
     * Makes this node the only member of its cluster. The recovered cluster refuses all other directories. After a crash,
     * the directory has its old content or the new one. Call this once.
     *
     * @throws IOException if the storage fails
     */
    public void recover() throws IOException {
        UUID incarnation =
                new UUID(directory.random().getAsLong(), directory.random().getAsLong());
        long stopSign = last() + 1;
        Configuration genesis = Lineage.dated(Lineage.recovered(genesis(), stopSign, incarnation), genesis(), stopSign);
        directory.begin(
                end(),
                directory.alone(log.newest(), incarnation),
                directory.owner(incarnation, found.identity().start().writes(), genesis));
    }

    /** Returns the end of the log. If a downloaded snapshot replaces the log, all entries on disk are dropped. */
    private End end() {
        if (log.base().equals(found.recovery().base())) {
            return new End(0, Mark.NONE, log.end());
        }
        boolean hasLaterEntries = found.recovery().log().last() > last();
        return new End(hasLaterEntries ? last() + 1 : 0, log.base(), log.end());
    }

    @Override
    public void close() throws IOException {
        directory.storage().close();
    }
}
