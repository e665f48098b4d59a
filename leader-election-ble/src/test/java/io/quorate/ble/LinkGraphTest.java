package io.quorate.ble;

import static io.quorate.ble.BleCluster.T;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Quorums;
import io.quorate.spi.Ballot;
import io.quorate.testkit.election.ElectionCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OmniPaxos paper, section 5.2: one quorum-connected node is enough, regardless of the other links. */
@Tag("slow")
class LinkGraphTest {
    @ParameterizedTest(name = "{0} nodes, {1} to prepare, {2} to accept: {3} cases, a leader in {4} T")
    @CsvSource({"2, 2, 2, 2, 5", "3, 2, 2, 21, 5", "4, 3, 3, 216, 5", "3, 1, 3, 12, 5"})
    @DisplayName(
            "in every link graph with a quorum-connected node, from every old leader: a leader soon, then for good")
    void everyLinkGraph(int size, int prepare, int accept, int cases, int bound) {
        Quorums quorums = new Quorums(prepare, accept);
        int run = 0;
        int worst = 0;
        for (int graph = 0; graph < 1 << (size * (size - 1) / 2); graph++) {
            for (int oldLeader = 0; oldLeader < size; oldLeader++) {
                int took = recovery(size, quorums, graph, oldLeader, bound * T);
                worst = Math.max(worst, took);
                run += took >= 0 ? 1 : 0;
            }
        }
        System.out.println(
                size + " nodes, " + quorums + ", " + run + " cases, worst recovery " + (double) worst / T + " T");
        assertThat(run).as("the number of cases").isEqualTo(cases);
    }

    /**
     * With quorums (2, 4), only nodes that hear an accept quorum bid. Such a node may learn of a failed leader one round
     * later, through another node.
     */
    @ParameterizedTest(name = "{0} to prepare, {1} to accept: {2} cases, a leader in {3} T")
    @CsvSource({"3, 3, 4990, 5", "4, 2, 3855, 5", "2, 4, 3855, 7"})
    @Tag("search")
    void everyLinkGraphOfFiveNodesGetsALeader(int prepare, int accept, int cases, int bound) {
        everyLinkGraph(5, prepare, accept, cases, bound);
    }

    /** Returns the ticks from the cut to a working leader; -1 if no node reaches a quorum. */
    private static int recovery(int size, Quorums quorums, int graph, int oldLeader, int bound) {
        String replay = size + " nodes, " + quorums + ", graph " + graph + ", old leader " + oldLeader;
        ElectionCluster cluster = BleCluster.of(size, quorums, graph * 31L + oldLeader);
        Ballot first = Ballot.of(2, 0, cluster.id(oldLeader));
        cluster.lead(oldLeader, first);
        cluster.run(5 * T);
        assertThat(cluster.working()).as(replay).contains(first);
        cluster.links(graph);
        if (!cluster.someoneReachesAQuorum()) {
            return -1;
        }
        int took = 0;
        while (cluster.working().isEmpty()) {
            assertThat(took++).as("ticks without a leader: %s", replay).isLessThanOrEqualTo(bound);
            cluster.run(1);
        }
        cluster.run(20 * T - took);
        List<Ballot> settled = elected(cluster);
        Optional<Ballot> leader = cluster.working();
        assertThat(leader).as(replay).isPresent();
        for (int i = 0; i < 30 * T; i++) {
            cluster.run(1);
            assertThat(elected(cluster)).as(replay).isEqualTo(settled);
            assertThat(cluster.working()).as(replay).isEqualTo(leader);
        }
        return took;
    }

    private static List<Ballot> elected(ElectionCluster cluster) {
        return cluster.elected();
    }
}
