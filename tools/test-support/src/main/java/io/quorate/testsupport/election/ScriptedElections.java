package io.quorate.testsupport.election;

import io.quorate.api.NodeId;
import io.quorate.spi.Ballot;
import io.quorate.spi.ElectionFactory;
import io.quorate.spi.ElectionSetup;
import io.quorate.spi.LeaderElection;
import io.quorate.spi.Message;
import io.quorate.spi.Outgoing;
import io.quorate.spi.wire.MessageCodec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An election that the test controls. Not thread-safe. */
public final class ScriptedElections implements ElectionFactory {
    private final Map<NodeId, Ballot> elected = new TreeMap<>();

    /**
     * Elects a ballot. The node follows it from its next tick on, until its core is created again.
     *
     * @param node the name of the node that learns the result
     * @param ballot the elected ballot
     */
    public void elect(String node, Ballot ballot) {
        elected.put(NodeId.of(node), ballot);
    }

    @Override
    public MessageCodec codec() {
        return MessageCodec.builder().build();
    }

    @Override
    public LeaderElection create(ElectionSetup setup) {
        elected.remove(setup.self());
        return new LeaderElection() {
            @Override
            public void tick() {
                // Time changes nothing here.
            }

            @Override
            public void receive(NodeId from, Message message) {
                throw new AssertionError("no messages in a scripted election: " + message);
            }

            @Override
            public void takeOver() {
                // Only the test elects.
            }

            @Override
            public void observe(Ballot promise, boolean accepting) {
                // The test decides without this information.
            }

            @Override
            public Ballot leader() {
                return elected.getOrDefault(setup.self(), Ballot.BOTTOM);
            }

            @Override
            public List<Outgoing> drain() {
                return List.of();
            }
        };
    }
}
