package io.quorate.system.compatibility.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples of each release, and its tests that use only published names, run unchanged on the present build. */
@Tag(Baseline.TAG)
@Tag("search")
@Isolated("The released tests use two cores, and many of them depend on time")
class ReleasedBehaviourTest {
    private static final String RELEASES = "io.quorate.system.compatibility.Baseline#selected";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @MethodSource(RELEASES)
    void theReleasedTestsOfTheApiPass(Baseline release) throws IOException {
        check(release, "api");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void theReleasedTestsOfCoordinationPass(Baseline release) throws IOException {
        check(release, "coordination");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void theReleasedExamplesPassTheirTests(Baseline release) throws IOException {
        check(release, "examples");
    }

    private void check(Baseline release, String name) throws IOException {
        Expectations expected = Expectations.of(release, name);
        ReleasedModule module = new ReleasedModule(release, name, directory);
        List<String> selected = module.compileAndSelect(expected.withoutLeftOut(module.tests()));
        assertThat(selected)
                .as("the tests of %s in release %s that use only published names", name, release)
                .isNotEmpty();

        Map<String, String> results = module.run(selected, expected.leftOutMethods());

        List<String> problems = expected.problems(results);
        assertThat(problems)
                .withFailMessage(() -> "The tests of " + name + " in release " + release + ", on the present build:\n\n"
                        + String.join("\n\n", problems))
                .isEmpty();
    }
}
