package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.searches.TraceHashes;
import io.quorate.system.sim.searches.UnequalState;
import io.quorate.testkit.internal.search.Seeds;
import io.quorate.testkit.internal.search.SimReport;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class OmniPaxosSeedsTest {
    private static final int SEEDS = Level.seeds(5, 12, 200);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @Test
    void everySeedIsSafeAndRecovers() {
        SimReport report = Seeds.run(new MakingOmniPaxos().get(), FROM, SEEDS);
        System.out.println("omnipaxos: " + report);
        assertThat(report.seeds()).isEqualTo(SEEDS);
    }

    @Test
    @Tag("process")
    void aSeedMeansTheSameInAnotherJvm() throws IOException {
        int seeds = Level.seeds(1, 1, 3);
        assertThat(TraceHashes.elsewhere(MakingOmniPaxos.class, 1, seeds))
                .isEqualTo(TraceHashes.here(new MakingOmniPaxos(), 1, seeds));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aReplicaWhoseStateDiffersIsReported(long seed) {
        assertThat(UnequalState.isReported(new MakingOmniPaxos().get(), seed)).isTrue();
    }
}
