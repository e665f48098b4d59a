/**
 * Reads and watches, on the replica that the caller uses ({@code Reads}, {@code OpenWatches}) and on the leader ({@code LeaderReads}).
 *
 * <p>A linearizable read waits on the <b>loop</b>, in {@code Reads}: first for the leader's answer, and then until this replica has applied the index
 * in it. {@code Reads} repeats the request after a change of the leader, a reconnect or a timeout, until the read's deadline. The read
 * then waits on the <b>applier</b>, which {@code ReadScheduler} shares between reads and commands. A local read needs no leader,
 * and goes straight there. A watch waits in {@code OpenWatches}, and the applier evaluates it after each batch of commands,
 * within the time that {@code WatchScheduler} grants.
 *
 * <p>All linearizable reads that wait on a replica share one request to the leader's core ({@code readIndex}). The
 * leader confirms with a quorum that it still leads. The replica answers the reads when it has applied the returned
 * index. A follower's request counts as its confirmation, so with three voters the leader answers at once.
 *
 * <p>A follower may {@linkplain io.quorate.spi.Protocol#awaitedBy decide its commands before the leader does}. So the leader's
 * decided index does not cover all acknowledged commands; only a read index does. That index may in turn be undecided, and get lost.
 * {@code Reads} therefore asks each new leader again.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>While commands are being proposed at a follower, a linearizable read on any node may have to wait for a
 *       follower's sync.
 *   <li>A read that reorders a map in access order fails and is undone, but only if the map is itself a stored field of
 *       the state.
 * </ul>
 */
package io.quorate.internal.read;
