/**
 * Runs clusters of real processes under load. {@link io.quorate.examples.cluster.Demo} kills the leader. {@link
 * io.quorate.examples.cluster.Migrate} changes the members and the protocol. Both check at the end that no write is lost.
 *
 * <p>The nodes run the key-value store, as {@code ./quorate kv} does. The programs control them as an operator does.
 * {@link io.quorate.examples.cluster.Shards} runs the nodes of {@link io.quorate.examples.shards} instead.
 */
package io.quorate.examples.cluster;
