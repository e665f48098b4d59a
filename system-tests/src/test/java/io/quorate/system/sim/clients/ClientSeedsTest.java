package io.quorate.system.sim.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.system.sim.Level;
import io.quorate.system.sim.searches.ClientSimulation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches for defects with remote clients. A failure prints the command that repeats its seed. */
@Tag("life")
class ClientSeedsTest {
    private static final int SEEDS = Level.seeds(3, 6, 200);
    private static final long FROM = Long.getLong("quorate.seed", 1);
    /** So many seeds reach every situation. */
    private static final int MANY = 100;

    @Test
    void omnipaxos() {
        search("omnipaxos", "raft");
    }

    @Test
    void raft() {
        search("raft", "omnipaxos");
    }

    /** The cores run without their models, which other searches check. The protocol is also the name of the test. */
    private static void search(String protocol, String other) {
        Map<String, Integer> reached = ClientSimulation.run(
                List.of(Quorate.with().protocol(protocol), Quorate.with().protocol(other)),
                FROM,
                SEEDS,
                "./quorate test 'ClientSeedsTest#" + protocol + "' -Dsimulator.seeds=1 -Dquorate.seed=");

        System.out.println(protocol + " with remote clients: " + reached);
        assertThat(reached).containsKey("command Decided");
        if (SEEDS >= MANY) {
            assertThat(reached)
                    .containsKeys("command Dropped", "command Overloaded", "command Unknown")
                    .containsKeys("query Decided", "local query", "watch", "change Done", "upload")
                    .containsKeys("delivered", "behind", "balancer", "connection aged")
                    .containsKeys("stray with the same name", "stray of another cluster")
                    .containsKeys("session Applied", "session Forgotten", "session Refused", "session moved");
        }
    }
}
