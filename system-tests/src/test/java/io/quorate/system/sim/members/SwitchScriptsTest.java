package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Level;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.searches.MembershipScript;
import io.quorate.system.sim.searches.MembershipScripts;
import io.quorate.testkit.sim.SimSetup;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Changes the members and the protocol at random, under load and faults. {@code -Dsimulator.seeds=20000} runs 20,000
 * seeds. To run a single seed: {@code ./quorate test SwitchScriptsTest -Dsimulator.seeds=1 -Dquorate.seed=17}.
 */
@Tag("slow")
class SwitchScriptsTest {
    private static final int SEEDS = Level.seeds(10, 20, 250);
    private static final long FROM = Long.getLong("quorate.seed", 1);

    @ParameterizedTest
    @EnumSource
    void everyScriptIsSafeAndEveryChangeEnds(Protocols begun) {
        Protocols other = begun == Protocols.RAFT ? Protocols.OMNIPAXOS : Protocols.RAFT;
        Map<String, Integer> ends =
                new MembershipScripts(seed -> SimSetup.swarm(begun.factory(), seed), other.factory()).run(FROM, SEEDS);
        System.out.println("begun under " + begun + ", membership and protocol: " + ends);
        assertThat(ends).containsEntry("scripts", SEEDS);
    }

    /** A flipped bit or a faulty node must not halt the other nodes or change their disks. */
    @Test
    void anAbsurdNumberIsNeitherFatalNorKept() {
        int changes = 0;
        for (long seed = 1; seed <= 20; seed++) {
            SimSetup setup = SimSetup.swarm(Protocols.RAFT.factory(), seed);
            MembershipScript script = new MembershipScript(setup, Protocols.OMNIPAXOS.factory());
            changes += script.withWildNumbers().run().size();
        }
        assertThat(changes).isPositive();
    }
}
