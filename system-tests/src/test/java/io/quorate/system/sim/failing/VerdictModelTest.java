package io.quorate.system.sim.failing;

import static io.quorate.system.sim.failing.VerdictModel.Fault.DEATH;
import static io.quorate.system.sim.failing.VerdictModel.Fault.ELECTION;
import static io.quorate.system.sim.failing.VerdictModel.Fault.REFUSAL;
import static io.quorate.system.sim.failing.VerdictModel.Fault.RESTART;
import static io.quorate.system.sim.failing.VerdictModel.Fault.SKIP;
import static io.quorate.system.sim.failing.VerdictModel.STUCK;
import static io.quorate.system.sim.failing.VerdictState.CONTRADICTED;
import static io.quorate.system.sim.failing.VerdictState.UNTRIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.sim.failing.VerdictModel.Fault;
import io.quorate.system.sim.failing.VerdictModel.Mistake;
import io.quorate.system.sim.failing.VerdictModel.Setting;
import io.quorate.testsupport.model.Exploration;
import io.quorate.testsupport.model.Exploration.Result;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Explores {@link VerdictModel} in several small settings, because all faults together have too many states. */
class VerdictModelTest {
    private static final List<String> HEALTHY = List.of("++", "++", "++");
    private static final List<String> BOTH_THROW = List.of("--", "--", "--");
    private static final List<String> ONE_CORRECTED = List.of("--", "--", "+-");
    private static final List<String> ONE_DOUBTS = List.of("?+", "++", "++");
    private static final List<String> ONE_HANGS = List.of("!-", "--", "--");
    private static final List<String> ALL_DOUBT = List.of("+?", "+?", "+?");
    private static final List<String> ALL_HANG = List.of("+!", "+!", "+!");

    private static Setting of(List<String> releases, int faults, Fault... kinds) {
        return new Setting(releases, List.of(), faults, List.of(kinds));
    }

    private static Setting anyTryMayThrow(int faults, Fault... kinds) {
        return new Setting(HEALTHY, List.of("-+", "+-"), faults, List.of(kinds));
    }

    private static Result explore(Setting setting, Set<Mistake> mistakes, boolean checksLiveness) {
        Result result = Exploration.of(new VerdictModel(setting, mistakes, checksLiveness), 1_000_000);
        System.out.println("verdicts in " + setting + " with the mistakes " + mistakes + ": " + result);
        return result;
    }

    private static void assertSafe(Result result) {
        assertThat(result.violation()).isEmpty();
        assertThat(result.complete()).isTrue();
    }

    static List<Setting> small() {
        return List.of(
                anyTryMayThrow(0),
                of(ONE_CORRECTED, 1, ELECTION, DEATH),
                of(BOTH_THROW, 1, RESTART, REFUSAL),
                of(ONE_DOUBTS, 0),
                of(ONE_HANGS, 0),
                of(ALL_DOUBT, 0),
                of(ALL_HANG, 1, SKIP, DEATH));
    }

    static List<Setting> large() {
        return List.of(
                anyTryMayThrow(1, Fault.values()),
                of(ONE_CORRECTED, 1, Fault.values()),
                of(ONE_CORRECTED, 2, ELECTION, DEATH),
                of(HEALTHY, 2, ELECTION, SKIP, REFUSAL),
                of(ONE_DOUBTS, 1, ELECTION, DEATH),
                of(ONE_HANGS, 1, ELECTION, DEATH, SKIP),
                of(ALL_DOUBT, 1, Fault.values()),
                of(ALL_HANG, 1, Fault.values()));
    }

    @ParameterizedTest
    @MethodSource("small")
    @Tag("slow")
    void verdictsAreSafeAndLive(Setting setting) {
        assertSafe(explore(setting, Set.of(), true));
    }

    @ParameterizedTest
    @MethodSource("large")
    @Tag("search")
    void verdictsAreSafeAndLiveWithMoreFaults(Setting setting) {
        assertSafe(explore(setting, Set.of(), true));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("mutant")
    void eachMistakeIsFound(Mistake mistake) {
        String expected = violationOf(mistake);
        Result result = explore(settingFor(mistake), Set.of(mistake), expected.equals(STUCK));
        assertThat(result.violation().orElseThrow()).startsWith(expected);
    }

    private static Setting settingFor(Mistake mistake) {
        return switch (mistake) {
            case COMMITS_A_TRIAL -> of(ONE_CORRECTED, 1, RESTART);
            case JUDGES_DESPITE_AN_UNDECIDED_VERDICT -> of(ONE_CORRECTED, 1, ELECTION);
            case KEEPS_A_TRIAL_AT_A_FAILED_VERDICT, SKIPS_A_JUDGED_ENTRY, SKIPS_ANY_OPEN_ENTRY -> of(HEALTHY, 1, SKIP);
            case KEEPS_A_TRIAL_AT_A_REFUSAL, REFUSES_A_JUDGED_ENTRY -> of(HEALTHY, 1, REFUSAL);
            case KEEPS_A_TRIAL_AT_A_TRUNCATED_REFUSAL -> of(HEALTHY, 2, REFUSAL, ELECTION);
            case NEVER_HANDS_OVER, HANDS_OVER_ONLY_TO_A_SUCCESS -> of(ONE_HANGS, 0);
            case HANDS_OVER_A_DOUBT_TO_ANY_TRIAL, LETS_A_DOUBT_EXPIRE -> of(ALL_DOUBT, 0);
            case INTERRUPTS_ONLY_AT_A_FAILED_VERDICT -> of(ALL_HANG, 1, ELECTION);
            default -> anyTryMayThrow(1, ELECTION);
        };
    }

    private static String violationOf(Mistake mistake) {
        return switch (mistake) {
            case TRIES_DESPITE_AN_UNDECIDED_VERDICT,
                    KEEPS_A_TRUNCATED_TRIAL,
                    KEEPS_A_TRIAL_AT_A_REFUSAL,
                    KEEPS_A_TRIAL_AT_A_TRUNCATED_REFUSAL,
                    SKIPS_ANY_OPEN_ENTRY,
                    REFUSES_A_JUDGED_ENTRY -> UNTRIED;
            case NEVER_HANDS_OVER,
                    HANDS_OVER_ONLY_TO_A_SUCCESS,
                    HANDS_OVER_A_DOUBT_TO_ANY_TRIAL,
                    LETS_A_DOUBT_EXPIRE,
                    INTERRUPTS_ONLY_AT_A_FAILED_VERDICT -> STUCK;
            default -> CONTRADICTED;
        };
    }
}
