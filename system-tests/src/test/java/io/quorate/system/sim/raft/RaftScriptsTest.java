package io.quorate.system.sim.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.raft.MakingRaft;
import io.quorate.testkit.sim.MembershipScripts;
import io.quorate.testkit.sim.SimSetup;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random membership changes under load and faults, on whole replicas. Run more seeds with
 * {@code -Dsimulator.seeds=20000}. Repeat one seed with
 * {@code ./quorate test RaftScriptsTest
 * -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
class RaftScriptsTest {
    private static final int SEEDS = Integer.getInteger("simulator.seeds", 300);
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

    /**
     * Seeds that once revealed a defect:
     *
     * <ul>
     *   <li>16496: a new node was paused while it became a member. All nodes in its configuration file had left when it
     *       continued.
     *   <li>16309: in one turn, a leader took a command and its successor's entry for the same index. Its messages
     *       still contained the command.
     *   <li>1003222: a learner ignored the only node that could send it a snapshot. This node had replaced a member with
     *       the same name.
     * </ul>
     */
    @ParameterizedTest
    @ValueSource(longs = {16496, 16309, 1003222})
    void whatWasFoundOnceIsMended(long seed) {
        assertThat(run(seed, 1)).containsEntry("scripts", 1);
    }
}
