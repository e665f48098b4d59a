package io.quorate.internal.setup;

import io.quorate.api.Configuration;
import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.data.KnownStart;
import io.quorate.internal.log.ConfigurationHistory;
import io.quorate.internal.snapshot.LogSizeIndex;
import io.quorate.internal.snapshot.StartSnapshot;
import io.quorate.spi.EntryRange;
import io.quorate.spi.Hello;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.MalformedException;
import io.quorate.spi.Recovery;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The recovered state of a storage when a replica starts.
 *
 * @param identity the identity of the storage, including this start; see {@link #writeStart}
 * @param epoch the current epoch; empty while the cluster is not formed
 * @param recovery the log and the cells
 * @param changes the configurations in the log, by index
 * @param snapshots the snapshots with which the replica can begin
 * @param lastCheck the last entry that requests a check; 0 if none is known
 */
public record RecoveredState(
        Identity identity,
        Optional<Epoch> epoch,
        Recovery recovery,
        SortedMap<Long, Configuration> changes,
        StartSnapshot snapshots,
        long lastCheck) {
    private static final GuardedLogger LOG = new GuardedLogger(RecoveredState.class);
    private static final int ONE_ENTRY = 1;

    private static long writes(Recovery recovery) {
        return recovery.cell(Cell.WRITES)
                .map(bytes -> IdentityFormat.writes(bytes, 1)[0])
                .orElse(0L);
    }

    /** Returns this state with a store that can continue from an index. */
    public RecoveredState withStoreAt(long index) {
        return new RecoveredState(identity, epoch, recovery, changes, snapshots.withStoreAt(index), lastCheck);
    }

    /** Returns the starts of other nodes that counted when this node ended. */
    public List<KnownStart> knownStarts() {
        return recovery.cell(Cell.PEERS)
                .map(starts -> IdentityFormat.starts(
                        starts, recovery.cell(Cell.PEER_WRITES).orElse(new byte[0])))
                .orElse(List.of());
    }

    /**
     * Returns the configurations that may be in force when this replica enters its first epoch. These are the newest
     * one and, because a stop-sign may not be decided, the newest one of this epoch.
     */
    public List<Configuration> inForce(Epoch entered) {
        List<Configuration> known = Stream.concat(
                        Stream.of(entered.newest(), entered.configuration()), changes.values().stream())
                .sorted(Comparator.comparingLong(Configuration::id).reversed())
                .toList();
        Stream<Configuration> present = known.stream().filter(one -> one.epoch() == entered.number());
        return Stream.concat(known.stream().limit(1), present.limit(1))
                .distinct()
                .toList();
    }

    /**
     * Recovers a storage for a start, which {@link #writeStart} must then record.
     *
     * @param random returns true random numbers, for this start and for the incarnation of a new storage
     * @param size gets the sizes of the entries
     * @throws StartException if the storage belongs to another node, cannot be used, or was refused by other members
     */
    public static RecoveredState admitted(
            ReplicaSettings settings, LogStorage storage, LongSupplier random, LogSizeIndex size) {
        RecoveredState state =
                read(settings, storage, random, Optional.of(new RecoveredEntries(settings.node(), size)));
        state.identity.refusal().ifPresent(reason -> {
            throw refusal(Subject.REFUSED, reason);
        });
        return state;
    }

    /**
     * Makes this start durable. The replica must send no frame before that.
     *
     * @throws StartException if the storage fails, or does not keep the application's types
     */
    public void writeStart(LogStorage storage) {
        // A new storage gets its identity first, because peekIdentity may only see the first write.
        boolean isNew = recovery.cell(Cell.IDENTITY).isEmpty();
        if (!isNew) {
            RememberedTypes.requireKept(storage);
        }
        try {
            storage.write(LogWrite.of(Cell.IDENTITY, IdentityFormat.encode(identity)));
        } catch (IOException e) {
            throw new StartException(Subject.STORAGE, FileErrors.explain(e), e);
        }
        if (isNew) {
            RememberedTypes.requireKept(storage);
        }
    }

    /** Creates a refusal that quotes names from the storage. */
    private static StartException refusal(Subject subject, String reason) {
        return new StartException(subject, ForeignText.line(reason));
    }

    /**
     * Recovers a storage as {@link #admitted} does, but also a directory that other members have refused.
     */
    public static RecoveredState read(ReplicaSettings settings, LogStorage storage, LongSupplier random) {
        return read(settings, storage, random, Optional.empty());
    }

    private static RecoveredState read(
            ReplicaSettings settings, LogStorage storage, LongSupplier random, Optional<RecoveredEntries> entries) {
        try {
            Recovery recovery = StorageRecovery.recover(storage, entries);
            Optional<Identity> found = recovery.cell(Cell.IDENTITY).map(IdentityFormat::identity);
            Optional<Epoch> epoch = recovery.cell(Cell.EPOCH).map(IdentityFormat::epoch);
            found.ifPresent(identity -> checkOwner(settings, identity));
            SortedMap<Long, Configuration> changes = changes(recovery, storage);
            epoch.ifPresent(running -> checkProtocol(settings, running, earlier(found, running, changes)));
            StartSnapshot snapshots = StartSnapshot.of(recovery, storage.snapshots());
            snapshots.problem(recovery, settings.stateDirectory().isPresent()).ifPresent(problem -> {
                throw new StartException(Subject.STORAGE, problem);
            });
            long start = random.getAsLong();
            String protocol = settings.initialCluster().protocol();
            Identity identity = found.map(known ->
                            known.started(start, writes(recovery), protocol.isEmpty() ? known.protocol() : protocol))
                    .orElseGet(() -> new Identity(
                            settings.initialCluster().cluster(),
                            settings.node(),
                            new UUID(random.getAsLong(), random.getAsLong()),
                            new Hello.Start(1, start, 0),
                            protocol,
                            Optional.empty(),
                            Optional.empty()));
            long lastCheck = entries.map(RecoveredEntries::lastCheck).orElse(0L);
            return new RecoveredState(identity, epoch, recovery, changes, snapshots, lastCheck);
        } catch (MalformedException e) {
            throw StorageRecovery.unreadable(e);
        } catch (IOException e) {
            throw new StartException(Subject.STORAGE, FileErrors.explain(e), e);
        }
    }

    /** Reads the configurations in the log. Only a few entries contain one, and only these are read. */
    private static SortedMap<Long, Configuration> changes(Recovery recovery, LogStorage storage) throws IOException {
        SortedMap<Long, Configuration> changes = new TreeMap<>();
        for (long index : recovery.log().configured()) {
            EntryRange entry = EntryRange.of(index, storage.read(index, index, ONE_ENTRY));
            changes.put(index, entry.configuration(index).orElseThrow());
        }
        return changes;
    }

    private static void checkOwner(ReplicaSettings settings, Identity found) {
        String cluster = settings.initialCluster().cluster();
        if (!found.cluster().equals(cluster) || !found.node().equals(settings.node())) {
            throw refusal(
                    Subject.NODE,
                    "the storage belongs to node " + found.node() + " of cluster " + found.cluster()
                            + ", but the settings are those of node " + settings.node() + " of cluster " + cluster
                            + ". Correct the cluster, the node or the directory in the settings");
        }
    }

    /** Returns the configurations since the beginning of the epoch. */
    public ConfigurationHistory configurations() {
        return epoch.map(running -> new ConfigurationHistory(
                        Math.max(recovery.base().index(), running.stopSignIndex()), running.configuration(), changes))
                .orElseGet(ConfigurationHistory::new);
    }

    /**
     * Returns the protocols that this directory has used, as far as it remembers. Also returns the protocol in the
     * settings at the last start, because unchanged settings are no reason for a refusal.
     */
    private static Set<String> earlier(
            Optional<Identity> identity, Epoch running, SortedMap<Long, Configuration> changes) {
        Set<String> names = new TreeSet<>();
        identity.ifPresent(known -> names.add(known.protocol()));
        identity.flatMap(Identity::genesis).ifPresent(genesis -> names.add(genesis.protocol()));
        running.donors().ifPresent(before -> names.add(before.protocol()));
        names.add(running.configuration().protocol());
        changes.values().forEach(change -> names.add(change.protocol()));
        return names;
    }

    /**
     * Compares the protocol in the settings with that in the directory. The directory decides. The settings may be
     * outdated, but must not belong to another cluster.
     */
    private static void checkProtocol(ReplicaSettings settings, Epoch running, Set<String> earlier) {
        String wanted = settings.initialCluster().protocol();
        if (wanted.isEmpty()) {
            return;
        }
        String found = running.goal().orElse(running).configuration().protocol();
        if (!wanted.equals(found) && earlier.contains(wanted)) {
            LOG.warn(
                    "the settings name protocol {}, but the cluster now uses {}, which takes precedence. Set"
                            + " protocol = {}",
                    wanted,
                    ForeignText.line(found),
                    ForeignText.line(found));
        } else if (!wanted.equals(found)) {
            throw refusal(
                    Subject.PROTOCOL,
                    "the storage was written by protocol '" + found + "', but the settings name '"
                            + wanted + "'. Set protocol = " + found
                            + " to continue with it. If the cluster has changed to " + wanted
                            + " while this node was down, this node follows after its start. To form a new cluster with "
                            + wanted + ", give every node an empty directory");
        }
    }
}
