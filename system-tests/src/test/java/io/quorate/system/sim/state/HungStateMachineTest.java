package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.time.TimedCluster;
import io.quorate.testkit.sim.Fault.Kind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a leader whose state machine does not return. */
class HungStateMachineTest {
    private static final long HANG_MILLIS = 15_000;

    @ParameterizedTest
    @EnumSource
    void theLeaderGivesWayToTheVoterThatDoesNotHangAndTimersFire(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        cluster.setTimer(1_000);
        cluster.sim.runFor(100);
        String old = cluster.leader();
        List<String> others = cluster.sim.others(old);
        cluster.begin(Kind.HANG_STATE_MACHINE, HANG_MILLIS, old, 0);
        cluster.begin(Kind.HANG_STATE_MACHINE, HANG_MILLIS, others.get(0), 0);
        int rounds = cluster.sim.leaderships();
        CompletableFuture<Boolean> rung =
                cluster.bell(others.get(1)).await(bell -> Optional.of(true).filter(any -> bell.hasRung));
        cluster.sim.runFor(4_000);
        assertThat(rung).isCompletedWithValue(true);
        assertThat(cluster.leader()).isEqualTo(others.get(1));
        cluster.awaitService();
        assertThat(cluster.sim.leaderships()).isEqualTo(rounds + 1);
        cluster.sim.checkHistory();
    }

    @ParameterizedTest
    @EnumSource
    void theLeaderStaysIfAllStateMachinesHangAndAfterTheyReturn(Protocols protocol) {
        TimedCluster cluster = new TimedCluster(protocol, 3);
        cluster.sim.runFor(1_000);
        String leader = cluster.leader();
        int rounds = cluster.sim.leaderships();
        long last = cluster.status(leader).last();
        for (String node : cluster.sim.names()) {
            cluster.begin(Kind.HANG_STATE_MACHINE, node.equals(leader) ? HANG_MILLIS - 100 : HANG_MILLIS, node, 0);
        }
        cluster.sim.runFor(HANG_MILLIS - 200);
        assertThat(cluster.status(leader).health().state()).isEqualTo(State.STATE_MACHINE_BUSY);
        assertThat(cluster.status(leader).last())
                .as("one stamp shows who responds")
                .isEqualTo(last + 1);
        cluster.awaitService();
        cluster.sim.runFor(2_000);
        assertThat(cluster.sim.leaderships()).isEqualTo(rounds);
    }
}
