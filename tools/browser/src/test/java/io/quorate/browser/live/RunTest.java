package io.quorate.browser.live;

import static io.quorate.browser.live.Runs.at;
import static io.quorate.browser.live.Runs.simulated;
import static io.quorate.browser.live.Runs.withRole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.api.Replica;
import io.quorate.browser.nodes.Counter;
import io.quorate.browser.nodes.Nodes;
import io.quorate.browser.nodes.SimulatedNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("search")
class RunTest {
    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("simulator.seeds", 2));
    }

    /** A user clicks at random, and heals everything at the end. */
    @ParameterizedTest
    @MethodSource("seeds")
    void anyRunRecoversAndItsAddressRepeatsIt(long seed) {
        Random random = new Random(seed);
        Run run = simulated("seed=" + seed);
        for (int click = 0; click < 20; click++) {
            at(run, run.millis() + (random.nextBoolean() ? 0 : random.nextInt(1_500)));
            List<String> names = new ArrayList<>(List.of("n1", "n2", "n3", "n4", "n5", "n6"));
            Collections.shuffle(names, random);
            Action.Kind kind = Action.Kind.values()[random.nextInt(Action.Kind.values().length)];
            run.perform(new Action(kind, names.subList(0, kind.nodes)));
        }
        run.perform(Action.parse("repair"));
        assertThat(at(run, run.millis() + 8_000))
                .as(run.view().inputs().script())
                .allMatch(cluster -> cluster.service().available())
                .allMatch(cluster -> withRole(cluster, "follower").size() == 4, "has five voters");

        Run again = simulated(run.view().inputs().script());
        at(again, run.millis());
        assertThat(again.view()).isEqualTo(run.view());
    }

    @Test
    void aDeadVoterIsReplacedByAStopSignOrByJointConsensus() {
        List<View.Cluster> both = at(simulated("do=0:kill:n4,500:replace"), 8_000);
        assertThat(both.get(0).phases()).extracting(View.Phase::name).endsWith("catching up", "stop-sign", "new epoch");
        assertThat(both.get(1).phases()).extracting(View.Phase::name).endsWith("catching up", "joint consensus");
        both.forEach(cluster ->
                assertThat(cluster.nodes()).extracting(View.Node::name).containsExactly("n1", "n2", "n3", "n5", "n6"));
    }

    @Test
    void bothClustersKeepTheirFirstLeader() {
        for (int seed = 1; seed <= 10; seed++) {
            at(simulated("nodes=3&seed=" + seed), 500).forEach(cluster -> Runs.servesWithLeader(cluster, "n1"));
        }
    }

    @Test
    void anImpatientUserReplacesTheOldestFollowerOfBothClusters() {
        Run run = simulated("nodes=3");
        List<View.Cluster> both = List.of();
        while (both.stream().noneMatch(cluster -> hasEvent(cluster, "n11 is to replace"))) {
            run.perform(Action.parse("replace"));
            both = at(run, run.millis() + 250);
        }
        assertThat(at(run, run.millis() + 250)).allMatch(cluster -> hasEvent(cluster, "n11 is to replace n9"));
    }

    @Test
    void simulatedLogsDoNotFillTheHeap() {
        Nodes nodes = new SimulatedNodes("raft", 3, 1);
        nodes.advance(3_000);
        Replica<Counter> replica = nodes.replica("n1").orElseThrow();
        for (int i = 0; i < 6_000; i++) {
            var unused = replica.propose(new Counter.Increment());
        }
        nodes.advance(3_000);
        assertThat(replica.status().base()).isGreaterThan(1_000);
    }

    @Test
    void aPausedLeaderIsNotAskedForAChange() {
        assertThat(at(simulated("nodes=3&do=0:pause:n1,0:switch"), 4_000))
                .allMatch(cluster -> hasEvent(cluster, "the change is done"));
    }

    @Test
    void aPausedVoterIsReplacedFirst() {
        assertThat(at(simulated("nodes=3&do=0:pause:n3,0:replace"), 2_000))
                .allMatch(cluster -> hasEvent(cluster, "n4 is to replace n3"));
    }

    @Test
    void aChangeEndsWhenItsLeaderIsKilled() {
        assertThat(at(simulated("nodes=3&do=0:cut:n1:n2,0:cut:n1:n3,0:switch,50:restart:n1"), 200))
                .allMatch(cluster -> hasEvent(cluster, "unknown: n1 was killed"));
    }

    private static boolean hasEvent(View.Cluster cluster, String text) {
        return cluster.events().stream().anyMatch(event -> event.text().contains(text));
    }

    @Test
    void oneActionTooManyIsRefusedBeforeItCanEndTheRun() {
        Playback playback =
                new Playback(new Query("do=" + "0:repair,".repeat(Script.MAX_ACTIONS - 1)), Protocols.DEFAULT, false);
        playback.control(new Query("action=repair"));
        assertThatThrownBy(() -> playback.control(new Query("action=repair")))
                .hasMessageContaining("at most 200 actions");
    }

    @Test
    void actionsOfTheSameMomentKeepTheirOrder() {
        Script script = Script.of(new Query("do=90:switch,50:pause:n1")).with(50, Action.parse("kill:n1"));
        assertThat(script.toString()).endsWith("do=50:pause:n1,50:kill:n1,90:switch");
    }

    @Test
    void clientsGoOnWhileTheProtocolsAreSwitched() {
        assertThat(at(simulated("do=500:switch"), 3_000))
                .allMatch(cluster -> cluster.service().outageMillis() == 0)
                .extracting(View.Cluster::name)
                .containsExactly("Raft (was OmniPaxos)", "OmniPaxos (was Raft)");
    }

    @Test
    void eachClusterSwitchesToTheNextProtocol() {
        List<View.Cluster> clusters = at(simulated("nodes=3&do=0:switch", "omnipaxos", "raft", "toy"), 1_000);
        assertThat(clusters)
                .allMatch(cluster -> cluster.service().available())
                .extracting(View.Cluster::name)
                .containsExactly("Raft (was OmniPaxos)", "toy (was Raft)", "OmniPaxos (was toy)");
        assertThat(clusters)
                .extracting(cluster -> cluster.nodes().get(0).round().replaceAll(" \\d+", ""))
                .containsExactly("term", "round", "ballot");
    }

    @Test
    void aSwitchThatFailsInOneClusterDoesNotMakeTheClustersAlikeForGood() {
        Run run = simulated(Scene.CONSTRAINED.query + ",7000:switch,23000:repair,27000:switch");
        assertThat(at(run, 26_000)).extracting(View.Cluster::name).containsExactly("Raft (was OmniPaxos)", "Raft");
        assertThat(at(run, 30_000)).extracting(View.Cluster::name).containsExactly("OmniPaxos", "Raft");
    }

    @Test
    void aPausedNodeStandsStillUntilItIsResumed() {
        Run run = simulated("do=0:pause:n2,2000:resume:n2");
        assertThat(at(run, 1_950)).allMatch(cluster -> cluster.nodes().get(1).last() < 10);
        assertThat(at(run, 3_000)).allMatch(cluster -> cluster.nodes().get(1).last() > 250);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            do=5:burn       | 'burn' is no action; use one of [cut, heal,
            do=5:cut:n1:n1  | needs two different nodes
            do=5:kill       | needs one node
            do=kill:n1      | the time of 'kill:n1' must be a number
            nodes=500       | nodes must be a number from 3 to 5, not '500'
            nodes=%zz       | nodes must be a number from 3 to 5, not '%zz'
            nodes=3%26at=1  | not '3&at=1'
            nodes           | nodes must be a number from 3 to 5, not ''
            seed=           | seed must be a number
            at=soon         | at must be a number
            node=3          | 'node' is not a parameter; use one of [seed, nodes,
            Nodes=3         | 'Nodes' is not a parameter
            action=repair   | 'action' is not a parameter
            nodes=3&nodes=4 | 'nodes' is given twice
            scene=chain     | 'chain' is not a scene; use one of [agree, lost-follower,
            story           | story needs one of the scenes [agree,
            story&scene=chained | story needs one of the scenes
            story=0&scene=agree | story takes no value
            """)
    void aWrongAddressIsExplained(String query, String message) {
        assertThatThrownBy(() -> new Playback(new Query(query), Protocols.DEFAULT, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    /** Each condition holds with any leader, because a slow machine causes elections. */
    @Test
    void realNodesObeyTheSameActions() {
        try (Run run = new Run(Script.of(new Query("nodes=3")), Protocols.DEFAULT, true)) {
            until(run, cluster -> lag(cluster, 2) > 50, "pause:n3");
            until(run, cluster -> lag(cluster, 1) > 50 && lag(cluster, 2) < 20, "resume:n3", "cut:n1:n2", "cut:n2:n3");
            until(run, cluster -> withRole(cluster, "down").contains("n2"), "kill:n2");
            until(
                    run,
                    cluster -> cluster.nodes().stream()
                            .skip(3)
                            .anyMatch(added -> added.role().equals("follower")
                                    || added.role().equals("leader")),
                    "replace");
        }
    }

    /** Returns the number of decided entries that a node lacks. */
    private static long lag(View.Cluster cluster, int position) {
        return cluster.nodes().stream().mapToLong(View.Node::decided).max().orElseThrow()
                - cluster.nodes().get(position).decided();
    }

    /** Repeats the actions every five seconds, because an election can end a change. */
    private static void until(Run run, Predicate<View.Cluster> reached, String... actions) {
        long start = run.millis();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(Run.STEP_MILLIS))
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    if ((run.millis() - start) % 5_000 == 0) {
                        Stream.of(actions).map(Action::parse).forEach(run::perform);
                    }
                    assertThat(at(run, run.millis() + 1)).allMatch(reached);
                });
    }
}
