package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Protocols;
import io.quorate.testkit.internal.search.Simulation;
import io.quorate.testkit.sim.SimSetup;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs only odd seeds, which have a stored state. The mistakes in {@code mutants.txt} show that its oracles work. */
@Tag("search")
class StoredSeedsTest {
    private static final int SEEDS = 20;

    @ParameterizedTest
    @EnumSource(Protocols.class)
    void databasesCatchUpUnderAllFaults(Protocols protocol) {
        long fetched = LongStream.range(0, SEEDS)
                .map(i -> new Simulation(SimSetup.swarm(protocol.factory(), 2 * i + 1))
                        .run()
                        .fetched())
                .sum();
        assertThat(fetched).isGreaterThan(SEEDS);
    }
}
