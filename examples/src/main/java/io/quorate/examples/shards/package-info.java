/**
 * Spreads a state over a fixed number of groups, and the groups over any number of nodes. Each node has one port.
 *
 * <p>To copy: the state machine {@link io.quorate.examples.shards.Counters}, the {@link
 * io.quorate.examples.shards.ShardClient} that routes by key, and the {@link io.quorate.examples.shards.ShardNode} that
 * places replicas. Both use the hashes of {@link io.quorate.examples.shards.Placement}. {@link
 * io.quorate.examples.shards.CounterNode} is the program of a node, which {@code ./quorate shards} starts.
 *
 * <h2>Placement</h2>
 *
 * <p>Each node computes a hash of its name and the group number, and uses it as its {@code autopilot.priority} in that
 * group (rendezvous hashing). The three nodes with the highest priorities start a replica, and the autopilot moves the
 * votes there. A node that has handed over its vote leaves the group, and only then deletes its data.
 *
 * <h2>Copy the example</h2>
 *
 * <ul>
 *   <li>A hash spreads a small number of groups unevenly. Choose several times as many groups as nodes.
 *   <li><b>The placement ignores zones.</b> All three replicas of a group can be in one zone. Do not set
 *       {@code autopilot.zone}, unless you change {@code Placement.owners} to spread the owners.
 *   <li>The state is in memory. For a database, also give each group its own {@code state.directory}, and remove it
 *       together with the log.
 *   <li>On other machines, {@code ShardClient} needs {@code QUORATE_SECRET}, or {@code tls} in its {@code Clients}.
 *   <li>There is no HTTP endpoint. For metrics, call {@code ShardNode.replicas()} at each scrape, because replicas come
 *       and go.
 *   <li>All groups derive their names from one {@code cluster}. To run a single restored group, give it its new name in
 *       {@code ShardNode.settings}.
 * </ul>
 *
 * <h2>Operate the example</h2>
 *
 * <p>{@code CounterNode} reads the list {@code shards.nodes} from its file every second. All nodes need the same list.
 * All nodes and clients need the same {@code shards.groups}, so check this number before a node's first start.
 *
 * <dl>
 *   <dt>Form the groups
 *   <dd>Start all first nodes with {@code --form}, and remove the flag when they are ready. <b>Three empty nodes with
 *       this flag can form a group twice if no node on their list runs that group.</b>
 *   <dt>Add a node
 *   <dd>Add the node to the list, and start it.
 *   <dt>Drain a running node
 *   <dd>Take the node off the list, including in its own file. Its replicas restart once and hand over their votes.
 *       Stop the node when its directory is empty. Drain one node at a time.
 *   <dt>Remove a dead node
 *   <dd>Take the node off the list. Its groups serve with two voters, and get a third one after
 *       {@code autopilot.replace-after}. The other nodes stay ready, but <b>do not restart them during this time</b>.
 *   <dt>Repair a replica that halts or cannot open its data
 *   <dd>The log and {@code ShardNode.faults()} name the group, and the node's other groups keep running. Remove the
 *       cause, and restart the node. If the data is damaged and the group serves without it, move that group's directory
 *       away before you restart.
 *   <dt>Upgrade
 *   <dd>Restart the nodes one by one, and wait for {@code ShardNode.isReady()} after each.
 * </dl>
 */
package io.quorate.examples.shards;
