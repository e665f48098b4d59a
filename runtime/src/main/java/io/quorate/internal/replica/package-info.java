/**
 * Assembles the parts of a replica, and runs them in turns.
 *
 * <ul>
 *   <li>{@code LocalReplica} is the API. It passes the calls of clients and of the transport to the loop.
 *   <li>{@code ReplicaAssembly} creates the parts, and gives each one its collaborators.
 *   <li>{@code ReplicaLoop} begins the replica, orders the steps of each turn, and ends it.
 *   <li>{@code MessageRouter} passes the messages of other nodes to the parts.
 *   <li>{@code Pacing} decides when work waits for a larger batch, and when a thread or a node is woken.
 * </ul>
 *
 * <p>A new part gets its collaborators in its constructor, a line in the assembly, and its calls in the loop. If it
 * must stop the replica, it gets a {@code ReplicaControl}. A part with timed work belongs in both {@code ReplicaLoop.tick} and
 * {@code ReplicaLoop.isIdle}; otherwise a nap delays that work.
 *
 * <p>All parts live until the replica ends, except the {@code EpochRun} in {@code CurrentEpoch}. The state machine, the
 * waiting commands and the download of a snapshot therefore continue when an epoch ends.
 *
 * <p>Code that runs in each turn avoids iterators and capturing lambdas, because they would be allocated for each
 * command.
 */
package io.quorate.internal.replica;
