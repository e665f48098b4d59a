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
 */
package io.quorate.internal.flow;
