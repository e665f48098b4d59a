/**
 * Lets a command or a migration that throws fail alone. A replica returns to the entry before it, and skips it only when
 * the log says so. A success is answered without asking anybody, so a success wins, and only a failure needs agreement.
 *
 * <ol>
 *   <li>The applier throws a {@code Thrown}. The replica reports it to all members, and {@code Rewind} undoes the entry.
 *   <li>The leader asks its {@code Jury}, and appends a verdict. It is <em>applied</em> if any member has applied the entry.
 *       It is <em>failed</em> if the leader and a majority of the voters have thrown, and so has the origin of every entry from
 *       this one to the end of the log. Only an origin answers its commands, so these are all who could have acknowledged the
 *       entry, or anything that builds on it. An origin whose command follows the verdict meets the verdict first.
 *   <li>Once the verdict is decided and durable, the replica skips the entry, or applies it again. A second exception
 *       degrades it.
 *   <li>A replica that lags or starts applies an entry only when it would know a verdict on it ({@code LookAhead}). So a
 *       corrected release skips what the others have skipped.
 *   <li>The state counts the skipped entries, and each verdict has its ordinal. A replica whose count is too low at the
 *       verdict has applied the entry, and is degraded.
 * </ol>
 *
 * <p>An origin is one start of a node. One that closes or is degraded says which results it has given. One that has crashed
 * cannot, and the cluster waits until an operator waives its report ({@code admin skip}).
 *
 * <p>These invariants hold:
 *
 * <ol>
 *   <li>No replica skips an entry without a decided verdict, and none passes a verdict that contradicts its state.
 *   <li>Without {@code admin skip}, no answer to a command is ever contradicted.
 *   <li>No read, commit, snapshot or subscriber sees a part of the effects of a command.
 *   <li>If no entry can fail alone, none of this runs, and no entry or snapshot has another format.
 * </ol>
 */
package io.quorate.internal.verdict;
