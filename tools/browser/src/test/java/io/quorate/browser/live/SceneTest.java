package io.quorate.browser.live;

import static io.quorate.browser.live.Runs.at;
import static io.quorate.browser.live.Runs.servesWithLeader;
import static io.quorate.browser.live.Runs.withRole;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the text of each scene. {@code -Dsimulator.seeds=50} tries more seeds than that of the story. */
@Tag("search")
class SceneTest {
    private static void play(Scene scene, Consumer<Run> check) {
        for (int seed = 1; seed <= Integer.getInteger("simulator.seeds", 1); seed++) {
            check.accept(Runs.simulated(scene.query + "&seed=" + seed));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"AGREE", "LOST_FOLLOWER"})
    void theServiceGoesOnAndAllLogsGrow(Scene scene) {
        play(
                scene,
                run -> at(run, 12_000).forEach(cluster -> {
                    servesWithLeader(cluster, "n1");
                    assertThat(cluster.service().outageMillis()).isZero();
                    assertThat(cluster.service().answered()).isBetween(1_100L, 1_200L);
                    assertThat(cluster.nodes())
                            .hasSize(3)
                            .allMatch(node -> node.decided() > cluster.service().answered());
                }));
    }

    @ParameterizedTest
    @EnumSource
    void aTextHoldsOnlyForTheNodesAndActionsOfItsScene(Scene scene) {
        Script own = script("seed=9&scene=" + scene);
        for (int nodes = 3; nodes <= 5; nodes++) {
            for (int autopilot = 0; autopilot <= 1; autopilot++) {
                Script run = script("scene=" + scene + "&nodes=" + nodes + "&autopilot=" + autopilot);
                assertThat(Scene.describing(run).equals(Optional.of(scene)))
                        .as("%s", run)
                        .isEqualTo(nodes == own.nodes() && run.autopilot() == own.autopilot());
            }
        }
        assertThat(Scene.describing(script(own.toString()))).contains(scene);
        for (Action.Kind kind : Action.Kind.values()) {
            Action action = new Action(kind, List.of("n1", "n2").subList(0, kind.nodes));
            assertThat(Scene.describing(own.with(4_000, action))).isNotEqualTo(Optional.of(scene));
        }
    }

    private static Script script(String address) {
        return Script.of(Scene.complete(new Query(address)));
    }

    @Test
    void anotherNodeLeadsAfterAMoment() {
        play(
                Scene.LOST_LEADER,
                run -> at(run, 8_000).forEach(cluster -> {
                    assertThat(withRole(cluster, "down")).containsExactly("n1");
                    assertThat(withRole(cluster, "leader")).hasSize(1);
                    assertThat(cluster.service().outageMillis()).isLessThan(500L);
                }));
    }

    @Test
    void aMinorityDecidesNothing() {
        play(Scene.NO_MAJORITY, run -> {
            assertThat(at(run, 9_000)).allMatch(cluster -> cluster.service().outageMillis() == 5_000);
            assertThat(at(run, 13_000)).allMatch(cluster -> cluster.service().available());
        });
    }

    @Test
    void theHubTakesOver() {
        play(Scene.QUORUM_LOSS, run -> at(run, 10_000).forEach(cluster -> servesWithLeader(cluster, "n2")));
    }

    @Test
    void onlyOmniPaxosElectsALaggingHub() {
        play(Scene.CONSTRAINED, run -> {
            List<View.Cluster> both = at(run, 14_400);
            servesWithLeader(both.get(0), "n2");
            assertThat(withRole(both.get(1), "leader")).isEmpty();
            assertThat(both.get(1).service().outageMillis()).isEqualTo(10_000);
        });
    }

    @ParameterizedTest
    @EnumSource
    void theToyStopsExactlyWhereTheTextSaysSo(Scene scene) {
        View.Cluster toy = at(Runs.simulated(scene.query, "toy"), 13_000).get(0);
        if (scene.text(new Protocols(List.of("toy"))).contains("the service stops")) {
            assertThat(toy.service().outageMillis()).isGreaterThan(8_000);
            assertThat(scene.text(new Protocols(List.of("toy")))).doesNotContain("hardly wait");
        } else {
            servesWithLeader(toy, "n1");
        }
    }

    @Test
    void aStandbyGetsTheVoteOfADeadNodeWhichReturnsAsAStandby() {
        View.Autopilot atRest = new View.Autopilot(1, "autopilot: nothing to do");
        play(Scene.TAKEOVER, run -> {
            at(run, 0).forEach(cluster -> {
                assertThat(withRole(cluster, "standby")).containsExactly("n4", "n5");
                assertThat(cluster.autopilot()).containsExactly(atRest);
            });
            at(run, 7_500).forEach(cluster -> {
                assertThat(cluster.autopilot().get(0).tolerance()).isZero();
                assertThat(cluster.autopilot().get(0).outlook())
                        .matches("autopilot: n3 has been silent for . s: in . s, the autopilot replaces n3 by n4");
            });
            at(run, 13_000).forEach(cluster -> {
                assertThat(withRole(cluster, "down")).containsExactly("n3");
                assertThat(withRole(cluster, "standby")).containsExactly("n5");
                assertThat(cluster.autopilot()).containsExactly(atRest);
            });
            run.perform(Action.parse("restart:n3"));
            at(run, 22_000).forEach(cluster -> {
                assertThat(withRole(cluster, "standby")).containsExactly("n3", "n5");
                assertThat(cluster.service().available()).isTrue();
            });
        });
    }

    @Test
    void theLeaderOfAChainStays() {
        play(
                Scene.CHAINED,
                run -> at(run, 10_000).forEach(cluster -> {
                    servesWithLeader(cluster, "n1");
                    assertThat(cluster.events())
                            .filteredOn(event -> event.text().contains("leads"))
                            .hasSize(1);
                    assertThat(cluster.service().answered()).isGreaterThan(900);
                }));
    }
}
