package io.quorate.system.sim.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.life.ServiceLife;
import io.quorate.system.sim.Level;
import io.quorate.testkit.sim.Ingredient;
import io.quorate.testkit.sim.LifeSearch;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the first lives whose plans have a membership change with unfit nodes. */
@Tag("slow")
class UnfitChangeTest {
    private static final List<String> OUTCOMES = Level.isDeep()
            ? List.of("unfit change refused", "unfit change delayed", "unfit change unknown")
            : List.of("unfit change refused", "unfit change delayed");
    private static final int LAST_SEED = 2_000;

    @ParameterizedTest
    @ValueSource(strings = {"omnipaxos", "raft"})
    void theClusterServesWhileAChangeIsDelayedOrRefused(String protocol) {
        LifeSearch search = new ServiceLife(protocol, "all").search();
        Set<String> reached = new HashSet<>();
        int left = Level.seeds(1, 1, 50);
        for (long seed = 1; seed <= LAST_SEED && (left > 0 || !reached.containsAll(OUTCOMES)); seed++) {
            if (search.plans(seed, Ingredient.UNFIT_CHANGE)) {
                reached.addAll(search.run(seed, 1).situations().keySet());
                left--;
            }
        }
        assertThat(reached).containsAll(OUTCOMES);
    }
}
