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
 */
package io.quorate.internal.autopilot;
