package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks for forms that fail on macOS, which has bash 3.2 and the tools of BSD. */
class ScriptsTest {
    private static final Pattern NOT_PORTABLE = Pattern.compile(String.join(
            "|",
            "\\b(mapfile|readarray|coproc|nproc|realpath|globstar|inherit_errexit)\\b",
            "\\b(declare|local|typeset) -\\w*[Agn]",
            "\\$\\{\\w+(\\^|,|@[A-Za-z]|\\[-\\d)",
            "\\|&|&>>|;;?&|\\[\\[ -v |\\bwait -n|\\{\\w+}[<>]",
            "\\bsed -\\w*[iruz]|\\bgrep -\\w*P|\\breadlink -f|\\bstat -c|\\bdate -d|\\bfind .* -printf"));

    private static List<Path> scripts() throws IOException {
        List<Path> scripts = new ArrayList<>(List.of(Repository.ROOT.resolve("quorate")));
        for (String directory :
                List.of(".ci", "tools/scripts", "tools/cli/src/main/archive", "examples/applications")) {
            try (Stream<Path> files = Files.walk(Repository.ROOT.resolve(directory), 2)) {
                files.filter(Files::isRegularFile)
                        .filter(file -> !file.getFileName().toString().contains("."))
                        .forEach(scripts::add);
            }
        }
        return scripts;
    }

    @Test
    void scriptsNeedNeitherBash4NorGnuTools() throws IOException {
        assertThat(scripts()).hasSizeGreaterThan(8);
        for (Path script : scripts()) {
            assertThat(Files.readAllLines(script))
                    .as("the lines of %s", script)
                    .noneMatch(line -> !line.strip().startsWith("#")
                            && NOT_PORTABLE.matcher(line).find());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"mapfile -t a", "local -A a", "echo ${a,,}", "${a[-1]}", "a |& b", "sed -un p", "stat -c %s a"})
    void theSearchFindsSuchForms(String line) {
        assertThat(line).containsPattern(NOT_PORTABLE);
    }
}
