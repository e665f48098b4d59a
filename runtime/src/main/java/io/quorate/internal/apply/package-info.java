/**
 * Moves decided entries to the applier and to subscribers.
 *
 * <p>{@code Feeder} cuts the decided log into chunks, and {@code ApplierTasks} runs one at a time on the applier's
 * lane. The result comes back as one {@code AppliedChunk}, which the loop hands to reads, clock, timers, versions and
 * subscriptions. {@code ApplyPipeline} puts snapshots between the chunks.
 *
 * <h2>Subscriptions</h2>
 *
 * <p>{@code Subscriptions} reads the applied commands from the log, in blocks, and passes each block to a thread of the
 * subscriber. The log contains some commands twice, and it contains only the numbers of timers. Therefore,
 * {@code Applier} reports each index at which it has applied another command than the log contains, or none.
 * {@code AppliedCommands} keeps these exceptions in memory. They are not part of snapshots, so after a restart, a
 * subscription can begin at the snapshot of the start.
 *
 * <p>A downloaded snapshot moves the beginning of the log, as soon as the core continues from it. A subscriber finishes
 * the block that it has. If it is then before the index of the snapshot, it gets {@code Subscriber.behind}, and its
 * subscription ends. A subscriber at that index or after it continues. {@code Subscriptions.jumped} does the same for
 * the snapshot of the start, although the log may reach further back.
 *
 * <h2>A timer</h2>
 *
 * <p>{@code Timers} keeps only the due time of each timer, on one of the two clocks of {@code ClusterTime}. The loop
 * learns the earliest ones from {@code AppliedChunk}. Only the leader knows the present time between two stamps.
 *
 * <ol>
 *   <li>Every replica, when it applies the command that sets the timer: {@code Context.after} -&gt;
 *       {@code Timers.after}.
 *   <li>The leader, when the timer is due: {@code DueTimers.turn} -&gt; {@code RequestExchange.fire} -&gt;
 *       {@code LeaderIntake.appendStamp}. The log first contains the time, and then the number of the timer.
 *   <li>Every replica: {@code Applier.apply} -&gt; {@code Timers.take} -&gt; the command of the timer.
 * </ol>
 *
 * <p>Without commands, {@code IdleStamps} writes a time stamp after an election, when a voter ends, and every 10 s
 * while timers wait.
 *
 * <h2>Versions of the application</h2>
 *
 * <p>The application has versions of its own. Members report the newest one that they know ({@code ProgressReport}). When all
 * members have it, the leader writes the switch to the log ({@code VersionSwitch}). A replica sends a command of this
 * version only after it has applied the switch. The command therefore follows the switch in the log, also after a
 * change of the leader.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 *   <li>Only the leader fires timers. If its state machine has failed or hangs, timers wait until another voter takes
 *       over.
 *   <li>After a restart of all nodes, commands wait until the leader has replayed its log. After any other leader
 *       change, commands can overtake an application's very first {@code at} timers.
 *   <li>If a member is down before a version switch, a command of the new version waits up to 2 s for its report, once
 *       per node and switch. That node's other commands wait behind it.
 *   <li>If the leader knows only two clocks, {@code context.date()} follows the earlier one. A single voter has only
 *       its own clock.
 *   <li>After a start, a node replays the entries after its newest snapshot. While commands keep arriving, it reads at
 *       most 1 MiB of these entries between two syncs, so with slow syncs, an {@code admin snapshot} before the restart
 *       helps.
 *   <li>If an application declares events in a later version, a new cluster whose members all have that version applies
 *       no command or timer before the switch. While a stopped member delays the switch, commands are {@code Dropped}.
 * </ul>
 */
package io.quorate.internal.apply;
