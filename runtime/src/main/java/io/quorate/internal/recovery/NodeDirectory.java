package io.quorate.internal.recovery;

import io.quorate.api.Configuration;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.Quorums;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.setup.ReplicaSettings;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Hello;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.spi.LogWrite.Cell;
import io.quorate.spi.Mark;
import io.quorate.spi.ProtocolFactory;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * The directory of a node that does not run, and the settings of this node.
 *
 * @param settings the settings of the node
 * @param protocols all protocols that can be loaded, by name
 * @param storage the storage, not yet recovered
 * @param random returns true random numbers
 */
public record NodeDirectory(
        ReplicaSettings settings,
        SortedMap<String, ProtocolFactory> protocols,
        LogStorage storage,
        LongSupplier random) {

    /**
     * Begins an epoch by hand: appends a stop-sign and opens the epoch after it. It takes one atomic write. From then
     * on, the node starts like any other member that has opened an epoch.
     *
     * @param end the last entry before the stop-sign, and the entries to drop before it
     * @param configuration the members of the epoch, without the index of the stop-sign
     * @param owner the identity of the directory from now on
     * @throws IOException if the storage fails; it then has all of the write or nothing
     */
    void begin(End end, Configuration configuration, Identity owner) throws IOException {
        Configuration next = configuration.at(end.last.index() + 1);
        Mark stopSign = new Mark(next.id(), end.last.round());
        EntryBlock entry = EntryBlock.of(EntryKind.STOP_SIGN, stopSign.round(), ConfigurationFormat.encode(next));
        Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        cells.put(Cell.IDENTITY, IdentityFormat.encode(owner));
        cells.put(Cell.EPOCH, IdentityFormat.encode(new Epoch(stopSign, next, Optional.empty(), Optional.empty())));
        cells.put(Cell.PROTOCOL, new byte[0]);
        cells.put(Cell.WRITES, IdentityFormat.encode(owner.start().writes() + 1));
        cells.put(Cell.PEERS, IdentityFormat.encode(List.of()));
        cells.put(Cell.PEER_WRITES, IdentityFormat.encode());
        storage.write(new LogWrite(end.truncateFrom, end.base, stopSign.index(), List.of(entry), cells));
    }

    /**
     * The end of the log before a new stop-sign.
     *
     * @param truncateFrom the first entry to remove; 0 to remove none
     * @param base the new beginning of the log; {@link Mark#NONE} to keep the present one
     * @param last the last entry that stays, in the log or in a snapshot
     */
    record End(long truncateFrom, Mark base, Mark last) {}

    /**
     * Returns the identity of a directory that begins an epoch by hand.
     *
     * @param incarnation a new incarnation, so that the directory counts as another one than before
     * @param writes the number of writes that it holds
     * @param genesis the first configuration of its cluster
     */
    Identity owner(UUID incarnation, long writes, Configuration genesis) {
        return new Identity(
                settings.initialCluster().cluster(),
                settings.node(),
                incarnation,
                new Hello.Start(1, random.getAsLong(), writes),
                settings.initialCluster().protocol(),
                Optional.of(genesis),
                Optional.empty());
    }

    /** Closes the storage, because the directory cannot be used. */
    void closeAfter(RuntimeException failure) {
        try {
            storage.close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Returns a configuration of the next epoch with this node alone. */
    Configuration alone(Configuration before, UUID incarnation) {
        Member self = new Member(settings.node(), incarnation, settings.address());
        return before.withMembers(List.of(self), List.of(), Quorums.majority(1))
                .withLeader(Optional.empty())
                .nextEpoch();
    }
}
