package io.quorate.system.compatibility.behaviour;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The present tests expect everything that those of the newest release did, or a reason says why not. */
@Tag(Baseline.TAG)
class ReleasedExpectationsTest {
    /** The tests of all modules, and the contracts. */
    private static final List<String> SOURCES = List.of("*/src/test/*.java", "testkit/src/main/*/contract/*.java");

    @Test
    void eachEditedExpectationHasAReason(@TempDir Path released) throws IOException {
        Baseline release = Baseline.newest();
        release.unpack(released);
        List<String> changed = new ArrayList<>(git("diff", "--name-only", "--no-renames", release.commit()));
        changed.addAll(git("ls-files", "--others", "--exclude-standard"));

        List<String> problems = new EditedTests(methods(released, changed), methods(Repository.ROOT, changed))
                .problems(Expectations.edited(release));

        assertThat(problems)
                .withFailMessage(() -> "The tests differ from release " + release + ". Its list 'edited' in "
                        + Expectations.FILE + " must say why an old result was wrong, or why no program can notice"
                        + " the difference.\n\n" + String.join("\n\n", problems))
                .isEmpty();
    }

    private static List<String> git(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        command.add("--");
        command.addAll(SOURCES);
        return Tool.run(Repository.ROOT, command)
                .lines()
                .filter(line -> line.endsWith(".java")) // The output also has the warnings of git.
                .toList();
    }

    private static List<SourceMethod> methods(Path root, List<String> files) throws IOException {
        return SourceMethod.in(
                files.stream().map(root::resolve).filter(Files::exists).toList());
    }
}
