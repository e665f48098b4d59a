/**
 * Forms a cluster from empty directories, and decides which start of a directory may take part.
 *
 * <h2>First start</h2>
 *
 * <p>A node with an empty directory tells all members in its file that it is empty ({@code ClusterFormation}). If all
 * of them are empty, too, the node with the lowest name creates the first configuration. Each node stores the
 * configuration before it takes part. A new directory that learns of an earlier cluster forms no other one, and tells
 * the other new directories. A cluster that has left its first machines keeps probing them for that ({@code SecondCluster}).
 *
 * <p>A lost directory cannot return as a voter by accident. The new directory has another incarnation, and frames count
 * only for one name and one incarnation.
 *
 * <h2>Copied directories</h2>
 *
 * <p>Only one start of each directory counts at a time. {@code StartGuard} decides this for the other nodes. A new
 * start counts under two conditions:
 *
 * <ul>
 *   <li>The previous address is answered by the new start itself, or by no node for 3 s. Before the first write, the
 *       address in the configuration or in the settings takes the place of the previous one.
 *   <li>The new start has all writes that were reported.
 * </ul>
 *
 * <p>{@code DirectoryCheck} connects it to the replica, together with {@code StartAdmission}. That class lets a started
 * replica wait until the reachable members accept it, also after its first start. Without a possible quorum, the
 * replica takes no part. Otherwise, an outdated process could write beside a member that is cut off, and this member
 * would later refuse the newest directory. These classes are part of the runtime, so every protocol is protected. The
 * transport keeps one connection for each start, and decides nothing.
 *
 * <h2>Types</h2>
 *
 * <p>A member that accepts a start sends its types in the same frame, so a replica knows those of a quorum before it applies
 * anything. {@code TypeAgreement} compares them with its release:
 *
 * <ul>
 *   <li>If they are types that the member remembers, a release that this directory has never run halts.
 *   <li>If the member is only starting with them, the two do not accept each other. A release needs a quorum of its own.
 *   <li>If both directories have run their release, neither is known to be right, and both report it in their health.
 * </ul>
 *
 * <p>A directory stores the types of a release only when it takes part, so that a refused release cannot lock out the right
 * one. It also stores those of the other members, because its log gets their commands.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 *   <li>If all first members start with empty directories, they listen for the members of an earlier cluster before
 *       they form a new one: for a second, or for 3 s if there is only one. They miss these members if those are down
 *       or cut off, do not know the new addresses, or have a {@code redial-max} above 2 s.
 *   <li>If a moved node's old process decides something together with members that have missed the move, they refuse
 *       the moved node permanently.
 *   <li>Members remember the last 64 removed nodes. If a node that was removed before these is briefly down, a copy can
 *       take its place.
 *   <li>With {@code storage = memory}, a new cluster forms about 3.5 s after all of its first members have started, or
 *       later if {@code transport-tcp.redial-max} is above 2 s. The delay gives a surviving member time to make
 *       contact.
 * </ul>
 */
package io.quorate.internal.join;
