/**
 * Connects a non-member process to a cluster. Start with {@link io.quorate.client.Clients}.
 *
 * <p>Failovers and reconnects have these timings:
 *
 * <ul>
 *   <li>While a command or query is in flight, a client fails over from a silent node after 0.35 s plus three round trips, provided
 *       that another node admits it. For ten minutes after such an attempt, this timeout is doubled, and after a second attempt it
 *       is 1.5 s.
 *   <li>The client also waits 1.5 s if it has only watches and subscriptions open, for a query that it has already moved, and
 *       during a report or the transfer of a large value. Below about 1.5 Mbit/s, a single full frame can look like silence.
 *   <li>A client takes up to 3 s to leave a node that has no quorum.
 *   <li>A client that knows only one address probes every member at its first reconnect.
 *   <li>With your own {@code Dialer}, a reconnect through a load balancer takes about 0.2 s, and up to two more seconds after an
 *       outage. After 10 s on one connection, such a client checks once whether it can reach the members directly. Until that check
 *       has ended, a failover can take 2 s longer.
 * </ul>
 *
 * <p>Watches and subscriptions have these limits under load:
 *
 * <ul>
 *   <li>If the remote watches of one query class keep a node busy for over 2.5 % of the time, each can answer up to 10 ms late.
 *       Thousands of watches answer later still.
 *   <li>If 30 or more consumers follow a busy feed of events at one node, each gets about ten answers per second.
 *   <li>The log does not wait for remote subscribers, so a slow one gets {@code behind} sooner than a slow local subscriber.
 *   <li>Behind a single load balancer, a client cannot choose a node that still has its subscriber's next command.
 * </ul>
 *
 * <p>If the state is in a database, your state machine's classes pull the driver into the client, although the client never opens a
 * database. The driver adds 12 MB for SQLite or 92 MB for RocksDB to the roughly 1.7 MB of {@code quorate-client} and its
 * libraries.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>A client keeps 1,024 to 8,192 commands in flight, more on a longer link, if their result is {@code Void}, a
 *       number, a boolean, an enum, a {@code UUID}, an {@code Instant}, a {@code Duration}, or a record of these. With
 *       any other result, it keeps 256 to 2,048. Their total size is 1 MiB, or up to 4 MiB if the node has room, and
 *       each command counts as at most 64 KiB.
 *   <li>A node's unfinished uploads may take a quarter of {@code limits.pending-bytes}. Beyond that, the client retries
 *       its request until the deadline. Only lease renewals overtake an upload, and a node drops an upload that stalls
 *       for 3 s.
 *   <li>A node's watches whose queries exceed 65,408 bytes may take an eighth of {@code limits.pending-bytes} in total.
 *       A further one fails.
 *   <li>To renew its leases, a client leaves a node that is busy with that client's own slow query, and retries the
 *       query on the next node. After two such nodes, the query is {@code Dropped}. A single-node cluster renews no
 *       leases until the query has finished.
 * </ul>
 */
package io.quorate.client;
