/**
 * A replicated key-value store for Redis clients.
 *
 * <p>Replicas write a {@link io.quorate.examples.kv.KvCommand} to their logs, or several as one
 * {@link io.quorate.examples.kv.KvTransaction}.
 * {@link io.quorate.examples.kv.KvStore} applies it on every node. The {@link io.quorate.examples.kv.Reply} goes to the
 * client that sent the command. {@link io.quorate.examples.kv.KvNode} runs a node with its Redis server. The package
 * {@code redis} contains the Redis protocol.
 */
package io.quorate.examples.kv;
