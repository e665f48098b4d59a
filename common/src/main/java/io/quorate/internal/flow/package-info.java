/**
 * Flow control, which gives the properties under "Overload" in docs/reference/limits.md. Nothing can overtake an
 * entry of the log, so the log stays short, and requests wait where they can still be refused.
 *
 * <pre>
 * local callers ---------------------------&gt; Backlog --+
 * remote client: Backlog -&gt; SendWindow ---&gt; Backlog --+-&gt; FairQueue -&gt; SendWindow of the node -&gt; log
 * </pre>
 *
 * <h2>One window</h2>
 *
 * <p>All commands of a node pass one {@code SendWindow}, so the length of the log does not depend on the number of clients. This is
 * admission control at the node, as in CockroachDB. A session of a remote client uses the same class, only to keep its excess at home,
 * and so do the leader's due timers. Renewals of leases pass all windows. A window has two units:
 *
 * <ul>
 *   <li><b>Work</b> is the measured time of the state machine, estimated for each class of commands. Delay alone would not do: the slow
 *       commands of one caller would close the windows of all others.
 *   <li><b>Bytes</b> follow the delay, as the gradient limit of Netflix's concurrency-limits does. {@code ByteLimit} probes and drains like
 *       BBR, so that a latecomer does not take the queue of others for distance.
 * </ul>
 *
 * <h2>One rule for each queue</h2>
 *
 * <p>A {@code Backlog} never sends what cannot be answered in time. {@code AnswerTimes} says how long an answer takes, and a remote
 * client tells the node how long it still waits (deadline propagation). Like CoDel, a backlog tells a burst from a standing queue by
 * the time that requests have really waited. Only after a request was too late, and while more waits than fits into a deadline, it is
 * <em>overloaded</em>: it then refuses at once, and like FQ-CoDel only the classes with the most work waiting. That state expires by
 * itself, because a caller that answers each refusal with a new request never lets the queue run empty.
 * {@code StandingQueue} does the same for many small sources together. A client whose command
 * the node refuses is overloaded, too.
 *
 * <p>Reads need no window, because they are not in the log. They have backlogs and a {@code FairQueue} on the applier's lane, and take
 * turns with the commands, which run in chunks of about 100 ms.
 *
 * <p>A constant that concerns one class alone has its reason there.
 *
 * <table>
 * <caption>The constants</caption>
 * <tr><th>value<th>meaning<th>reason
 * <tr><td>250 ms<td>the <i>share</i>: the work in a window, and the longest turn of reads
 *     <td>the windows of five nodes take a quarter of the deadline; a shorter deadline shortens it. The distance is added, up to two shares
 * <tr><td>1/8<td>the cost of an unknown command, and the most for a batch or a light class
 *     <td>slow start: eight commands of 500 ms fit into a deadline, and a window of fast ones grows ninefold in a round trip
 * <tr><td>384<td>the commands of a class that was idle, and all commands beside a short lease
 *     <td>if they suddenly take 10 ms each, a lease of 10 s survives
 * <tr><td>3 ms<td>the distance up to which the last two rows hold; beyond it, they grow in proportion<td>a decision within one data centre
 * <tr><td>16,384, 1 s<td>the most samples of a class, and their half-life<td>enough for long links, and soon forgotten
 * <tr><td>32 KiB<td>the least limit on bytes<td>the nodes together then take 0.1 s of a link of 20 Mbit/s
 * <tr><td>3 MB/s, 1 MiB<td>the bandwidth that is assumed until a queue shows, and the most bytes for it<td>a long link is filled in its second round trip
 * <tr><td>100 ms<td>the time that a node's bytes may queue; a client's get two shares<td>a heartbeat waits behind the bytes of all nodes, and may take 450 ms
 * <tr><td>3/4, 2 s<td>the gain of a drain, and the time after which a delay counts as no queue
 *     <td>the gain is that of BBR; a disk that becomes slow is understood within a deadline
 * <tr><td>1/4<td>the bytes of a window that leave in one turn<td>the links to and from the leader then work side by side
 * <tr><td>1/2<td>the part of a deadline after which a command in the log closes the window<td>the commands behind it can still be answered in time
 * <tr><td>500 ms<td>the wait at a node above which a client narrows its window, by the square of the ratio
 *     <td>the wait then grows only with the cube root of the number of clients
 * <tr><td>1/2, 500 ms<td>the margin on the time of an answer, and its limit<td>two more nodes may fill their windows meanwhile
 * <tr><td>1 s<td>a pause in the answers, and the time after it without refusals<td>an election takes about as long
 * <tr><td>1/20<td>the part of a deadline for the way to the caller<td>it covers jitter and ticks; a client adds its round trip
 * <tr><td>1/5<td>the most of a deadline that a client reserves for an answer<td>the longest log fits into it, and the node judges the rest
 * <tr><td>1/5<td>the <i>period</i>: the part of a deadline that an overloaded backlog keeps<td>several shares, so the window never starves
 * <tr><td>7 periods<td>the time of an overload<td>twice that still leaves one of the four deadlines of a recovery
 * <tr><td>1/4<td>the work that goes to the lightest source<td>no request waits more than a third longer than in one common queue
 * <tr><td>1<td>the windows by which a source can be ahead or behind<td>an earlier burst is soon forgotten
 * <tr><td>1/32<td>the waiting work of a source that a standing queue spares<td>a hundred of them take less than a period
 * </table>
 */
package io.quorate.internal.flow;
