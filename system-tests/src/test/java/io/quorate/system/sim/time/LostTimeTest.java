package io.quorate.system.sim.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.Protocols;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimUpgrades;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how much idle time a restart of all nodes loses, and what it costs to keep the rest. */
class LostTimeTest {
    private static final long IDLE_MILLIS = 29_000;

    @ParameterizedTest
    @EnumSource
    void aCrashOfAllNodesDelaysATimerByAtMostTenSeconds(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        cluster.setTimer(600_000);
        long before = cluster.write();
        long last = cluster.status(cluster.leader()).last();
        cluster.sim.runFor(IDLE_MILLIS);
        assertThat(cluster.status(cluster.leader()).last() - last).as("stamps").isEqualTo(2);
        cluster.sim.names().forEach(cluster.sim::crash);
        assertThat(timeAfterRestart(cluster) - before).isGreaterThan(IDLE_MILLIS - 10_000);
    }

    @ParameterizedTest
    @CsvSource({"OMNIPAXOS,1,0", "OMNIPAXOS,3,0", "OMNIPAXOS,3,2", "RAFT,1,0", "RAFT,3,0", "RAFT,3,2"})
    void closingOneNodeAfterTheOtherLosesAtMostASecond(Protocols protocol, int nodes, int placeOfLeader) {
        TimedCluster cluster = new TimedCluster(protocol, nodes);
        SimCluster sim = cluster.sim;
        long before = cluster.write();
        sim.runFor(5_000);
        String leader = cluster.leader();
        List<String> order = new ArrayList<>(sim.others(leader));
        order.add(placeOfLeader, leader);
        for (String node : order) {
            new SimUpgrades(sim).close(node);
            cluster.until("the end of " + node, () -> !sim.isUp(node));
            sim.runFor(20);
        }
        sim.others(leader).forEach(sim::restart);
        if (nodes == 1) {
            sim.restart(leader);
        }
        assertThat(cluster.write() - before).isGreaterThan(4_000);
    }

    @ParameterizedTest
    @EnumSource
    void anIdleClusterWithoutTimersWritesOneStampForANewLeader(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        cluster.setTimer(100);
        cluster.sim.runFor(1_000);
        String old = cluster.leader();
        int before = cluster.sim.leaderships();
        cluster.sim.crash(old);
        String next = cluster.leader();
        long last = cluster.sim.status(next).orElseThrow().last();
        cluster.sim.runFor(IDLE_MILLIS);
        // Both survivors may stand for election, and lead one after the other.
        long leaders = cluster.sim.leaderships() - before;
        assertThat(leaders).isBetween(1L, 2L);
        assertThat(cluster.status(next).last() - last).isBetween(1L, leaders);
    }

    private static long timeAfterRestart(TimedCluster cluster) {
        cluster.sim.names().forEach(cluster.sim::restart);
        return cluster.write();
    }
}
