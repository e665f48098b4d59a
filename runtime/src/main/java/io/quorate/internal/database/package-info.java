/**
 * The rules for a state in a database. Only {@code replica} uses this package: {@code StoreCheck} at the start, and then
 * {@code DatabaseHome}. Most other parts see only the interfaces of {@code StateHome}.
 *
 * <p>A commit of a {@code Store} is a snapshot without a body. {@code Committer}, in the package {@code state}, writes the
 * runtime's own state into the transaction of the application. That state is called the position. These invariants hold:
 *
 * <ol>
 *   <li>A database has exactly the effects of the log up to its position, or the position marks it as incomplete.
 *   <li>The position is never beyond the durable log: {@code DatabaseCommits.hold} gives the applier only entries that are
 *       on disk.
 *   <li>The log begins at or before the position, or at or before a snapshot on disk.
 *   <li>No commit follows a failure of the state machine or the store.
 *   <li>A report sees exactly one commit, at or after its read index. No command waits for its view, and its failure never
 *       degrades the replica.
 * </ol>
 *
 * <ul>
 *   <li>{@code StoreCheck} compares the position with the log at each start.
 *   <li>{@code CommitTimes} decides when a commit is due, and {@code DatabaseCommits} carries it out.
 *   <li>{@code Reports} asks for early commits, and runs reports on views of them.
 *   <li>{@code DatabaseRetention} decides which entries the log keeps for other members.
 *   <li>{@code DatabaseSnapshots} exports and imports the database, with {@code StoreTraffic}, and has it read for a check.
 * </ul>
 *
 * <p>Note these rare cases:
 *
 * <ul>
 *   <li>A replica applies an entry only once it is on the replica's own disk, so a slow disk delays that node's
 *       answers.
 * </ul>
 */
package io.quorate.internal.database;
