/**
 * Tests the two promises in {@code CONTRIBUTING.md}: programs that follow the baseline's documents keep working, and
 * whatever users stored with any release still opens. This page explains what each test checks, what to do when it fails,
 * and how to give a format a new version.
 *
 * <h2>The baseline</h2>
 *
 * <p>The tests build the latest release from the git history ({@code Baseline}), and cache its jars in
 * {@code .quorate/baselines}. Without the history they are skipped, except under {@code .ci/run}.
 *
 * <h2>Documented names (package {@code programs})</h2>
 *
 * <p>{@code PublishedApiTest} checks the current build for source and binary compatibility with the baseline's documented
 * types and members, which {@code PublishedTypes} defines. A new interface method needs a default implementation. A
 * documented record cannot gain a component, nor a sealed type a subtype. Enums may grow.
 *
 * <p>{@code OfferedItemsTest} compares settings and their defaults, commands, flags, exit codes, JSON fields, metrics
 * and HTTP routes with the resource {@code offered-to-programs.txt}, and that list with the baseline's. Add the lines that
 * the test prints for new items. A new command that prints JSON needs a step in {@code OperatorTour}.
 *
 * <p>If either test reports a break, restore the name. If users gain from the break, list it in the resource
 * {@code deliberate-breaks.txt} instead, and repeat its upgrade step in the release notes. List changes of documented
 * behaviour there too, although no test can find them.
 *
 * <h2>Beside the baseline (package {@code data})</h2>
 *
 * <p>These tests run the baseline's real code alongside the current build:
 *
 * <ul>
 *   <li>{@code RollingUpgradeTest}, {@code KvUpgradeTest}: the baseline's processes are replaced one by one.
 *   <li>{@code DroppedFailingAloneTest}: {@code bank} and the tutorial drop {@code failingAlone()}, and new nodes replay their logs.
 *   <li>{@code SwitchToSecretTest}: a baseline cluster without TLS switches to a secret and back, and a secret is rotated,
 *       without a failed write.
 *   <li>{@code SameLogTest}: the current build replays the baseline's log, with the same results and the same state. It
 *       then leads and writes in a mixed cluster, and its node is rolled back. {@code SameSnapshotsTest} compares snapshots.
 *   <li>{@code ReleasedDataTest}: the baseline opens the directories and backups of the current build. It refuses those
 *       that follow the first trust entry.
 *   <li>{@code ReleasedClientTest}: remote clients work with nodes of the other build.
 *   <li>{@code NewRulesUpgradeTest}, {@code UpgradeDuringChangeTest} (deep): an upgrade also adds a migration and
 *       {@code failingAlone}, or interrupts a membership change.
 * </ul>
 *
 * <p>The first trust entry follows the upgrade of the last member, and ends the way back. A test that rolls a node back
 * therefore leaves one member on the baseline.
 *
 * <p>Most of them run the package {@code data.program}, which is compiled against the baseline. The reading process runs a
 * corrected application, so a build that ignores a verdict applies the command and fails the test.
 *
 * <p>If {@code SameLogTest} fails, an entry that users may have in their logs now has a different effect. Restore the
 * old effect, and put the new behaviour in a new command or behind a new version. Before you change how entries are
 * applied, add the situation to {@code CoordinationScript}, {@code SqlScript} or {@code FailedEntries}. The test also
 * fails if the baseline has a {@code coordination} command that is missing from its log.
 *
 * <h2>Stored samples of every release</h2>
 *
 * <p>{@code system-tests/src/test/samples} has an archive of what each release's real code has written: the directories of
 * killed nodes, databases, backups, and the answers that the release gave. {@code StoredSamplesTest} opens them without
 * the git history, in the suite {@code processes}. A sample never changes, so if it no longer opens, restore its reader.
 * After a release, {@code StoredSamplesWriter} writes its archive.
 *
 * <h2>Formats (package {@code data.formats})</h2>
 *
 * <p>The resource {@code compatibility/recorded-bytes.txt} holds a sample of everything that is stored or sent, under
 * the versions of its formats. {@code RecordedBytesTest} fails if these bytes change without a new version, if the
 * current build cannot read a sample, or if a committed line is changed or removed. Only a message that the baseline does not send may go. Bytes that have no version of their
 * own ({@code []}) must never change: add a new kind with a new sample instead.
 *
 * <h3>Give a format a new version</h3>
 *
 * <ol>
 *   <li>Add the code that reads the new version, and keep the code that reads the old one. Stored entries,
 *       configurations and snapshots are also read by other nodes. For these, release the reader first, and continue
 *       with step 2 in the next release.
 *   <li>Raise the version that is written. {@code Format} lists each format's class and constant. For frames, the range
 *       in {@code Release.PRESENT} keeps the previous format.
 *   <li>Add the lines that {@code RecordedBytesTest} prints. Keep the old lines, which test the old format.
 *   <li>Mention the new version in the release notes in {@code docs/releases}, and say whether it ends the way back,
 *       that is, rules out a rollback.
 * </ol>
 */
package io.quorate.system.compatibility;
