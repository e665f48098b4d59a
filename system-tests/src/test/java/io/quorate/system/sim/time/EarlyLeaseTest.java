package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.Fault.Kind;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Builds situations in which the time could leap past a fresh lease. The simulator checks each command for that. */
class EarlyLeaseTest {
    @ParameterizedTest
    @EnumSource
    void aPauseAfterAnyReadOfTheClockEndsNoLeaseEarly(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        String leader = cluster.leader();
        for (int reads = 1; reads <= 12; reads++) {
            cluster.sim.runFor(500);
            cluster.begin(Kind.PAUSE_AT_CLOCK, 300, leader, reads);
            cluster.propose(leader);
            cluster.sim.runFor(290);
            Operation lease = cluster.propose(leader);
            cluster.sim.runFor(9);
            assertThat(lease.outcome())
                    .as("the leader pauses after read %d", reads)
                    .isEmpty();
            cluster.until("the lease", lease::isDecided);
            cluster.sim.runFor(60);
            cluster.write();
        }
        cluster.sim.checkHistory();
    }

    /**
     * The first leader pauses, so that its time stands still. A second leader counts on, but no other voter accepts its
     * round. The first one returns and takes a lease, which a third round decides.
     */
    @ParameterizedTest
    @EnumSource
    void theTimeOfARoundThatNoQuorumAcceptedDoesNotCount(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        SimCluster sim = cluster.sim;
        sim.runFor(1_000);
        String first = cluster.leader();
        long wakes = sim.nowMillis() + 20_000;
        cluster.begin(Kind.PAUSE, 20_000, first, 0);
        for (String other : sim.others(first)) {
            sim.cutOneWay(other, first);
            cluster.begin(Kind.DELAY, 5_000, other, 60);
        }
        cluster.until("a second leader", () -> !sim.leader().orElse(first).equals(first));
        String second = cluster.leader();
        String third = sim.others(first, second).get(0);
        sim.crash(third);
        for (int i = 0; i < 8; i++) {
            cluster.begin(Kind.PAUSE, 1_000, second, 0);
            sim.runFor(1_020);
        }
        sim.runFor(wakes - 1 - sim.nowMillis());
        long before = sim.status(first).orElseThrow().last();
        Operation lease = cluster.propose(first);
        sim.runFor(20);
        assertThat(sim.status(first).orElseThrow().last())
                .as("the first leader takes the lease")
                .isGreaterThan(before);
        sim.heal();
        sim.cutOneWay(first, second);
        sim.runFor(600);
        sim.crash(second);
        sim.restart(third);
        cluster.until("the lease", lease::isDecided);
        cluster.write();
        sim.checkHistory();
    }
}
