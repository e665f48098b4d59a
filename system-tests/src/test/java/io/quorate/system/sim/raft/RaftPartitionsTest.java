package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.MakingRaft;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.searches.PartialPartition;
import io.quorate.system.sim.searches.PartialPartition.Kind;
import io.quorate.system.sim.searches.PartialPartition.Result;
import io.quorate.system.sim.searches.RandomPartitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partial partitions: the effects of pre-vote and check-quorum, and the limits of Raft. */
@Tag("slow")
class RaftPartitionsTest {
    private static final long E = 750;
    private static final int SEEDS = Level.seeds(1, 1, 10);
    private static final ProtocolFactory FACTORY = new MakingRaft().get();

    /** Check-quorum makes the leader step down, and the node in the middle wins. */
    @Test
    void recoversFromTheLossOfTheLeadersQuorum() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Result result = PartialPartition.play(FACTORY, Kind.QUORUM_LOSS, seed, E);
            assertThat(result.timeoutsToDecide())
                    .as("seed %d: %s", seed, result)
                    .isBetween(0.0, 10.0);
            assertThat(result.timeoutsToRecover())
                    .as("seed %d: %s", seed, result)
                    .isNotNegative();
        }
    }

    /** Because of pre-vote and the vote guard, nodes that hear the leader do not elect another one. */
    @Test
    void isStableInAChain() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Result result = PartialPartition.play(FACTORY, Kind.CHAINED, seed, E);
            assertThat(result.leaderChanges()).as("seed %d: %s", seed, result).isZero();
            assertThat(result.timeoutsToDecide())
                    .as("seed %d: %s", seed, result)
                    .isBetween(0.0, 1.0);
        }
    }

    /** A candidate needs an up-to-date log. The only node that reaches a quorum has none, so no leader is elected. */
    @Test
    void electsNobodyWhenTheOnlyConnectedNodeIsBehindAndLosesNothing() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Result result = PartialPartition.play(FACTORY, Kind.CONSTRAINED, seed, E);
            assertThat(result.hubBehind()).as("seed %d: the precondition", seed).isTrue();
            assertThat(result.decidedMeanwhile())
                    .as("seed %d: %s", seed, result)
                    .isZero();
            assertThat(result.leaderChanges()).as("seed %d: %s", seed, result).isZero();
            assertThat(result.timeoutsToRecover())
                    .as("seed %d: %s", seed, result)
                    .isNotNegative();
        }
    }

    /** Each seed has ten partitions. */
    @Test
    void replicasSayWhatIsTrueOfThemselvesDuringRandomPartitions() {
        int seeds = Level.seeds(2, 2, 25);
        int promised = 0;
        for (long seed = 1; seed <= seeds; seed++) {
            promised += RandomPartitions.play(FACTORY, seed, 10);
        }
        assertThat(promised)
                .as("requests to replicas that had promised to serve them")
                .isGreaterThan(100 * seeds);
    }
}
