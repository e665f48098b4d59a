package io.quorate.testkit.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.spi.ProtocolFactory;
import io.quorate.system.sim.Level;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Searches for defects of the autopilot. A failure prints the command that repeats its seed. */
class AutopilotSeedsTest {
    private static final int SEEDS = Level.seeds(2, 4, 200);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @Test
    void omnipaxos() {
        search("omnipaxos", "raft");
    }

    @Test
    void raft() {
        search("raft", "omnipaxos");
    }

    private static void search(String protocol, String other) {
        ProtocolFactory first = Quorate.with().protocol(protocol);
        ProtocolFactory second = Quorate.with().protocol(other);
        List<Integer> changes = Seeds.results(
                seed -> SimSetup.swarm(first, seed), FROM, SEEDS, setup -> AutopilotSearch.run(setup, second));

        int all = changes.stream().mapToInt(Integer::intValue).sum();
        System.out.println(protocol + ": " + SEEDS + " seeds with " + all + " configurations");
        assertThat(all).isGreaterThanOrEqualTo(SEEDS - 1);
    }
}
