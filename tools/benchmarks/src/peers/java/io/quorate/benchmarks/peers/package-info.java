/**
 * Other implementations from their released artifacts, with the same driver. Only built with {@code -Ppeers}.
 *
 * <p>Each candidate syncs before it acknowledges, regardless of its default. The run checks this with strace before it
 * measures.
 *
 * <p>Each adapter explains the settings that it changes. Many limits of the peers count entries, so most adapters have
 * other settings for commands of 4 KiB or more ({@code Payload}). The candidates still differ in these ways:
 *
 * <ul>
 *   <li>Etcd also stores each value in its database, whereas the others only update a hash, and its client does not keep
 *       the order of in-flight commands. Its replicas always run in three processes, whose CPU time is counted, but not
 *       their memory. A read is a linearizable {@code KV.get} that counts one key.
 *   <li>Reads of jgroups-raft are left out: when no commands are in flight, its leader answers without waiting for a
 *       majority.
 *   <li>MicroRaft has no sockets, so it runs neither with a delay nor in the failover benchmark.
 *   <li>Aeron Cluster uses UDP, so it cannot run with a delay. Its failover pause includes the time that a client takes to
 *       connect to the new leader, and that benchmark leaves three {@code /dev/shm/quorate-bench-aeron-*} directories
 *       behind.
 * </ul>
 */
package io.quorate.benchmarks.peers;
