/**
 * Flow control, which gives the properties under "Overload" in docs/reference/limits.md. Nothing can overtake an entry of the log, so
 * the log stays short, and requests wait where they can still be refused.
 *
 * <ol>
 *   <li>A remote command waits in the {@code Backlog} of its client. Answers free the client's {@code SendWindow}, and move it on.
 *   <li>At the node, a command waits in the {@code Backlog} of its source: a remote client, or all local callers. A {@code FairQueue}
 *       chooses the next source whenever the node's one {@code SendWindow} has room. Renewals of leases do not wait.
 *   <li>The window holds a quarter of a second of <em>work</em>, which returns when commands are applied. A {@code ByteLimit} counts
 *       the bytes until they have crossed the links, and a much wider one until they are applied. That one stays within the log cache.
 *   <li>A read waits only for the applier, where it takes turns with the commands.
 * </ol>
 *
 * <p>A request that can no longer be answered in time ({@code AnswerTimes}) is refused instead. Only after that has happened, a
 * {@code Backlog} or a {@code StandingQueue} refuses early. Each rule has a unit test that shows why it exists.
 *
 * <p>The manual lists the main limits of these properties. The rarer ones are:
 *
 * <ul>
 *   <li>A refusal can take until the deadline. In rare cases, a few requests that would have fitted are refused, even after the
 *       overload.
 *   <li>Busy nodes get equal shares of the capacity, and a node's queries get as much time as the commands. Alongside other heavy
 *       callers, your work must meet its deadline with that share.
 *   <li>If disk bandwidth is the bottleneck, about a tenth of the applied commands can end as {@code Unknown}. With slow syncs, a
 *       single remote client that sends far too many large commands may use only 70 % of a link.
 *   <li>Each busy node keeps at least one command in the log. If these commands together take longer than the deadline, they end as
 *       {@code Unknown}.
 *   <li>If a node fails or is removed during an overload, in-flight commands can end as {@code Unknown}, including those of clients
 *       with few requests.
 *   <li>Nodes adapt to longer round trips within seconds. If only one of several busy nodes is affected, it can stay limited to its
 *       share of about 250 KB per round trip (150 KB with five voters). A remote client whose round trip grows beyond 500 ms can be
 *       refused.
 *   <li>If the leader role slows down every node, the leadership settles after a few transfers. That leader can fall behind under
 *       overload, and its timers then fire late. Extra work that starts more than 10 s after a node takes over looks like a slow
 *       node, so the transfers continue.
 *   <li>While commands need verdicts, a leader with a slow state machine slows them all down until it transfers the leadership
 *       to a faster voter. With a database and 1.5 s syncs on all nodes, almost nothing is decided in time, and only faster disks
 *       help.
 *   <li>While anyone holds a lease shorter than a minute, each node keeps at most 384 commands in flight in the log, or more if
 *       decisions are slow. This limit applies per node, not per caller, so twenty busy clients get much lower throughput than
 *       without the lease.
 * </ul>
 */
package io.quorate.internal.flow;
