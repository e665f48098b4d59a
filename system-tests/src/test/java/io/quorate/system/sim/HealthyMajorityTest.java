package io.quorate.system.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.testkit.sim.HealthyMajority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A smallest quorum serves after many changes of all kinds. Repeat one seed with
 * {@code ./quorate test HealthyMajorityTest -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
@Tag("slow")
class HealthyMajorityTest {
    private static final int SEEDS = Level.seeds(2, 10, 300);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @ParameterizedTest
    @CsvSource({"omnipaxos, raft", "raft, omnipaxos"})
    void aSmallestQuorumServesAndAcceptsANewNode(String first, String other) {
        int skipped = HealthyMajority.search(
                Quorate.with().protocol(first), FROM, SEEDS, Quorate.with().protocol(other));
        System.out.println(first + ": " + SEEDS + " runs, of which " + skipped + " had no quorum left");
        assertThat(skipped).as("runs without a quorum").isLessThanOrEqualTo(SEEDS / 50);
    }
}
