/**
 * The remote client. {@code ClientCore} decides everything, and has no threads, clock or sockets of its own: calls, frames
 * and ticks are its inputs. {@code DialerNetwork} runs it on real connections, and the simulator in virtual time.
 *
 * <table>
 * <caption>The parts of the core, which its lock guards</caption>
 * <tr><td>{@code NodeContact}, {@code NodeChoice}<td>keep a connection to one node that serves, and choose the next one
 * <tr><td>{@code Obstacles}, {@code Failback}<td>know why none serves, and lead back to the given addresses
 * <tr><td>{@code ClusterHistory}<td>decides which cluster the client follows, and notices when that has lost history
 * <tr><td>{@code Claim}, {@code Succession}<td>tell if another cluster is a successor, and if the own one is gone
 * <tr><td>{@code NodeLink}, {@code NodeRoom}<td>number the requests of one connection, and keep them within the memory of the node
 * <tr><td>{@code Uploads}<td>sends large requests in pieces
 * <tr><td>{@code CommandStream}<td>sends the commands of a session in order, and repeats them
 * <tr><td>{@code ImplicitSession}, {@code RemoteSession}<td>the session behind {@code propose}, and those with tokens
 * <tr><td>{@code RenewalSession}<td>lets the renewals of leases pass all other requests
 * <tr><td>{@code RepeatedCalls}, {@code Queries}<td>repeat queries, watches, subscriptions and openings, which need no order
 * </table>
 *
 * <p>Every command uses a session, also for the sake of order: after a move to another node, an old command may still wait
 * in the first one. The session bars it as soon as a later command says that the client has given it up.
 *
 * <p>Only a node can tell that older directories were put back: it compares the index and the {@code Era} that the
 * client has seen with its own log. A node knows the eras only since the snapshot from which it has started, and it
 * lacks the mark of the era that contains this snapshot. So a client can miss the loss, for instance if it stays away
 * while its node passes that index, takes a snapshot and restarts. Operators therefore restart all clients after they
 * have put back older directories (docs/disaster.md).
 *
 * <p>Code of the application never runs under the lock. Callers encode before they take it, and callbacks decode.
 */
package io.quorate.client.internal;
