package io.quorate.system.sim.searches;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.spi.Channel;
import io.quorate.spi.Protocol;
import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.ProtocolSetup;
import io.quorate.spi.wire.MessageCodec;
import io.quorate.testkit.sim.SimSetup;
import io.quorate.testkit.toy.ToyFactory;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests random changes of epochs under load and faults, between two independent protocols. */
@Tag("slow")
class HandOversTest {
    private record Renamed(String name, ToyFactory toy) implements ProtocolFactory {
        @Override
        public Optional<byte[]> firstState(NodeId leader) {
            return toy.firstState(leader);
        }

        @Override
        public Protocol create(ProtocolSetup setup) {
            return toy.create(setup);
        }

        @Override
        public MessageCodec codec(Channel channel) {
            return toy.codec(channel);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {9, 18, 19})
    void aSeedPasses(long seed) {
        SimSetup setup = SimSetup.swarm(new ToyFactory(), seed).withNodes(3);
        assertThat(new HandOvers(setup, new Renamed("other", new ToyFactory()))
                        .decidingWithin(3_000)
                        .run())
                .isPositive();
    }
}
