package io.quorate.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

class BaselineTest {
    private static final String COMMIT = "0123abcd";

    private final List<String> console = new ArrayList<>();

    @TempDir
    Path root;

    @Tag(Baseline.TAG)
    @Test
    void aReleaseHasItsOwnJarsAndTheirLibraries() {
        Baseline release = Baseline.newest();
        assertThat(release.classPath())
                .allMatch(Files::isRegularFile)
                .contains(release.jar("quorate-api"), release.jar("quorate-cli"), release.jar("quorate-coordination"))
                .doesNotContain(release.jar("quorate-examples"))
                .anyMatch(jar -> jar.getFileName().toString().startsWith("logback-classic"));
        assertThat(release.classPath("quorate-api"))
                .as("no libraries of its tests")
                .hasSize(1);
        assertThat(release.classPathWithExamples()).contains(release.jar("quorate-examples"));
    }

    @Test
    void sourcesWithoutAHistorySkipAllTestsWithOneLine() {
        History history = new History(root, false, console::add);

        assertThatThrownBy(() -> history.require(COMMIT)).isInstanceOf(TestAbortedException.class);
        assertThatThrownBy(() -> history.require(COMMIT)).isInstanceOf(TestAbortedException.class);

        assertThat(console).singleElement().asString().contains("skipped", COMMIT, "is not a git clone");
    }

    @Test
    void aCloneThatGitCannotReadIsReportedInOneLine() throws IOException {
        Files.writeString(root.resolve(".git"), "gitdir: missing");

        assertThatThrownBy(() -> new History(root, false, console::add).require(COMMIT))
                .isInstanceOf(TestAbortedException.class);

        assertThat(console).singleElement().asString().hasLineCount(1);
    }

    @Test
    void aMissingHistoryFailsIfTheTestsAreRequired() {
        assertThatThrownBy(() -> new History(root, true, console::add).require(COMMIT))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("git fetch --unshallow");
    }

    @Test
    void aReleaseIsKnownByItsNameAndByItsCommit() {
        assertThat(Baseline.of("083a0e00")).isSameAs(Baseline.newest()).hasToString("0.10.0");
        assertThat(Baseline.of(COMMIT)).hasToString(COMMIT);
    }

    @Test
    void aNameThatCanMoveIsNotABaseline() {
        assertThatThrownBy(() -> Baseline.of("main")).isInstanceOf(IllegalArgumentException.class);
    }
}
