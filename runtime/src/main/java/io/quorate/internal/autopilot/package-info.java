/**
 * Lets the leader do what an operator would do, one change at a time. Cores, log entries and snapshots know nothing of it.
 *
 * <table>
 * <caption>The parts</caption>
 * <tr><td>{@code Profiles}<td>tells the zone, the priority and the links of this node, and keeps those of the others
 * <tr><td>{@code MemberWatch}<td>counts for how long each member has been usable or not, and makes a {@code Situation} of that
 * <tr><td>{@code Rules}<td>the pure function from a situation to the next steps. Begin here
 * <tr><td>{@code Autopilot}<td>takes the first step on the leader, and pauses one that was refused
 * <tr><td>{@code Readiness}<td>keeps a new node from being ready before the cluster can lose another voter
 * <tr><td>{@code VoteHandover}<td>gives the vote of a closing node to a standby
 * <tr><td>{@code Outlook}<td>tells operators what happens next
 * </table>
 *
 * <p>These invariants hold:
 *
 * <ol>
 *   <li>Each step is an ordinary change, which the planner and the policy judge. Safety never depends on the counters.
 *   <li>No step lowers the number of nodes or zones that may fail. Only a successor that waits reduces the voters, by a dead one.
 *   <li>It acts only with a quorum. It never forms, recovers or restores a cluster.
 *   <li>When faults end, it reaches the wanted number of usable voters if enough nodes work, and then rests.
 *   <li>No plan is stored. Each step is useful alone, so the next leader continues from the configuration.
 * </ol>
 *
 * <p>The rules have these limits:
 *
 * <ul>
 *   <li>The autopilot does not replace a voter whose link works half the time. It also keeps a degraded or hung voter if replacing
 *       it would make a zone outage more dangerous.
 *   <li>To replace a voter with a node of the same name or address, the autopilot first removes the voter. If the leader changes
 *       before the node is added, the node gets a vote only if there are fewer voters than {@code autopilot.voters}.
 *   <li>The autopilot adds and promotes only nodes that set {@code autopilot.voters}. If the files differ, the leader's
 *       {@code voters} and {@code replace-after} apply.
 *   <li>With flexible quorums, the autopilot does not change the voters.
 * </ul>
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>A preferred node that has lagged as the leader leads again about ten seconds after catching up, or up to ten
 *       minutes later if the load stays high. A node that remains too slow for the load stays a follower.
 * </ul>
 */
package io.quorate.internal.autopilot;
