package io.quorate.browser.live;

import static io.quorate.browser.live.Runs.at;
import static io.quorate.browser.live.Runs.withRole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays runs with the autopilot. {@link SceneTest} checks the takeover from a follower. */
@Tag("search")
class AutopilotRunTest {
    private static final View.Autopilot AT_REST = new View.Autopilot(1, "autopilot: nothing to do");

    private static List<String> events(View.Cluster cluster) {
        return cluster.events().stream().map(View.Event::text).toList();
    }

    @Test
    void aStandbyReplacesTheLeaderAndTheAddressRepeatsIt() {
        Run run = Runs.simulated("nodes=4&autopilot=1");
        at(run, 500);
        run.perform(Action.parse("kill-leader"));
        List<View.Cluster> clusters = at(run, 10_000);
        assertThat(clusters).allSatisfy(cluster -> {
            assertThat(events(cluster)).contains("n4 takes over the vote of n1");
            assertThat(cluster.autopilot()).containsExactly(AT_REST);
        });
        assertThat(at(Runs.simulated(run.view().inputs().script()), 10_000)).isEqualTo(clusters);
    }

    @Test
    void theAutopilotWaitsWithoutAMajority() {
        assertThat(at(Runs.simulated("autopilot=1&do=0:kill:n2,0:pause:n3"), 7_000))
                .allSatisfy(cluster -> {
                    assertThat(withRole(cluster, "standby")).containsExactly("n4", "n5");
                    assertThat(cluster.autopilot())
                            .containsExactly(new View.Autopilot(
                                    0, "autopilot: waits until a majority of the voters has a leader"));
                });
    }

    @Test
    void theVisitorSwitchesTheProtocolButReplacesNoVoter() {
        assertThat(at(Runs.simulated("autopilot=1&do=0:switch,3000:replace"), 3_500))
                .allSatisfy(cluster -> {
                    assertThat(cluster.name()).contains("(was ");
                    assertThat(events(cluster)).anyMatch(text -> text.contains("the autopilot chooses the voters"));
                    assertThat(cluster.nodes()).hasSize(5);
                    assertThat(withRole(cluster, "standby")).containsExactly("n4", "n5");
                });
    }

    @Test
    void aWrongChoiceIsExplained() {
        assertThatThrownBy(() -> Runs.simulated("autopilot=on"))
                .hasMessage("autopilot must be a number from 0 to 1, not 'on'");
    }

    @Test
    void aStandbyTakesOverOnRealSockets() {
        Script script = Script.of(new Query("nodes=4&autopilot=1&do=0:kill:n3"));
        try (Run run = new Run(script, new Protocols(List.of("raft")), true)) {
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(Run.STEP_MILLIS))
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> {
                        run.step();
                        View.Cluster cluster = run.view().clusters().get(0);
                        assertThat(events(cluster)).contains("n4 takes over the vote of n3");
                        assertThat(cluster.autopilot()).containsExactly(AT_REST);
                    });
        }
    }
}
