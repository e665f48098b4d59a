/**
 * Implements {@link io.quorate.testkit.sim.LifeSearch}. Faults hide where two features meet, such as a protocol change and a
 * new member, or a restore and a client, so this search lets all of them meet. {@code LifePlan} chooses a seed's features and
 * two to seven steps, and {@code Life} runs them. Give a new feature an {@code Ingredient} and an oracle here, instead of its
 * own search.
 *
 * <h2>Ingredients</h2>
 *
 * <dl>
 *   <dt>The service
 *   <dd>State in memory or stored, small or large; three releases, with new types and with migrations, one of which throws;
 *       commands that throw, always or until a correction, often for the first time just before a fault or a restart; {@code
 *       failingAlone()} in all releases, only in the first, or in none; timers; three classes of events with short retentions; a
 *       part with shared lists, and {@code coordination} within it; tight limits; a cluster that has grown from one node.
 *   <dt>Its users
 *   <dd>Local and remote clients of each release; sessions with tokens; slow queries; watches; reports; subscribers; event
 *       consumers, which pause and resume in another process; lock holders; a caller that sends three times too much.
 *   <dt>Its operator
 *   <dd>Changes of voters, learners, addresses, quorums, leader and protocol; replacements; the autopilot, and roll-outs that
 *       replace every machine with an empty one; rolling upgrades and rollbacks; the move to a database; check, backup, restore
 *       and recovery; a restored copy at an address that the clients use.
 *   <dt>Trouble
 *   <dd>Distant machines; faults of processes, disks, links and clients; crashes, whose connections close, and dead machines;
 *       half-alive members, which are deaf, mute, cannot be dialled, hang, or restart in a loop; a member whose state machine is
 *       2 to 50 times slower; a member with a full heap, which is degraded and pauses; machines that are absent for up to 65 s;
 *       old directories and replaced processes that run; an old majority beside a recovered cluster; an unrelated cluster with
 *       the same name; a lost disk; a second operator; a cancellation.
 * </dl>
 *
 * <h2>What the search demands</h2>
 *
 * <ul>
 *   <li>After each turn of a node: the simulator's checks, such as agreement, durability and a truthful status.
 *   <li>After each step: every change has ended, and every current member decides a command. A change without trouble succeeds.
 *   <li>Without a fault or the autopilot: every operator step succeeds at its first attempt, raises no false health state, and
 *       pauses no write for 3 s. Migrations, disasters and restarts of a voter that the quorum needs may pause writes.
 *   <li>For a command that throws: if its caller is told that it has failed or was dropped, no process ever shows it. If any
 *       process has shown it, it never fails. The operator restarts a replica that has thrown at a success, with the correction.
 *   <li>The operator helps such a command to end only if the leader's health names a trusted process that has really ended, or is
 *       absent. No member may report {@code SERVING} after 5 s of that. The operator rolls out the correction, or runs {@code
 *       admin skip} if no process has shown the command.
 *   <li>Beside a half-alive member: the other members serve without help, including during the next steps.
 *   <li>Beside a slow or degraded member, under a load that the others can carry: after at most 15 s, their commands are decided
 *       within a second, and no timer is more than a second late. No operator helps, and the leader changes at most three times.
 *   <li>During and after a membership change with unfit nodes (degraded, restarting, slow, on an older release, loading,
 *       downloading, or without links to each other): some member decides commands within 5 s, and no operator helps. A refusal
 *       names an unfit node, and the request succeeds after the cure. A load or download is never refused. The exception is a
 *       slow node that gets its vote before it has begun to lag.
 *   <li>During an overload: no command from another member's caller ends as {@code Unknown}. After trouble or a slow query, such
 *       commands are decided again, although the overload continues. The overload alone does not change the leader.
 *   <li>After the last step: all machines fail, and only a smallest quorum returns, if possible of nodes that do not know each
 *       other. It serves, and accepts a new node. The presets {@code clients} and {@code autopilot} leave this out.
 *   <li>After a restore or a recovery: the missing entries are exactly those that {@code docs/disaster.md} calls lost. Old nodes
 *       are refused, and clients continue with the new history. The operator restarts clients only where that page says to.
 *   <li>Beside a restored copy, an old majority or an unrelated cluster with the same name: no client sends a request there.
 *   <li>After the loss of a disk: the empty node forms no second cluster, even if its file names only itself.
 *   <li>After a roll-out that stops each node gracefully as soon as a successor is ready: the new nodes have all writes, and serve.
 *   <li>For each consumer: it gets exactly the events that the commands have reported to {@code EventOracle}, in order. It is told
 *       of a loss only beyond the retention or after lost history.
 *   <li>At the end: each call has ended, the answers are linearizable, all timers have fired, each consumer has caught up, the
 *       states are equal, and the autopilot is idle. Once the processes that have thrown are restarted, the log trusts all members'
 *       processes again, unless a release calls {@code failingAlone()}.
 * </ul>
 */
package io.quorate.testkit.internal.life;
