package io.quorate.system.sim.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.life.ServiceLife;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.LifeSearch;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the first lives whose plans have a rare step, such as a half-alive member, an overload, a lost disk or a roll-out. */
@Tag("slow")
class LifeStrainTest {
    @ParameterizedTest
    @CsvSource({
        "omnipaxos, HALF_ALIVE, is half alive",
        "raft, HALF_ALIVE, is half alive",
        "raft, SLOW_MEMBER, the leader \\S+ is \\d+ times slower",
        "omnipaxos, DEGRADED_MEMBER, the leader \\S+ has a full heap",
        "omnipaxos, OVERLOAD, sends too much",
        "raft, OVERLOAD, sends too much",
        "omnipaxos, LARGE_STATE, has grown large",
        "raft, LOST_DISK, 'an empty directory, and the members \\[n1]'",
        "omnipaxos, NAMESAKE, another cluster with the same name",
        "raft, UNFIT_CHANGE, none of the next voters",
        "omnipaxos, ROLL_OUT, its disk is deleted",
        "raft, ROLL_OUT, its disk is deleted"
    })
    void theClusterServesWithoutHelp(String protocol, String step, String event) {
        LifeSearch search = new ServiceLife(protocol, "all").search();
        List<List<String>> stories = LongStream.rangeClosed(1, 2_000)
                .filter(seed -> search.plans(seed, Ingredient.valueOf(step)))
                .mapToObj(seed -> search.repeat(seed, Set.of()))
                .filter(story -> story.stream().anyMatch(Pattern.compile(event).asPredicate()))
                .limit(Level.seeds(1, 1, 50))
                .toList();
        assertThat(stories).isNotEmpty();
    }
}
