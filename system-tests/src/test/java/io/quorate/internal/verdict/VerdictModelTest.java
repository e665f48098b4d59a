package io.quorate.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.internal.verdict.VerdictModel.Mistake;
import io.quorate.testkit.model.Exploration;
import io.quorate.testkit.model.Exploration.Result;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Explores {@link VerdictModel}. */
class VerdictModelTest {
    private static Result explore(int restarts, Set<Mistake> mistakes, boolean excusesOrphans) {
        int limit = restarts == 0 ? 200_000 : 4_000_000;
        Result result = Exploration.of(new VerdictModel(restarts, mistakes, excusesOrphans), limit);
        System.out.println("verdicts with " + restarts + " restarts and the mistakes " + mistakes + ": " + result);
        return result;
    }

    private static void assertSafe(Result result) {
        assertThat(result.violation()).isEmpty();
        assertThat(result.complete()).isTrue();
    }

    @Test
    void verdictsAreSafeWithoutRestarts() {
        assertSafe(explore(0, Set.of(), false));
    }

    @Test
    @Tag("search")
    void verdictsAreSafeWithTwoRestarts() {
        assertSafe(explore(2, Set.of(), true));
    }

    /**
     * The limit of the rule. The leader is the replica that stays right, because its verdict keeps it from applying the
     * command. If it loses the verdict that a follower has, corrected releases can apply the command on all three nodes.
     */
    @Test
    @Tag("search")
    void allReplicasCanBeLateIfTheLeaderLosesAVerdictThatItHasSent() {
        assertThat(explore(2, Set.of(), false).violation().orElseThrow())
                .startsWith(VerdictModel.NONE_RIGHT)
                .contains("loses the end of its log");
    }

    @ParameterizedTest
    @EnumSource
    @Tag("mutant")
    void eachMistakeIsFound(Mistake mistake) {
        int restarts = switch (mistake) {
            case ACCEPTS_THE_REPORT_OF_A_LATER_START -> 1;
            case APPLIES_DESPITE_AN_UNDECIDED_VERDICT -> 2;
            default -> 0;
        };
        assertThat(explore(restarts, Set.of(mistake), true).violation().orElseThrow())
                .startsWith(mistake.violation);
    }
}
