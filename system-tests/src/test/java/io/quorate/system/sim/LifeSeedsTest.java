package io.quorate.system.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.life.ServiceLife;
import io.quorate.testkit.sim.LifeSearch.Reach;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
    /** The time for the search of each first protocol at the deep level, unless the number of seeds is given. */
    private static final Duration TIME = Duration.ofMinutes(3);

    private static Reach search(String protocol, String preset, long from, int seeds) {
        Reach reach = search(protocol, preset, from, seeds, soFar -> true);
        assertThat(reach.seeds()).isEqualTo(seeds);
        return reach;
    }

    private static Reach search(String protocol, String preset, long from, int seeds, Predicate<Reach> goesOn) {
        Reach reach = new ServiceLife(protocol, preset).search().run(from, seeds, goesOn);
        System.out.println(
                protocol + ", " + preset + ", seeds " + from + " to " + (from + reach.seeds() - 1) + ": " + reach);
        assertThat(reach.situations().getOrDefault("no quorum left", 0))
                .as("runs that end early")
                .isLessThanOrEqualTo(reach.seeds() / 50);
        return reach;
    }

    /** Returns a condition that holds from now until the time of a search is over. */
    private static Predicate<Reach> hasTime() {
        long begin = System.nanoTime();
        return soFar -> Integer.getInteger("simulator.seeds") != null || System.nanoTime() - begin < TIME.toNanos();
    }

    /** A slow machine searches beyond its time until all pairs have met, so its speed does not decide the result. */
    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void everythingMeetsWithoutAViolation() {
        int seeds = Level.seeds(1, 4, MANY);
        Reach first = search("omnipaxos", "all", FROM, seeds, hasTime());
        Predicate<Reach> lacksPairs = soFar -> !Collections.disjoint(first.missing(), soFar.missing());
        int rest = 2 * seeds - first.seeds();
        Reach second =
                search("raft", "all", FROM + first.seeds(), rest, hasTime().or(lacksPairs));

        if (seeds >= MANY) {
            assertThat(first.missing().stream().filter(second.missing()::contains))
                    .as("pairs that have never met")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void aSmallestQuorumServesAndAcceptsANewNode(String protocol) {
        Reach reach = search(protocol, "members", FROM, Level.seeds(1, 4, 200));
        assertThat(reach.situations()).containsKey("change Done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theAutopilotComesToRest(String protocol) {
        Reach reach = search(protocol, "autopilot", FROM, Level.seeds(1, 3, 200));
        assertThat(reach.pairs().get("autopilot + churn")).isEqualTo(reach.seeds());
    }
}
