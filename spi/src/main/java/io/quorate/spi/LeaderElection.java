package io.quorate.spi;

import io.quorate.api.NodeId;
import java.util.List;

/**
 * Finds a node that should lead. It is a deterministic state machine beside the protocol and follows the same rules: no
 * threads, no clock, no I/O. It stores nothing on disk, because the protocol stores the promised ballot.
 *
 * <p>It must guarantee the following (OmniPaxos paper, section 5). Every quorum-connected node eventually sees a
 * quorum-connected node elected. Eventually all agree on one leader. Ballots rise and are unique. The election may
 * ignore the logs, because Sequence Paxos repairs them. Nodes are connected if messages arrive in both directions.
 *
 * <p>A leader that works stays the leader. A node without a quorum must not depose it when its links are back.
 * A single voter leads within 5 ticks. An election ignores ballots that are not
 * {@linkplain io.quorate.spi.support.Rounds#plausible plausible}.
 *
 * <p>It does not check the disk. If the disk fails or does not answer, the runtime stops the core and its election.
 */
public interface LeaderElection {
    /** Advances logical time by one tick. */
    void tick();

    /**
     * Returns the number of coming ticks in which this election sends nothing and keeps its leader, if it gets no other
     * input. See {@link Protocol#idleTicks}.
     *
     * @return 0 or more; too few only cost processor time
     */
    default int idleTicks() {
        return 0;
    }

    /**
     * Handles a message.
     *
     * @param from the sender, a voter of the configuration
     * @param message a message of this election's codec
     */
    void receive(NodeId from, Message message);

    /**
     * Receives the state of the protocol. Called before every tick.
     *
     * @param promise the highest ballot that the protocol has promised
     * @param accepting true if the protocol leads that ballot and has finished preparing
     */
    void observe(Ballot promise, boolean accepting);

    /**
     * Returns the ballot that should lead. If this node owns it, the protocol prepares it, once.
     *
     * @return the elected ballot; never goes down in one process
     */
    Ballot leader();

    /**
     * Accepts leadership from the present leader. If this node reached a quorum in its last check, it creates a ballot
     * above all others that it has seen. From then on {@link #leader} returns that ballot. Otherwise, or if this
     * election does not support transfers, nothing changes. Called directly after {@link #observe}.
     */
    void takeOver();

    /**
     * Returns the messages to send, and clears them. They promise nothing and never wait for the disk. On average, an
     * election sends at most one message per tick to each voter.
     *
     * @return messages on {@link Channel#ELECTION}
     */
    List<Outgoing> drain();
}
