package io.quorate.system.sim.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.life.ServiceLife;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.LifeSearch.Reach;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches the life of a service. A failure prints a short story, and the command that repeats it. */
@Tag("life")
@Order(0)
class LifeSeedsTest {
    private static final long FROM = Long.getLong("quorate.seed", 1);
    /** So many seeds for each protocol let all pairs meet. */
    private static final int MANY = 1_000;

    private static Reach search(String protocol, String preset, long from, int seeds) {
        Reach reach = new ServiceLife(protocol, preset).search().run(from, seeds);
        System.out.println(protocol + ", " + preset + ", seeds " + from + " to " + (from + seeds - 1) + ": " + reach);
        assertThat(reach.seeds()).isEqualTo(seeds);
        assertThat(reach.situations().getOrDefault("no quorum left", 0))
                .as("runs that end early")
                .isLessThanOrEqualTo(seeds / 50);
        return reach;
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void everythingMeetsWithoutAViolation() {
        int seeds = Level.seeds(1, 4, MANY);
        Reach first = search("omnipaxos", "all", FROM, seeds);
        Reach second = search("raft", "all", FROM + seeds, seeds);

        if (seeds >= MANY) {
            assertThat(first.missing().stream().filter(second.missing()::contains))
                    .as("pairs that have never met")
                    .isEmpty();
            assertThat(List.of(first, second))
                    .allSatisfy(reach -> assertThat(reach.situations())
                            .containsKeys(
                                    "first failure under trust",
                                    "blocked command skipped",
                                    "blocked command corrected",
                                    "advice to correct"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aSmallestQuorumServesAndAcceptsANewNode(String protocol) {
        Reach reach = search(protocol, "members", FROM, Level.seeds(1, 4, 200));
        assertThat(reach.situations()).containsKeys("change Done", "all trusted at the end");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theAutopilotComesToRest(String protocol) {
        Reach reach = search(protocol, "autopilot", FROM, Level.seeds(1, 3, 200));
        assertThat(reach.pairs().get("autopilot + churn")).isEqualTo(reach.seeds());
    }
}
