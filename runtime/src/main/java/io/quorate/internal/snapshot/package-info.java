/**
 * Takes, keeps and installs snapshots. A core only learns their positions.
 *
 * <p>{@code SnapshotScheduler} decides when one is due, {@code SnapshotWriter} writes one at a time, and
 * {@code SnapshotCatalog} knows the published and the pinned ones.
 *
 * <ul>
 *   <li>A snapshot is due after a number of entries or bytes, at a multiple of a fixed index, so that replicas take
 *       equal snapshots.
 *   <li>If the state machine offers a frozen view, the snapshot is written while commands are applied. Otherwise, the
 *       applier waits.
 *   <li>A snapshot is published when the log is durable up to its index. Then older snapshots are deleted, unless they
 *       are in use.
 *   <li>Then the log is cut at the snapshot minus a margin. It keeps the entries that a connected member still needs,
 *       up to a hard limit.
 *   <li>A failed snapshot is retried after a pause.
 * </ul>
 *
 * <p>{@code SnapshotContent} and {@code LogRetention} stand for the place of the state. This package implements them for the
 * heap. A stored state has no scheduled snapshots, and the package {@code database} has its rules.
 *
 * <p>At the start, a replica loads its newest good snapshot and the entries after it. It refuses to start if entries
 * between them are missing.
 *
 * <p>A downloaded snapshot is published before the core learns of it ({@code continueFrom}). It replaces the older
 * snapshot only when the log begins after it, or when the core has decided all its entries. Otherwise, the log could
 * have no beginning after a crash. Proposals of this replica that the snapshot includes end as {@code Unknown}.
 *
 * <p>A downloaded snapshot takes this path:
 *
 * <ol>
 *   <li>The leader, or a follower that the new leader lags behind: {@code Ready.behind} names the lagging node -&gt;
 *       {@code SnapshotServer.offer}. For a learner, {@code EntryServer.answer} offers the snapshot.
 *   <li>The lagging node: {@code SnapshotFetcher.offered} -&gt; {@code SnapshotDownload} -&gt;
 *       {@code FetchedSnapshots.add}, which reads the configuration in the snapshot.
 *   <li>End of the turn: {@code ApplyPipeline.install} -&gt; {@code FetchedSnapshots.judge} -&gt;
 *       {@code Protocol.continueFrom}. If the core continues from the snapshot, the state machine loads it:
 *       {@code Feeder.jump}, then {@code Feeder.turn} -&gt; {@code ApplierTasks.load} -&gt; {@code Applier.load}.
 * </ol>
 *
 * <p>The package {@code apply} describes what this means for subscribers.
 *
 * <p>Several threads may use the store, but only one at a time ({@code SerializedSnapshotStore}). The thread for exports
 * writes a frozen view, or else the applier's thread writes the state, while the snapshot thread serves other nodes.
 */
package io.quorate.internal.snapshot;
