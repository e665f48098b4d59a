/**
 * The connections to other nodes, and what these nodes report of themselves.
 *
 * <p>{@code PeerConnections} decides which nodes to dial, {@code ConnectedNodes} knows which of them have answered, and
 * {@code PeerReports} keeps their reports. {@code PeerReleases} knows which release of Quorate they run.
 *
 * <p>An address does not identify a node. Before a change gives a member a new address, the runtime dials it
 * ({@code Transport.probe}). The change is refused unless the same node with the same incarnation answers.
 *
 * <p>A node dials the addresses in the configuration. If it does not reach a member there, it also probes the address
 * in its settings ({@code AddressSearch}). It connects there only if the member itself answers. Then it asks the leader
 * to adopt the new address ({@code ChangeDriver.adopt}). In this way, a cluster finds itself again after all nodes have
 * moved.
 */
package io.quorate.internal.peers;
