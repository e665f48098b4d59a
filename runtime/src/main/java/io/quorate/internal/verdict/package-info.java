/**
 * Lets a command or a migration that throws fail alone: it has no effect on any replica, and the cluster goes on. The rest of the
 * replica knows only {@code Judgement}.
 *
 * <p>A replica that has answered a command and died may have run another build, so its survivors cannot tell what it has said. There
 * are two ways to rule that out. Under <em>verdicts</em>, the leader tries each entry first, and the log records the outcome before
 * anybody sees it. Under <em>trust</em>, each replica answers alone, and a command fails only if it has thrown on all of them. Trust
 * costs nothing, but a failure needs every node. So a cluster uses it until its first failure, and then uses verdicts until the
 * correction is rolled out.
 *
 * <h2>Trust</h2>
 *
 * <ol>
 *   <li>A {@code Trust} entry lists the processes that may apply the following commands and timers without a verdict. All others follow
 *       verdicts. The list is replicated state, and the entry is a chunk of its own. A failed command empties the list.
 *   <li>A trusted process that throws closes the {@code StateGate}, rewinds, and tells the fact {@code THREW}. It never applies a command
 *       without a verdict again.
 *   <li>The leader may fail or refuse a command only if every process on the list in force there has told {@code THREW} at or before it
 *       ({@code TrustedProcesses}). This rule alone carries the safety. If such a process is lost, the cluster waits for a corrected
 *       release, or for an operator who accepts the risk ({@code OpenEntrySkips}).
 *   <li>A success anywhere wins. A leader logs it for the processes that follow verdicts ({@code LoneSuccesses}).
 *   <li>A leader names itself and each usable member. It names nobody while a member tells {@code THREW}, within a minute of a failure, or
 *       with {@code failingAlone()} ({@code TrustEntries}).
 * </ol>
 *
 * <p>Until the first such entry, commands fail alone only if the release or the remembered types have {@code failingAlone()}. A state that
 * cannot be undone gets an entry with the rule {@code STOP}, under which an exception degrades the replica.
 *
 * <h2>Verdicts</h2>
 *
 * <p>An entry is <em>open</em> while it needs a verdict and has none that is decided. Each switch of the version needs
 * one, and so does each command and timer in a process that is not trusted. <em>Applied</em> says that all open entries up to an index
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
 *   <li>If nobody has seen an open entry, the leader may also let it fail for an operator ({@code OpenEntrySkips}), or refuse it because
 *       its caller's failures take too much time ({@code FailureShares}).
 *   <li>A timer that fails stays in the state, unless the application has {@code failingAlone()}. The leader fires it again under a
 *       verdict ({@code TimerRetries}).
 * </ol>
 *
 * <p>These invariants hold:
 *
 * <ol>
 *   <li>No answer, read, commit, snapshot or subscriber sees an open entry, or a part of the effects of a command.
 *   <li>No answer is ever contradicted, whatever throws where.
 *   <li>No rule names the origin of a command, so while nobody is trusted, no fault of a minority needs an operator.
 *   <li>What a successful command does follows from the log, whether its process is trusted, tries it, or replays it.
 * </ol>
 *
 * <h2>Failures that pile up</h2>
 *
 * <p>An undo in memory loads a snapshot, so a few failures a second would take all of the leader's time. From the first {@code Trust}
 * entry on, one undo serves all failures in the log ({@code Probes}).
 *
 * <ol>
 *   <li>If failures are costly, and one has waited behind earlier ones, the leader first runs the following entries on the spoiled state, for a limited time.
 *       This {@code ProbeRun} shows nothing, and ends before the next switch, check or {@code Trust} entry.
 *   <li>The leader appends a {@code Drop} with the commands that have thrown there. They end as {@code Dropped}, and never as failed,
 *       because the spoiled state may be the cause. Like a failure, a drop needs commands that no trusted process can have shown.
 *   <li>A dropped command of a remote client uses up its sequence, so the later commands of that session go on. The session keeps the
 *       drop like a result. An explicit session allows no gaps, so it repeats the command until a trial judges it. The entry of a
 *       command tells the two apart: only the former has a deadline.
 * </ol>
 *
 * <h2>Before the marker</h2>
 *
 * <p>Release 0.3.0 has logged a verdict only for an entry that had thrown. The rules above therefore begin at the <em>marker</em>, and
 * earlier entries are applied without a trial.
 *
 * <ol>
 *   <li>The first {@code Trust} entry acts as the marker. If {@code failingAlone()} or a migration needs one earlier, a leader appends
 *       it, and commands that can fail alone wait until it is decided ({@code MarkerWait}).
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
