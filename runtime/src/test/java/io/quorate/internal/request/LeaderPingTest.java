package io.quorate.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.internal.Nodes;
import io.quorate.internal.log.EntryLoader;
import io.quorate.internal.wire.Frame;
import io.quorate.internal.wire.Outbox;
import io.quorate.internal.wire.RuntimeMessage.Suspicion;
import io.quorate.internal.wire.RuntimeMessage.Witness;
import io.quorate.spi.wire.MessageCodec;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node n1 is one of five voters. */
class LeaderPingTest {
    private static final Configuration FIVE = Configuration.genesis(
            "toy", Stream.of("n1", "n2", "n3", "n4", "n5").map(Nodes::member).toList());

    private final Outbox outbox = new Outbox(
            null,
            new EntryLoader(null, null),
            channel -> MessageCodec.of(Suspicion.class, (ping, out) -> {}, in -> null),
            1_000,
            () -> 0);
    private final LeaderPing ping = new LeaderPing(NodeId.of("n1"), outbox);

    @BeforeEach
    void addressTheOutbox() {
        outbox.address(new Frame.Address(1, 0, 1));
    }

    private void leads(String node) {
        ping.send(NodeId.of(node), FIVE);
    }

    private boolean completes(String node, long echo) {
        return ping.isCompletedBy(NodeId.of(node), new Witness(NodeId.of(node), echo, 0));
    }

    @Test
    void aLeaderWaitsForAQuorum() {
        leads("n1");
        assertThat(completes("n2", 0)).isFalse();
        assertThat(completes("n2", 0)).isFalse();
        assertThat(completes("n3", 0)).isTrue();
        assertThat(completes("n4", 0)).isFalse();
    }

    @Test
    void aFollowerWaitsForThePresentLeader() {
        leads("n2");
        leads("n3");
        assertThat(completes("n2", 0)).isFalse();
        assertThat(completes("n3", 5_000_000))
                .as("an answer to the quick failover")
                .isFalse();
        assertThat(completes("n3", 0)).isTrue();
    }
}
