/**
 * The connections to other nodes, and what these nodes report of themselves.
 *
 * <p>{@code AddressBook} decides which process each name stands for, and where it listens. {@code PeerConnections} dials
 * those, and {@code ConnectedNodes} knows which of them have answered.
 * {@code PeerReports} keeps their reports. {@code PeerReleases} knows which release of Quorate they run, and
 * {@code IncompatiblePeers} reports the members that the handshake refuses for their release or their credentials.
 *
 * <p>An address does not identify a node. Before a change gives a member a new address, the runtime dials it
 * ({@code Transport.probe}). The change is refused unless the same node with the same incarnation answers.
 *
 * <p>A node dials the addresses in the configuration. If it does not reach a member there, it probes other
 * addresses ({@code AddressSearch}). It connects there only if the member itself answers. Then it asks the leader
 * to adopt the new address ({@code ChangeDriver.adopt}). In this way, a cluster finds itself again after all nodes have
 * moved.
 *
 * <p>If a moved node restarts before it has written anything, a member that has missed the move may keep the old process.
 * {@code update-address} forces the moved node to write.
 *
 * <p>A replica that halts because its log differs keeps its decided entries. If the others are in a new epoch, it first drops the
 * trailing entries that it does not know to be decided.
 */
package io.quorate.internal.peers;
