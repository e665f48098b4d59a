package io.quorate.spi;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/**
 * The input for a new core, at the first start and at every restart.
 *
 * @param self this node
 * @param incarnation the incarnation of this node's storage; a member with the same name and another incarnation is a
 *     different node
 * @param configuration the configuration in force at the beginning of the log
 * @param changes the configurations in the entries of kind CONFIGURATION and STOP_SIGN in {@code log}, by index
 * @param opened true if this process opened the epoch, false if it found the epoch on disk. Only if true may the node
 *     in {@link Configuration#leader} lead the first round without an election
 * @param seed the seed for all its random numbers
 * @param state the state from the last batch that contained one; empty at the first start
 * @param base the beginning of the log on disk: entries up to this mark are decided and only in a snapshot. At
 *     the beginning of an epoch, it has the index of the stop-sign and round 0
 * @param log the entries on disk after {@code base}, without bytes
 * @param decided an index that is known to be decided: at least that of {@code base}, at most the last index of the log
 */
public record ProtocolSetup(
        NodeId self,
        UUID incarnation,
        Configuration configuration,
        SortedMap<Long, Configuration> changes,
        boolean opened,
        long seed,
        Optional<byte[]> state,
        Mark base,
        EntryRange log,
        long decided) {}
