package io.quorate.system.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.system.Repository;
import io.quorate.testkit.internal.platform.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/tutorial.md} from an empty directory: it writes each file that the page shows, types each command
 * into one shell, and expects the lines that follow it. Only Maven is replaced, by {@link TutorialBuild}, and the
 * address 127.0.0.1, so that the ports are free.
 */
@Tag("process")
class TutorialTest {
    private static final Pattern BLOCK = Pattern.compile(
            "(?:`([\\w/]+\\.\\w+)`[^\\n/]*:\\n\\n<!-- source: (\\S+) -->\\n)?```(\\w+)\\n(.*?)```", Pattern.DOTALL);
    private static final String REPEAT = "# repeat until you see this";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @Test
    void everyStepDoesWhatThePageSays() throws IOException {
        Linux.assume(Linux.LOOPBACK_NETWORK);
        String address = "127.57." + ThreadLocalRandom.current().nextInt(256) + ".1";
        String page = Repository.read(Repository.ROOT.resolve("docs/tutorial.md"));
        Path project = Files.createDirectory(root.resolve("seats"));
        int commands = 0;
        try (TutorialShell shell = new TutorialShell(project, root)) {
            Matcher block = BLOCK.matcher(page.replace("127.0.0.1", address));
            while (block.find()) {
                if (block.group(3).equals("console")) {
                    for (String step : block.group(4).substring(2).split("(?m)^\\$ ", -1)) {
                        follow(step.lines().toList(), shell, project);
                        commands++;
                    }
                } else {
                    assertThat(block.group(1))
                            .as("the page names the file of%n%s", block.group(4))
                            .isNotNull();
                    write(project.resolve(block.group(1)), block.group(2), block.group(4));
                }
            }
        }
        assertThat(commands)
                .isEqualTo(page.lines().filter(line -> line.startsWith("$ ")).count())
                .isPositive();
    }

    /** A region replaces the field or the nested type of the present file that begins with the same line. */
    private static void write(Path file, String source, String text) throws IOException {
        Files.createDirectories(file.getParent());
        if (!source.contains("#")) {
            Files.writeString(file, text);
            return;
        }
        String before = Files.readString(file);
        int start = before.indexOf(text.lines().findFirst().orElseThrow());
        String last = text.endsWith("}\n") ? "\n    }\n" : ";\n";
        int end = before.indexOf(last, start) + last.length();
        Files.writeString(file, before.substring(0, start) + text + before.substring(end));
    }

    private void follow(List<String> step, TutorialShell shell, Path project) throws IOException {
        String command = step.get(0);
        List<String> expected = step.subList(1, step.size());
        if (command.equals("mvn -q package")) {
            TutorialBuild.run(project);
        } else if (command.endsWith(REPEAT)) {
            await().pollInSameThread()
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> type(command, expected, shell));
        } else {
            type(command, expected, shell);
        }
    }

    private void type(String command, List<String> expected, TutorialShell shell) throws IOException {
        TutorialShell.Answer answer = shell.type(command);
        String context = "$ " + command + "\n" + answer.output() + "The logs are in " + root;
        assertThat(answer.exitCode()).as("%s", context).isZero();
        for (String line : expected) {
            assertThat(answer.output()).as("%s", context).containsPattern(pattern(line));
        }
    }

    /** Three dots stand for any text, and the width of a gap may vary. */
    private static String pattern(String line) {
        return Arrays.stream(line.split("\\.\\.\\.", -1))
                .map(part ->
                        Arrays.stream(part.split(" +", -1)).map(Pattern::quote).collect(Collectors.joining(" +")))
                .collect(Collectors.joining(".*"));
    }
}
