package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Level;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.searches.MissedEpochs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A node misses epochs and is killed while it catches up. It must always be able to start again. To run a single seed:
 * {@code ./quorate test MissedEpochsTest
 * -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
@Tag("slow")
class MissedEpochsTest {
    private static final int SEEDS = Level.seeds(2, 4, 25);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @ParameterizedTest
    @EnumSource
    void aNodeThatMissesEpochsAgreesInTheEnd(Protocols begun) {
        Protocols other = begun == Protocols.RAFT ? Protocols.OMNIPAXOS : Protocols.RAFT;
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            assertThat(new MissedEpochs(begun.factory(), seed, other.factory()).run())
                    .isPositive();
        }
    }
}
