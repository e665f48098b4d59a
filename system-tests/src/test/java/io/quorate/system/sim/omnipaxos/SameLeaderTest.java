package io.quorate.system.sim.omnipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.omnipaxos.MakingOmniPaxos;
import io.quorate.spi.Admission;
import io.quorate.spi.Status;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each epoch counts its ballots anew, so two epochs can have the same leader in the same ballot. */
class SameLeaderTest {
    private static final long TIMEOUT_MILLIS = 10_000;
    private static final long PAUSE_MILLIS = 50;
    /** Shorter than the 300 ms after which a replica retries any command that its leader has not confirmed. */
    private static final long PROMPT_MILLIS = 200;

    private final SimCluster cluster = new SimCluster(SimSetup.of(new MakingOmniPaxos().get(), 1));

    @Test
    void aFollowerForwardsItsCommandAgainAsSoonAsItEntersTheNextEpoch() {
        assertThat(cluster.runUntil(() -> cluster.leader().isPresent(), TIMEOUT_MILLIS))
                .isTrue();
        cluster.runFor(500);
        String leader = cluster.leader().orElseThrow();
        seal(leader);
        assertThat(cluster.runUntil(() -> cluster.epochs().converged(cluster.names(), 1), TIMEOUT_MILLIS))
                .isTrue();
        cluster.runFor(500);
        String follower = cluster.others(leader).get(0);
        Status before = cluster.status(follower).orElseThrow();

        // The follower misses the stop-sign, and the leader ignores what it forwards in the previous epoch.
        cluster.begin(new Fault(cluster.nowMillis(), Fault.Kind.PAUSE, PAUSE_MILLIS, List.of(follower), 0));
        seal(leader);
        Operation late = cluster.propose(follower, "late");
        assertThat(cluster.runUntil(() -> cluster.epochs().epoch(leader) == 2, PAUSE_MILLIS))
                .isTrue();
        assertThat(cluster.epochs().epoch(follower)).isEqualTo(1);

        assertThat(cluster.runUntil(late::isDecided, PROMPT_MILLIS)).isTrue();
        Status after = cluster.status(follower).orElseThrow();
        assertThat(after.leader()).isEqualTo(before.leader());
        assertThat(after.round()).isEqualTo(before.round());
    }

    private void seal(String nextLeader) {
        assertThat(cluster.epochs().handOver(now -> now.withLeader(nextLeader))).isEqualTo(Admission.ACCEPTED);
    }
}
