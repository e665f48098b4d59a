package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Level;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.searches.LostMajority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster loses its majority for good, and an operator recovers it. To run a single seed: {@code ./quorate test LostMajorityTest -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
@Tag("slow")
class LostMajorityTest {
    private static final int SEEDS = Level.seeds(1, 3, 20);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @ParameterizedTest
    @EnumSource
    void aClusterGoesOnFromASurvivingDirectory(Protocols begun) {
        Protocols other = begun == Protocols.RAFT ? Protocols.OMNIPAXOS : Protocols.RAFT;
        long longest = 0;
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            longest = Math.max(longest, new LostMajority(begun.factory(), seed, other.factory()).run());
        }
        System.out.println(
                begun + ": " + SEEDS + " clusters recovered; the first write took at most " + longest + " ms");
        assertThat(longest).isPositive();
    }
}
