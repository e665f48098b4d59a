/**
 * Assembles the parts of a replica, and runs them in turns.
 *
 * <ul>
 *   <li>{@code LocalReplica} is the API. It passes the calls of clients and of the transport to the loop.
 *   <li>{@code ReplicaAssembly} creates the components, gives each one its collaborators, and lists them.
 *   <li>{@code ReplicaStart} leads the replica into its first epoch, and into each later one.
 *   <li>{@code ReplicaLoop} orders the steps of each turn, and ends the replica.
 *   <li>{@code MessageRouter} passes the messages of other nodes to the components that have registered for them.
 *   <li>{@code Pacing} decides when work waits for a larger batch, and when a thread or a node is woken.
 *   <li>{@code QuickFailover} hurries the election when the process of the leader has ended.
 * </ul>
 *
 * <p>A new component implements {@code Component}, and the assembly creates and lists it. That gives it ticks, messages, a note
 * in the health, and an end. If it must stop the replica, it gets a {@code ReplicaControl}. While it has timed work, it must
 * not be idle, or a nap delays that work.
 *
 * <p>All parts live until the replica ends, except the {@code EpochRun} in {@code CurrentEpoch}. The state machine, the
 * waiting commands and the download of a snapshot therefore continue when an epoch ends.
 *
 * <p>Code that runs in each turn avoids iterators and capturing lambdas, because they would be allocated for each
 * command.
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>The voters wait longer for a leader that has recently been slow to answer. If they have replaced a leader that
 *       was only paused, they use the ordinary timeouts for the next ten minutes.
 *   <li>Under Raft, a paused leader that returns during the election can cost an ordinary election timeout.
 *   <li>With many groups on few cores, most of the startup time goes to the JIT compiler. Stopping tiered compilation at
 *       level 1 roughly halves that time, but leaves only about 40 % of the peak throughput, and makes TLS so slow that
 *       very large commands can cause an election.
 * </ul>
 */
package io.quorate.internal.replica;
