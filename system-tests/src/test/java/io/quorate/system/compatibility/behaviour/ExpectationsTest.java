package io.quorate.system.compatibility.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.quorate.system.compatibility.Baseline;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ExpectationsTest {
    private final Expectations expected = parse("""
            methods = 2
            left-out = [{ tests = [DocsTest, kv.session, "IdTest#grows"], reason = "They take long." }]
            corrected = [{ test = "SumTest#adds", fails-with = "expected: 5", reason = "2 + 2 is 4." }]
            """);

    private static Expectations parse(String section) {
        return new Expectations(ConfigFactory.parseString(section));
    }

    @Test
    void aCorrectedTestMayFailWithTheListedText() {
        assertThat(expected.problems(Map.of("SumTest#adds", "expected: 5 but was: 4", "SumTest#starts", "")))
                .isEmpty();
    }

    @Test
    void anUnlistedFailureIsAProblem() {
        assertThat(expected.problems(Map.of("SumTest#adds", "expected: 5", "SumTest#starts", "expected: 5")))
                .singleElement()
                .asString()
                .startsWith("SumTest#starts fails.");
    }

    @Test
    void aCorrectedTestThatFailsForAnotherReasonIsAProblem() {
        assertThat(expected.problems(Map.of("SumTest#adds", "NoSuchMethodError", "SumTest#starts", "")))
                .singleElement()
                .asString()
                .contains("SumTest#adds fails.", "NoSuchMethodError");
    }

    @Test
    void aCorrectedTestThatPassesOrDoesNotRunIsAProblem() {
        for (String test : List.of("SumTest#adds", "SumTest#stops")) {
            assertThat(expected.problems(Map.of(test, "", "SumTest#starts", "")))
                    .singleElement()
                    .asString()
                    .contains("SumTest#adds is listed as corrected", "does not fail");
        }
    }

    @Test
    void aSelectionThatShrinksIsAProblem() {
        assertThat(expected.problems(Map.of("SumTest#adds", "expected: 5")))
                .singleElement()
                .asString()
                .contains("Only 1 test methods ran", "requires 2");
    }

    @Test
    void onlyWholeNamesAreLeftOut() {
        List<String> tests = List.of("a.DocsTest", "a.MoreDocsTest", "a.kv.session.KillTest", "a.kv.sessions.IdTest");

        assertThat(expected.withoutLeftOut(tests)).containsExactly("a.MoreDocsTest", "a.kv.sessions.IdTest");
        assertThat(expected.leftOutMethods()).containsExactly("IdTest#grows");
        assertThatThrownBy(() -> expected.withoutLeftOut(List.of("a.DocsTest")))
                .hasMessageContaining("leaves out kv.session, but there is no such test");
    }

    @Test
    void anEntryNeedsAReason() {
        assertThatThrownBy(() -> parse("methods = 1, corrected = [{ test = T, fails-with = x }]"))
                .hasMessageContaining("needs a text for 'reason'");
    }

    @ParameterizedTest
    @MethodSource("io.quorate.system.compatibility.Baseline#all")
    void everyReleaseRequiresTestsOfEachModule(Baseline release) {
        for (String module : List.of("api", "coordination", "examples")) {
            assertThat(Expectations.of(release, module).problems(Map.of()))
                    .anyMatch(problem -> problem.startsWith("Only 0 test methods ran"));
        }
    }
}
