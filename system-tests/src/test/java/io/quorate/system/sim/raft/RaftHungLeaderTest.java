package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.raft.MakingRaft;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.Repository;
import io.quorate.system.sim.searches.HungLeader;
import io.quorate.system.sim.searches.HungLeader.Result;
import io.quorate.testkit.mutant.Mutant;
import io.quorate.testkit.sim.SimFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster decides commands without the leader's disk, and loses none if the leader fails. */
@Tag("slow")
class RaftHungLeaderTest {
    private static final int SEEDS = 20;
    private static final Mutant EARLY =
            Mutant.of("counts itself before its disk has it", "RaftLeader.java", "? log.durable()", "? log.last()");

    @Test
    void theOthersDecideWithoutTheLeadersDiskAndOneOfThemDoesNot() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(HungLeader.play(new MakingRaft().get(), seed))
                    .as("seed %d", seed)
                    .isEqualTo(new Result(5, false));
        }
    }

    @Test
    void aLeaderThatCountsItsDiskEarlyIsCaught() {
        ProtocolFactory wrong =
                EARLY.load(Repository.sources("protocol-raft"), ProtocolFactory.class, MakingRaft.class);
        assertThat(catchThrowable(() -> HungLeader.play(wrong, 1))).isInstanceOf(SimFailure.class);
    }
}
