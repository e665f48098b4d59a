package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.system.sim.searches.HandOvers;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random hand-overs between OmniPaxos epochs, under load and faults. */
@Tag("slow")
class OmniPaxosHandOversTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aSeedPasses(long seed) {
        SimSetup setup = SimSetup.swarm(new MakingOmniPaxos().get(), seed).withNodes(3);
        assertThat(new HandOvers(setup).run()).isPositive();
    }
}
