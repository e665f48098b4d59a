/**
 * Raft as a pure core (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm"; Ongaro's thesis,
 * "Consensus: Bridging Theory and Practice"). It uses pre-vote, check-quorum and a vote guard, so that partial
 * partitions and returning nodes do not replace a working leader.
 *
 * <pre>
 *                deadline                pre-votes of a quorum          votes of a quorum
 *  RaftFollower ------------> PreCandidate ------------------> Candidate -----------------> RaftLeader
 *       ^                          |                               |                             |
 *       +--------------------------+-------------------------------+-----------------------------+
 *          a leader of this term or a higher one, a higher term, no quorum within an election timeout
 * </pre>
 *
 * <p>{@code Raft} admits messages by their term, and the four roles handle them. {@code Server} holds the state that
 * all roles share. The main rules are in these classes:
 *
 * <ul>
 *   <li>{@code Votes}: votes and pre-votes.
 *   <li>{@code RaftFollower}: accepting entries.
 *   <li>{@code RaftLeader}: deciding entries.
 *   <li>{@code Progress}: sending the log to one peer.
 *   <li>{@code ReadRounds}: linearizable reads.
 *   <li>{@code RaftEarlyDecisions}, {@code RaftEarlyReads}: commands and reads of a follower in one round trip.
 *   <li>{@code LeadershipTransfer}: letting another voter lead.
 *   <li>{@code Membership}, {@code Steps}: the quorum of a configuration, and the steps from one to another.
 *   <li>{@code Server}: installing a snapshot.
 * </ul>
 *
 * <p>The Raft paper says "committed" for decided. The round of an entry is its term.
 */
package io.quorate.raft;
