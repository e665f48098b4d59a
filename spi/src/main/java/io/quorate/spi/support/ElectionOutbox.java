package io.quorate.spi.support;

import io.quorate.api.NodeId;
import io.quorate.spi.Channel;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Collects the messages of a {@link LeaderElection} until the protocol takes them. */
public final class ElectionOutbox {
    private final List<NodeId> peers;
    private final List<Outgoing> waiting = new ArrayList<>();

    /**
     * Creates an outbox without messages.
     *
     * @param setup the input of the election; names the voters
     */
    public ElectionOutbox(ElectionSetup setup) {
        peers = setup.configuration().voterIds().stream()
                .filter(voter -> !voter.equals(setup.self()))
                .toList();
    }

    /**
     * Sends a message to one voter.
     *
     * @param to another voter
     * @param message the message
     */
    public void send(NodeId to, Message message) {
        waiting.add(new Outgoing(to, Channel.ELECTION, message));
    }

    /**
     * Sends a message to all other voters.
     *
     * @param message the message
     */
    public void sendToAll(Message message) {
        sendToAllExcept(Set.of(), message);
    }

    /**
     * Sends a message to some of the other voters.
     *
     * @param skipped the voters that do not need the message, for instance because they have replied
     * @param message the message
     */
    public void sendToAllExcept(Set<NodeId> skipped, Message message) {
        for (NodeId peer : peers) {
            if (!skipped.contains(peer)) {
                send(peer, message);
            }
        }
    }

    /**
     * Returns the messages and clears them, for {@link LeaderElection#drain}.
     *
     * @return the messages since the last call
     */
    public List<Outgoing> drain() {
        List<Outgoing> drained = ShortLists.copy(waiting);
        waiting.clear();
        return drained;
    }
}
