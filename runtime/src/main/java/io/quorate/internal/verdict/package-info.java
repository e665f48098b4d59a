/**
 * Lets a command or a migration that throws fail alone. The leader tries it first, and the log records the outcome before anybody
 * sees it. The rest of the replica knows only {@code FailingAlone}.
 *
 * <p>An entry is <em>open</em> while it needs a verdict and has none that is decided. Each switch of the version needs
 * one, and each command and timer while {@code failingAlone()} is in force. <em>Applied</em> says that all open entries up to an index
 * have worked. <em>Failed</em> says so for those before an index, and that the entry there has failed.
 *
 * <ol>
 *   <li>A replica applies an open entry only in a {@code Trial}, behind the closed {@code StateGate}. It withholds the answers, and
 *       neither commits nor takes a snapshot.
 *   <li>The leader tries one chunk at a time, and only if its log has no undecided verdict ({@code Trials}). The entries need not be
 *       decided: the verdict follows them in the log, so it cannot be decided without them. It shares their write ({@code Pacing}).
 *   <li>When decided verdicts cover a trial, it is confirmed. If an entry throws, if the log says something else, or if no verdict
 *       comes, {@code Rewind} undoes the whole trial.
 *   <li>All other entries are applied as the verdicts say. A failure is skipped without a call. An exception at a success degrades
 *       the replica.
 *   <li>A leader that is in a long entry first gives its verdict on the entries before it. It then asks the followers to try that
 *       entry, too ({@code LateVerdicts}), and hands over to one that has ({@code LaggingLeader}).
 *   <li>Nobody has seen an open entry, so the leader may also let it fail for an operator ({@code OpenEntrySkips}), or refuse it because
 *       its caller's failures take too much time ({@code FailureShares}).
 * </ol>
 *
 * <p>These invariants hold:
 *
 * <ol>
 *   <li>No answer, read, commit, snapshot or subscriber sees an open entry, or a part of the effects of a command.
 *   <li>No answer is ever contradicted, whatever throws where.
 *   <li>No rule names the origin of a command, so no fault of a minority needs an operator.
 *   <li>If no entry can fail alone, none of this runs, and no entry or snapshot has another format.
 * </ol>
 *
 * <h2>Before the marker</h2>
 *
 * <p>Release 0.3.0 has logged a verdict only for an entry that had thrown. The rules above therefore begin at the <em>marker</em>, and
 * earlier entries are applied without a trial.
 *
 * <ol>
 *   <li>A leader appends the marker as soon as the application needs it. Commands that can fail alone wait until the marker is decided
 *       ({@code MarkerWait}).
 *   <li>An earlier entry with the verdict <em>failed</em> is skipped, so a replica does not apply an entry while its verdict may be on the
 *       way ({@code UnmarkedEntries}).
 *   <li>The state counts the skipped entries, and each failure has its ordinal. A replica whose count is too low has applied a failed
 *       entry, and is degraded.
 *   <li>An earlier entry that throws without a verdict degrades the replica, because it may have been acknowledged. Only an operator can
 *       let it fail ({@code UnmarkedSkips}).
 * </ol>
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 *   <li>A node holds each failure in the heap from the arrival of its entry until the next snapshot or commit after it.
 * </ul>
 */
package io.quorate.internal.verdict;
