/**
 * Tells clients and operators if the replica can serve, and if its state equals that of the others.
 *
 * <p>Every 500 ms, each member reports its progress ({@code ProgressReport}), its leader, a digest of its decided log, and
 * its newest snapshot ({@code StateReport}). {@code HealthMonitor} uses these reports, not the protocol. If a replica
 * hears no leader for 3 s, or leads and hears no quorum for 3 s, it names no leader and sends no commands. The same
 * happens if the leader reports that it does not lead any more, or that it does not hear this replica. The digest is
 * part of each snapshot, so its formula must never change.
 *
 * <p>The loop ends the reads that a busy state machine does not answer in time. After 3 s, the health names its log
 * index.
 *
 * <p>If the state machine throws an exception, the replica is degraded until its next start. It still votes and keeps
 * its log, but applies and answers nothing. The same happens if this release cannot read a command or a snapshot. A
 * leader that is degraded, hung or slow asks a voter to lead that is ahead of it ({@code LaggingLeader}).
 *
 * <h2>Status and metrics</h2>
 *
 * <p>{@code StatusPublisher} and {@code ReplicaMetrics} are the only parts here that other threads read. A metric reads
 * a counter or a volatile field, never the state of the loop or of the applier. For a value that only the loop knows,
 * the loop passes a copy to {@code ReplicaMetrics.tick}.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 *   <li>A replica with a full disk can still lead until its log needs a new segment, because a {@code LogStorage}
 *       reports errors but not free space.
 * </ul>
 */
package io.quorate.internal.health;
