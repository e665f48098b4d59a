/**
 * Runs the protocol core of an epoch, and opens the next epoch after a stop-sign.
 *
 * <p>{@code EpochRun} holds the core: one of Raft, one of OmniPaxos with its election, or a {@code LearnerCore}.
 * {@code ReadyExecutor} writes and sends what the core requests. {@code EpochTransition} replaces the run in
 * {@code CurrentEpoch}, where all other parts find it.
 *
 * <p>A decided stop-sign at index s ends an epoch. A node with all entries up to s opens the next epoch with one write.
 * The write cuts the log after s, and stores the new epoch and the first state of its protocol. The node then answers
 * every frame of the old epoch with the new configuration. It also announces the new epoch until all members have
 * opened it.
 *
 * <p>A member with missing entries replaces its core by a {@code LearnerCore}, even if it is a voter. It downloads the
 * entries up to s from all members, and from the leader last. Then it opens the epoch. Under Raft, a new member also
 * downloads the log first, and then begins as a learner of the leader, so a new member costs the leader very little
 * ({@code MigrationTest}).
 *
 * <ul>
 *   <li>The stop-sign can name the first leader of the next epoch. Then no election is needed.
 *   <li>Origins keep commands that the old epoch did not accept, and send them again with the same identity.
 *   <li>Members still answer removed nodes for a while ({@code retention}), and later only if such a node asks.
 * </ul>
 *
 * <p>This one mechanism changes the protocol, the quorums, and the voters of OmniPaxos.
 *
 * <p>A member may be downloading a snapshot when the stop-sign is decided. The other members open the epoch without it,
 * and the download continues:
 *
 * <ul>
 *   <li>If the snapshot ends before the stop-sign, the {@code LearnerCore} continues from it and downloads the
 *       remaining entries.
 *   <li>If the snapshot ends at the stop-sign or later, the member installs it and then opens the epoch. The snapshot
 *       waits in {@code FetchedSnapshots} while the member does not know the new epoch yet.
 * </ul>
 */
package io.quorate.internal.epoch;
