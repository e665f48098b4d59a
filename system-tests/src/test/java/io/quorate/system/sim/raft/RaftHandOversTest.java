package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.MakingRaft;
import io.quorate.system.sim.searches.HandOvers;
import io.quorate.testkit.sim.SimSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random hand-overs between Raft epochs, under load and faults. */
@Tag("slow")
class RaftHandOversTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 7})
    void aSeedPasses(long seed) {
        SimSetup setup = SimSetup.swarm(new MakingRaft().get(), seed).withNodes(3);
        assertThat(new HandOvers(setup).run()).isPositive();
    }
}
