package io.quorate.system.sim.searches;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.ProtocolFactory;
import io.quorate.testkit.toy.ToyFactory;
import java.io.IOException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulator is deterministic by itself, under the simplest protocol. */
class TraceHashesTest {
    /** Creates the factory of the toy protocol. */
    public static final class MakingToy implements Supplier<ProtocolFactory> {
        @Override
        public ProtocolFactory get() {
            return new ToyFactory();
        }
    }

    @Test
    @Tag("process")
    @Tag("search")
    void aSeedMeansTheSameInAnotherJvm() throws IOException {
        assertThat(TraceHashes.elsewhere(MakingToy.class, 1, 3)).isEqualTo(TraceHashes.here(new MakingToy(), 1, 3));
        assertThat(TraceHashes.here(new MakingToy(), 1, 3)).doesNotHaveDuplicates();
    }
}
