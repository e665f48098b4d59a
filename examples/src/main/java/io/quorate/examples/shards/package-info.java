/**
 * Spreads a state over a fixed number of groups, and the groups over any number of nodes. Each node has one port.
 *
 * <p>To copy: the state machine {@link io.quorate.examples.shards.Counters}, the {@link
 * io.quorate.examples.shards.ShardClient} that routes by key, and the {@link io.quorate.examples.shards.ShardNode} that
 * places replicas. Both use the hashes of {@link io.quorate.examples.shards.Placement}. {@link
 * io.quorate.examples.shards.CounterNode} is the program of a node, which {@code ./quorate shards} starts.
 */
package io.quorate.examples.shards;
