package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.MakingRaft;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.searches.MembershipScripts;
import io.quorate.testkit.sim.SimSetup;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random membership changes under load and faults, on whole replicas. Run more seeds with
 * {@code -Dsimulator.seeds=20000}. Repeat one seed with
 * {@code ./quorate test RaftScriptsTest
 * -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
@Tag("slow")
class RaftScriptsTest {
    private static final int SEEDS = Level.seeds(10, 25, 500);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    private static Map<String, Integer> run(long from, int count) {
        return new MembershipScripts(seed -> SimSetup.swarm(new MakingRaft().get(), seed)).run(from, count);
    }

    @Test
    void everyScriptIsSafeAndEveryChangeEnds() {
        Map<String, Integer> ends = run(FROM, SEEDS);
        System.out.println("raft, membership: " + ends);
        assertThat(ends).containsEntry("scripts", SEEDS);
    }
}
