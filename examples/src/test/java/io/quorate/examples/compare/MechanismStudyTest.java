package io.quorate.examples.compare;

import static io.quorate.examples.compare.ChangeTrial.USUAL_WAIT;
import static io.quorate.examples.compare.MechanismTrial.DURATION;
import static io.quorate.examples.compare.MechanismTrial.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each experiment reaches the situation in its title. */
@Tag("search")
class MechanismStudyTest {
    private static Results run(String title, String... protocols) {
        return new MechanismStudy(ComparisonTest.protocols(protocols))
                .experiments().stream()
                        .filter(experiment -> experiment.title().equals(title))
                        .findFirst()
                        .orElseThrow()
                        .run(List.of(1L, 2L, 3L));
    }

    @Test
    void clientsWaitForAFailoverIfTheLeaderIsLostAndTheChangeStillEnds() {
        Results lost = run("Lose the leader, near", "omnipaxos", "raft");

        assertThat(lost.samples(WAIT).values())
                .hasSize(3)
                .allSatisfy(wait -> assertThat(wait.median()).isBetween(300.0, 5_000.0));
        assertThat(lost.samples(DURATION).values())
                .as("the leader dies before the change is complete")
                .allSatisfy(duration -> assertThat(duration.median()).isBetween(0.3, 5.0));
    }

    @Test
    void aLeaderThatDiesAfterItsStopSignIsNotAwaitedInTheNextEpoch() {
        assertThat(run("Lose the leader, near", "omnipaxos", "raft")
                        .samples(WAIT)
                        .values())
                .allSatisfy(wait -> assertThat(wait.median()).isLessThan(750));
    }

    @Test
    void distantLinksDelayWritesBeforeTheChange() {
        Sample near =
                run("Replace a follower, near", "raft").samples(USUAL_WAIT).get("raft/joint");
        Sample distant =
                run("Replace a follower, distant", "raft").samples(USUAL_WAIT).get("raft/joint");

        assertThat(near.median()).isLessThan(40);
        assertThat(distant.median()).isGreaterThan(80);
    }

    @Test
    void aProtocolWithAFixedLeaderCanReplaceItButNotLoseIt() {
        assertThat(run("Replace the leader, near", "toy")
                        .samples(WAIT)
                        .get("toy/stop-sign")
                        .highest())
                .isFinite();
        assertThat(run("Lose the leader, near", "toy")
                        .samples(WAIT)
                        .get("toy/stop-sign")
                        .lowest())
                .isEqualTo(Measure.NEVER);
    }
}
