package io.quorate.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ProtocolFactory;
import io.quorate.spi.plugin.Plugin;
import io.quorate.testkit.toy.ToyFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A protocol on the class path is a candidate, even if its name looks like a variant of another one. */
class OwnProtocolTest {
    private static final String NAME = "raft-lite";

    /** Offers the example protocol under a name with a dash. */
    public static final class DashedPlugin extends Plugin {
        /** Creates the plugin. */
        public DashedPlugin() {
            super(Role.PROTOCOL, NAME, SPI_VERSION, settings -> renamed(new ToyFactory()));
        }

        private static Object renamed(ProtocolFactory factory) {
            return Proxy.newProxyInstance(
                    ProtocolFactory.class.getClassLoader(),
                    new Class<?>[] {ProtocolFactory.class},
                    (proxy, method, args) -> method.getName().equals("name") ? NAME : method.invoke(factory, args));
        }
    }

    @Test
    void itRunsOnlyIfItIsNamed() {
        assertThat(Candidates.named(NAME + "-follower-remote").name()).isEqualTo(NAME + "-follower-remote");
        assertThat(Candidates.protocols()).contains(NAME);
        assertThat(Candidates.usual()).containsExactly("omnipaxos", "raft", "ideal");
    }

    @Test
    void itsVariantsAreComparedWithItself() {
        assertThat(List.of(NAME, NAME + "-plaintext", "raft-plaintext", "ratis-remote"))
                .map(Candidates::plainOf)
                .containsExactly(NAME, NAME, "raft", "ratis");
    }

    @Test
    void itTakesSettings() {
        SetOption option = CommandLine.populateCommand(new SetOption(), "--set", "transport=tcp,grpc");

        assertThat(option.apply(List.of(NAME))).containsExactly(NAME, NAME + " transport=grpc");
    }
}
