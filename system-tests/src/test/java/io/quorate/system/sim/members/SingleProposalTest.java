package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.system.sim.Hang;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A change repeats its request until the configuration is in force. A leader that asks itself still appends it only once. */
class SingleProposalTest {
    /** Longer than the pause after which an accepted request is repeated. */
    private static final long UNDECIDED_MILLIS = 4_000;

    @ParameterizedTest
    @EnumSource
    void aLeaderAppendsItsOwnChangeOnce(Mechanism mechanism) {
        assertThat(entriesOf(mechanism, present -> present.withMetadata(Map.of("colour", "blue"))))
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderConfirmsThePresentConfigurationOnce(Mechanism mechanism) {
        assertThat(entriesOf(mechanism, present -> present)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderAppendsItsOwnChangeOfVotersOnce(Mechanism mechanism) {
        assertThat(entriesOf(mechanism, present -> present.withVoters("n1", "n2")))
                .extracting(Configuration::isJoint)
                .isEqualTo(mechanism.usesStopSign() ? List.of(false) : List.of(true, false));
    }

    /** Returns the configurations that a change appends, while the followers' disks delay its decision. */
    private static List<Configuration> entriesOf(Mechanism mechanism, UnaryOperator<Configuration> next) {
        try (ChangingCluster cluster = new ChangingCluster(mechanism.setup())) {
            cluster.sim.runFor(2_000);
            String leader = cluster.leader();
            for (String follower : cluster.sim.others(leader)) {
                Hang.writer(cluster.sim.node(follower), 1_000 * UNDECIDED_MILLIS);
            }

            WatchedChange change = cluster.change(leader, next);

            cluster.sim.runFor(UNDECIDED_MILLIS - 200);
            assertThat(cluster.world.safety.configurations()).isEmpty();
            assertThat(change.progress()).anyMatch(line -> line.startsWith("waits for a majority"));
            change.endsAs(Result.Done.class, 5_000);
            cluster.sim.runFor(5_000);
            return cluster.world.safety.configurations();
        }
    }
}
