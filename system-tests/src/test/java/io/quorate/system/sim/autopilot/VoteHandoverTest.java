package io.quorate.system.sim.autopilot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.Change;
import io.quorate.api.NodeId;
import io.quorate.internal.setup.AutopilotSettings;
import io.quorate.spi.support.Ticks;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.Operation;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter that closes gives its vote to a standby, and waits only while that can succeed. */
@Tag("slow")
class VoteHandoverTest {
    /** The limit for the hand-over of the leadership, which every {@code close} has. */
    private static final long AT_ONCE_MILLIS = 550;

    private static final long HANDOVER_MILLIS = 1_500;

    private final Map<String, Optional<AutopilotSettings>> files = new HashMap<>();
    private Fleet fleet;
    private SimCluster cluster;

    private static Optional<AutopilotSettings> settings(String zone, int priority) {
        return Optional.of(new AutopilotSettings(3, Ticks.ofMillis(300_000), zone, priority));
    }

    private void start(String protocol, int voters, String... standbys) {
        start(SimSetup.of(Quorate.with().protocol(protocol), 1).withNodes(voters), standbys);
    }

    private void start(SimSetup setup, String... standbys) {
        fleet = new Fleet(setup, node -> files.getOrDefault(node, settings("", 1)));
        cluster = fleet.cluster;
        List<SimNode> started = Stream.of(standbys).map(fleet::start).toList();
        within(10_000, () -> started.stream().allMatch(Fleet::serves));
        cluster.runFor(standbys.length == 0 ? 0 : 2_000);
    }

    @AfterEach
    void checkHistory() {
        cluster.checkHistory();
    }

    private void within(long millis, BooleanSupplier done) {
        assertThat(cluster.runUntil(done, millis)).as(fleet.machines::statuses).isTrue();
    }

    private void closeWithin(long millis, String... nodes) {
        Stream.of(nodes).forEach(name -> cluster.node(name).close());
        within(millis, () -> Stream.of(nodes).noneMatch(cluster::isUp));
    }

    private void assertDecides(String node) {
        Operation write = cluster.propose(node, "at-" + cluster.nowMillis());
        within(3_000, write::isDecided);
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aClosingVoterBecomesAStandbyAndReturnsAsOne(String protocol) {
        start(protocol, 3, "n4");

        closeWithin(HANDOVER_MILLIS, "n2");

        assertThat(fleet.voters()).containsExactlyInAnyOrder("n1", "n3", "n4");
        assertThat(fleet.standbys()).containsExactly("n2");
        cluster.restart("n2");
        within(5_000, () -> fleet.isWhole(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aSingleVoterHandsOverToo(String protocol) {
        start(protocol, 1, "n2");

        closeWithin(HANDOVER_MILLIS, "n1");

        assertDecides("n2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void allVotersCloseTogetherAndEachFindsASuccessor(String protocol) {
        start(protocol, 5, "n6", "n7", "n8", "n9", "n10");

        closeWithin(5_000, "n1", "n2", "n3", "n4", "n5");

        assertThat(fleet.voters()).containsExactlyInAnyOrder("n6", "n7", "n8", "n9", "n10");
        assertDecides("n6");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aVoterWaitsForAStandbyThatHasJustBecomeReady(String protocol) {
        start(protocol, 3);
        SimNode next = fleet.start("n4");
        within(10_000, () -> Fleet.serves(next));

        closeWithin(3_000, "n1");

        assertThat(fleet.voters()).contains("n4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aVoterWaitsForAStandbyThatPauses(String protocol) {
        start(protocol, 1, "n2");
        cluster.node("n2").pause(3_000_000);
        cluster.runFor(1_200);

        closeWithin(5_000, "n1");

        assertThat(fleet.voters()).containsExactly("n2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aChangeThatWaitsGivesWay(String protocol) {
        files.put("n5", settings("", 0));
        start(protocol, 3, "n4", "n5");
        cluster.crash("n5");
        Change waiting = cluster.replica("n1").orElseThrow().addLearner(NodeId.of("n5"), true);
        cluster.runFor(1_000);
        assertThat(waiting.result()).isNotDone();

        closeWithin(HANDOVER_MILLIS, "n1");

        assertThat(fleet.voters()).contains("n4");
    }

    /** The delay varies which of the two hears of the other first. */
    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aStandbyThatClosesAsItGetsTheVoteDoesNotTakeItAway(String protocol) {
        for (int delay = 0; delay < 150; delay += Level.isDeep() ? 5 : 25) {
            start(protocol, 3, "n4", "n5");
            cluster.node("n1").close();
            cluster.runFor(delay);

            closeWithin(3_000, "n4");

            within(3_000, () -> !cluster.isUp("n1"));
            assertThat(fleet.voters()).as("after %d ms", delay).containsExactlyInAnyOrder("n2", "n3", "n5");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void withoutAStandbyThatMayVoteCloseDoesNotWait(String protocol) {
        files.put("n4", settings("", 0));
        start(protocol, 3, "n4", "n5");
        cluster.crash("n5");
        cluster.runFor(100);

        closeWithin(AT_ONCE_MILLIS, "n1");

        assertThat(fleet.voters()).containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aStopOfAllNodesDoesNotWaitAndTheyServeAgain(String protocol) {
        for (int delay : List.of(0, 20, 45)) {
            start(protocol, 3, "n4", "n5");
            List.of("n1", "n2", "n3").forEach(voter -> cluster.node(voter).close());
            cluster.runFor(delay);

            closeWithin(HANDOVER_MILLIS, "n4", "n5");
            within(AT_ONCE_MILLIS, () -> cluster.names().stream().noneMatch(cluster::isUp));

            cluster.names().forEach(cluster::restart);
            within(10_000, () -> fleet.isWhole(3));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void withoutAQuorumCloseDoesNotWait(String protocol) {
        start(protocol, 3, "n4");
        cluster.crash("n2");
        cluster.crash("n3");
        cluster.runFor(100);

        closeWithin(AT_ONCE_MILLIS, "n1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theWaitForAStandbyThatNeverGetsFitEndsInTime(String protocol) {
        start(protocol, 3, "n4");
        cluster.cut("n4", "n3");
        cluster.runFor(5_000);

        closeWithin(7_000 + AT_ONCE_MILLIS, "n1");

        assertThat(fleet.voters()).containsExactlyInAnyOrder("n1", "n2", "n3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theZonesChooseTheStandbyButNeverKeepAVoteOnAClosedNode(String protocol) {
        Map.of("n1", "a", "n2", "b", "n3", "c", "n4", "b", "n5", "a")
                .forEach((node, zone) -> files.put(node, settings(zone, 1)));
        start(protocol, 3, "n4", "n5");

        closeWithin(HANDOVER_MILLIS, "n1");
        assertThat(fleet.voters()).containsExactlyInAnyOrder("n2", "n3", "n5");

        closeWithin(HANDOVER_MILLIS, "n3");
        assertThat(fleet.voters()).containsExactlyInAnyOrder("n2", "n4", "n5");

        cluster.restart("n3");
        within(20_000, () -> fleet.voters().contains("n3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void noCommandFailsInARollingRestart(String protocol) {
        start(protocol, 3, "n4");
        List<Operation> writes = new ArrayList<>();
        for (String restarted : cluster.names()) {
            cluster.node(restarted).close();
            while (cluster.isUp(restarted)) {
                cluster.others(restarted)
                        .forEach(node -> writes.add(cluster.propose(node, node + "-" + cluster.nowMillis())));
                cluster.runFor(20);
            }
            within(AT_ONCE_MILLIS, () -> writes.stream().allMatch(Operation::isDecided));
            cluster.restart(restarted);
            within(5_000, () -> fleet.isWhole(3));
        }

        assertThat(writes).hasSizeGreaterThan(12);
    }
}
