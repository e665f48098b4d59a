/**
 * OmniPaxos (Ng, Haridi, Carbone: "Omni-Paxos", EuroSys 2023) as a pure core: Sequence Paxos together with a leader
 * election.
 *
 * <p>Terms: a <i>ballot</i> identifies one leadership of one node. A node that <i>promises</i> a ballot accepts no more
 * entries of lower ballots. Its <i>accepted round</i> is the ballot in which its log was last synchronized.
 *
 * <p>The protocol rests on two invariants:
 *
 * <ul>
 *   <li><b>P</b>: if a node's accepted round is n, its log is a prefix of the log of n's leader. That leader only
 *       appends. So the index alone identifies an entry within n. A node skips entries that it already has. If entries
 *       are missing, it answers with the end of its log.
 *   <li><b>C</b>: if a node's accepted round is n, its log holds every entry that lower ballots have decided or will
 *       decide. These entries are in the log that n's leader had when it finished preparing. This part of the log may
 *       arrive in several messages ({@link io.quorate.omnipaxos.LogTransfer}). One atomic write completes it and sets the
 *       accepted round to n.
 * </ul>
 *
 * <p>{@link io.quorate.omnipaxos.OmniPaxos} passes each message to one of two roles.
 * {@link io.quorate.omnipaxos.PaxosLeader} uses {@link io.quorate.omnipaxos.Preparation} until a prepare quorum has
 * promised. {@link io.quorate.omnipaxos.PaxosFollower} promises ballots and accepts entries. Both write to
 * {@link io.quorate.omnipaxos.Acceptor}, which holds the state that survives a crash. The leader keeps what it knows of
 * each follower in a {@code Peer}, and its linearizable reads in {@code PendingReads}. {@code PaxosEarlyDecisions} and
 * {@code PaxosEarlyReads} complete the commands and reads of a follower in one round trip.
 *
 * <h2>Snapshots</h2>
 *
 * <p>A log begins after its <i>base</i>. The entries up to the base are decided, and only a snapshot contains them. A
 * node never sends entries from below its base. It reports a peer that needs them as {@link io.quorate.spi.Behind}.
 *
 * <p>A node may install a snapshot of another node, which some ballot r has decided up to index m. Its log then begins
 * after m. It keeps its entries after m, its promise p and its accepted round n ({@link
 * io.quorate.omnipaxos.Acceptor#install}). This is safe in each case:
 *
 * <ul>
 *   <li><b>r &lt;= n</b>: by C and P, the log of n's leader begins with the content of the snapshot. So the snapshot
 *       agrees with the log of this node. The node has acknowledged its entries after m, so it must keep them.
 *   <li><b>r &gt; n</b>: the log of this node may differ from the snapshot, and P may no longer hold for it. Ballots
 *       above r still get the correct log: each of their prepare quorums has a member that accepted r or a higher
 *       ballot. So a log of round n is never the best one. The node may also acknowledge entries up to m in n, although
 *       n's leader did not send them. Suppose that r has finished preparing and n still decides k entries. Then a
 *       member of r's prepare quorum acknowledged these k entries in n before it promised r. So the logs of r contain
 *       them, and the snapshot agrees. That member received them from n's leader or from a snapshot with the same
 *       content. This follows by induction over the time at which ballots finish preparing.
 *   <li><b>r &gt; p</b>: this node may later promise a ballot q below r. If q's leader finishes preparing after r's
 *       leader, q can decide nothing. But q's leader does not know this, and its log may contradict the log of r. If it
 *       heard that m entries are decided, it would regard its own entries as decided. Therefore a node has two indexes.
 *       It applies entries up to <i>decided</i>, and never truncates them. Up to <i>learned</i>, ballots up to its
 *       promise have announced the decision. It tells other nodes only {@code learned}, and stores only
 *       {@code learned}. After a restart, the base of the log shows the rest.
 * </ul>
 *
 * <p>A leader in the phase Accept installs no snapshot, because it only appends. A leader that is still preparing
 * installs it and prepares the same ballot again with its new log. If a snapshot arrives during a synchronization (C),
 * fewer entries are missing. If none is missing, the synchronization is complete.
 */
package io.quorate.omnipaxos;
