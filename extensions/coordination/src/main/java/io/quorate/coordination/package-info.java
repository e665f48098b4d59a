/**
 * Locks, task leadership, counters and maps, on replicas that run inside your own service.
 * {@link io.quorate.coordination.Coordination} is the entry point.
 *
 * <p>A process that is not a member, such as a worker, uses the same objects through a {@link io.quorate.api.Client}: see
 * {@link io.quorate.coordination.Coordination#of(io.quorate.api.Client)}.
 *
 * <p>Listings and prefix watches have these limits:
 *
 * <ul>
 *   <li>A removal makes a prefix watch download the remaining entries' versions. The watch delivers nothing while more than 1 MiB
 *       changes per round trip, and a timeout discards its download.
 *   <li>After a node has loaded a snapshot, {@code listLocks} and {@code watchLocks} may propose one command without an effect. A
 *       client that has only query rights must wait for the next renewal instead.
 * </ul>
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>After lost history, a new value can have an old version. Between two calls, {@code map.watch} notices that for
 *       one reader per key, and for the 10,000 keys that its {@code Coordination} has read last. Behind your own
 *       wrapper of {@code Client}, any watch can miss it.
 *   <li>A node with {@code forwarding = false} can request a lock only while it is the leader. A pause of 0.5 s can
 *       cost that node its own leases, unless you switch off failover after silence.
 *   <li>An error inside the library, such as a brief heap shortage, can cost a lease.
 * </ul>
 */
package io.quorate.coordination;
