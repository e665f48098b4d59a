package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Change.Result;
import io.quorate.api.Configuration;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Measures how long a learner stands still while a stop-sign removes one of its donors. */
@Tag("slow")
class LearnerGapTest {
    private static final String LEARNER = "n4";
    private static final int STEP_MILLIS = 10;

    private SimCluster cluster;

    static Stream<Arguments> votersAndSeeds() {
        return Stream.of("n1", "n2", "n3")
                .flatMap(voter -> LongStream.rangeClosed(1, 5).mapToObj(seed -> Arguments.of(voter, seed)));
    }

    @ParameterizedTest
    @MethodSource("votersAndSeeds")
    void aLearnerDoesNotWaitForARemovedVoter(String removed, long seed) {
        cluster = new SimCluster(SimSetup.of(Protocols.OMNIPAXOS.factory(), seed));
        cluster.join(LEARNER);
        cluster.runFor(3_000);
        String stays = cluster.others(removed, LEARNER).get(0);
        Replica<?> replica = cluster.replica(stays).orElseThrow();
        replica.addLearner(NodeId.of(LEARNER), false);
        longestGapUnderWritesTo(stays);

        Configuration before = replica.status().configuration().orElseThrow();
        Change change = replica.reconfigure(
                before.withVoters(cluster.others(removed, LEARNER).toArray(String[]::new)));
        long gap = longestGapUnderWritesTo(stays);

        assertThat(change.result().toCompletableFuture().getNow(null)).isInstanceOf(Result.Done.class);
        assertThat(gap).isLessThan(500);
    }

    private long longestGapUnderWritesTo(String node) {
        long longest = 0;
        long gap = 0;
        for (int millis = 0; millis < 3_000; millis += STEP_MILLIS) {
            long applied = applied();
            cluster.propose(node, "at " + cluster.nowMillis());
            cluster.runFor(STEP_MILLIS);
            gap = applied() > applied ? 0 : gap + STEP_MILLIS;
            longest = Math.max(longest, gap);
        }
        return longest;
    }

    private long applied() {
        return cluster.replicaStatus(LEARNER).orElseThrow().applied();
    }
}
