package io.quorate.system.compatibility.behaviour;

import io.quorate.system.Repository;
import io.quorate.system.compatibility.Baseline;
import io.quorate.system.compatibility.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the expectations that the tests have lost since the newest release, to be compared with the changelog. No build runs it,
 * because its name is not that of a test: use {@code ./quorate test EditedTestsReport}.
 */
class EditedTestsReport {
    /** The tests of all modules, and the contracts. */
    private static final List<String> SOURCES = List.of("*/src/test/*.java", "testkit/src/main/*/contract/*.java");

    @Test
    void print(@TempDir Path released) throws IOException {
        Baseline release = Baseline.newest();
        release.unpack(released);
        List<String> changed = new ArrayList<>(git("diff", "--name-only", "--no-renames", release.commit()));
        changed.addAll(git("ls-files", "--others", "--exclude-standard"));

        var lost = new EditedTests(methods(released, changed), methods(Repository.ROOT, changed)).lost();

        System.out.println("Methods that have lost an expectation since " + release + ": " + lost.size());
        lost.forEach((method, lines) -> System.out.println(method + "\n    " + String.join("\n    ", lines)));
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
