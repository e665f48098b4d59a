package io.quorate.system.sim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.api.NodeId;
import io.quorate.internal.setup.MemberSettings;
import io.quorate.system.sim.autopilot.Fleet;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimNode;
import io.quorate.testkit.sim.SimSetup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Directories that start at new addresses, to which only {@code join} leads: moved members, and copies. */
@Tag("slow")
class MovedMembersTest {
    private static final NodeId COPY = NodeId.of("copy");

    private Fleet fleet;
    private SimCluster cluster;

    private void start(String protocol, int nodes) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol(protocol), Long.getLong("quorate.seed", 1));
        fleet = new Fleet(setup.withNodes(nodes), node -> Optional.empty());
        cluster = fleet.cluster;
        cluster.propose(cluster.leader().orElseThrow(), "first");
        cluster.runFor(3_000);
    }

    @AfterEach
    void checkHistory() {
        cluster.checkHistory();
    }

    private void within(long millis, BooleanSupplier done) {
        assertThat(cluster.runUntil(done, millis)).as(fleet.machines::statuses).isTrue();
    }

    private void move(List<String> nodes) {
        nodes.forEach(cluster::crash);
        nodes.forEach(node -> fleet.machines.move(cluster.node(node)));
    }

    @ParameterizedTest
    @CsvSource({
        "omnipaxos, 3, 3",
        "raft, 3, 3",
        "omnipaxos, 3, 2",
        "raft, 3, 2",
        "omnipaxos, 3, 1",
        "raft, 3, 1",
        "omnipaxos, 2, 1",
        "raft, 4, 2",
        "omnipaxos, 5, 2",
        "raft, 5, 5"
    })
    void movedVotersServeAgainAndTheClusterAdoptsTheirAddresses(String protocol, int nodes, int moved) {
        start(protocol, nodes);

        for (int round = 0; round < 2; round++) {
            move(cluster.names().subList(0, moved));

            within(20_000, () -> fleet.isWhole(nodes));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aMovedMajorityServesWithoutTheLastVoterWhichFollowsLater(String protocol) {
        start(protocol, 3);
        cluster.crash("n3");

        move(List.of("n1", "n2"));

        within(20_000, () -> fleet.serving(fleet.latest().members()).size() == 2);
        move(List.of("n3"));
        within(20_000, () -> fleet.isWhole(3));
    }

    @Test
    void joinIsProbedOnlyWhileAMemberIsMissingAndOnlyAFewAddressesAtATime() {
        start("raft", 3);
        List<String> join = List.of("a:1", "b:1", "c:1", "d:1", "e:1", "f:1", "g:1", "h:1");
        cluster.world.membership = node -> new MemberSettings(join, Optional.empty());
        cluster.crash("n1");
        cluster.restart("n1");
        within(10_000, () -> fleet.isWhole(3));
        cluster.runFor(1_000);
        List<String> probed = new ArrayList<>();
        cluster.world.network.names = (place, address) -> !join.contains(address) || probed.add(address);

        cluster.runFor(5_000);
        assertThat(probed).isEmpty();

        cluster.crash(cluster.others("n1", cluster.leader().orElseThrow()).get(0));
        cluster.runFor(5_000);
        assertThat(probed).containsAll(join).hasSizeLessThanOrEqualTo(30);
    }

    private void cut(NodeId one, NodeId other) {
        cluster.world.network.block(one, other);
        cluster.world.network.block(other, one);
    }

    @ParameterizedTest
    @CsvSource({"omnipaxos, 1", "raft, 1", "omnipaxos, 3", "raft, 3"})
    void copiesAreRefusedWhileTheOriginalsRun(String protocol, int count) {
        start(protocol, 3);

        List<SimNode> copies = cluster.names().stream()
                .limit(count)
                .map(node -> cluster.directories().startCopy(node, NodeId.of("copy-" + node)))
                .toList();

        within(15_000, () -> copies.stream().allMatch(SimNode::isRefused));
        assertThat(copies).noneMatch(SimNode::hasTakenPart);
        assertThat(fleet.latest().id()).isZero();
        assertThat(fleet.isWhole(3)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aCopyIsRefusedWhileOneMemberReachesTheOriginal(String protocol) {
        start(protocol, 3);
        String leader = cluster.leader().orElseThrow();
        String original = cluster.others(leader).get(0);
        cluster.cut(leader, original);

        SimNode copy = cluster.directories().startCopy(original, COPY);

        within(15_000, copy::isRefused);
        assertThat(copy.hasTakenPart()).isFalse();
        assertThat(fleet.latest().id()).isZero();
    }

    /** To the lone voter, this looks as if one member had died and the other had moved. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, true", "raft, true", "omnipaxos, false", "raft, false"})
    void aCopyGivesNoQuorumToAVoterThatIsCutOff(String protocol, boolean leads) {
        start(protocol, 3);
        String leader = cluster.leader().orElseThrow();
        String lone = leads ? leader : cluster.others(leader).get(0);
        List<String> others = cluster.others(lone);
        cluster.isolate(lone);
        others.forEach(node -> cut(COPY, NodeId.of(node)));

        SimNode copy = cluster.directories().startCopy(others.get(0), COPY);
        cluster.runFor(1_000);
        long decided = cluster.replicaStatus(lone).orElseThrow().decided();
        cluster.propose(lone, "second");
        cluster.runFor(20_000);

        assertThat(cluster.replicaStatus(lone).orElseThrow().decided()).isEqualTo(decided);
        assertThat(Fleet.serves(copy)).isFalse();
        assertThat(others).allMatch(node -> Fleet.serves(cluster.node(node)));
        cluster.heal();
        cluster.runFor(10_000);
        assertThat(others).allMatch(node -> Fleet.serves(cluster.node(node)));
        assertThat(fleet.latest().id()).isZero();
    }

    /** One voter reaches only the copy of a follower, and the third voter only the original. */
    @ParameterizedTest
    @CsvSource({"omnipaxos, true", "raft, true", "omnipaxos, false", "raft, false"})
    void anOriginalStaysWhileOneVoterReachesIt(String protocol, boolean leaderReachesCopy) {
        start(protocol, 3);
        String leader = cluster.leader().orElseThrow();
        String original = cluster.others(leader).get(0);
        String follower = cluster.others(leader).get(1);
        cluster.cut(leaderReachesCopy ? leader : follower, original);
        cut(COPY, NodeId.of(leaderReachesCopy ? follower : leader));

        SimNode copy = cluster.directories().startCopy(original, COPY);

        assertThat(cluster.runUntil(() -> Fleet.serves(copy), 20_000)).isFalse();
        assertThat(fleet.latest().id()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void anOriginalStaysWhileOneOfFiveVotersReachesIt(String protocol) {
        start(protocol, 5);
        List<String> followers = cluster.others(cluster.leader().orElseThrow());
        String original = followers.get(0);
        String witness = followers.get(1);
        cluster.others(original, witness).forEach(node -> cluster.cut(node, original));
        cut(COPY, NodeId.of(witness));

        SimNode copy = cluster.directories().startCopy(original, COPY);

        assertThat(cluster.runUntil(() -> Fleet.serves(copy), 20_000)).isFalse();
        assertThat(fleet.latest().id()).isZero();
    }
}
