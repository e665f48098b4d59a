package io.quorate.browser.live;

import static io.quorate.browser.live.Runs.at;
import static io.quorate.browser.live.Runs.simulated;
import static io.quorate.browser.live.Runs.withRole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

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
                .as(run.view().script())
                .allMatch(cluster -> cluster.service().available());

        Run again = simulated(run.view().script());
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
    void clientsGoOnWhileTheProtocolsAreSwitched() {
        assertThat(at(simulated("do=500:switch"), 3_000))
                .allMatch(cluster -> cluster.service().outageMillis() == 0)
                .extracting(View.Cluster::name)
                .containsExactly("Raft (was OmniPaxos)", "OmniPaxos (was Raft)");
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
            """)
    void aWrongAddressIsExplained(String query, String message) {
        assertThatThrownBy(() -> simulated(query))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void realNodesObeyTheSameActions() {
        try (Run run = new Run(Script.of(new Query("nodes=3")), true)) {
            until(run, cluster -> cluster.service().answered() > 0);
            until(run, cluster -> withRole(cluster, "leader").isEmpty(), "cut:n1:n2", "cut:n1:n3", "pause:n3");
            until(
                    run,
                    cluster -> cluster.service().available()
                            && withRole(cluster, "down").contains("n1"),
                    "kill:n1",
                    "resume:n3");
            until(run, cluster -> withRole(cluster, "follower").contains("n4"), "replace");
        }
    }

    private static void until(Run run, Predicate<View.Cluster> reached, String... actions) {
        Stream.of(actions).map(Action::parse).forEach(run::perform);
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(Run.STEP_MILLIS))
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(at(run, run.millis() + 1)).allMatch(reached));
    }
}
