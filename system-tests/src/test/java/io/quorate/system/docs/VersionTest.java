package io.quorate.system.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.system.Pom;
import io.quorate.system.Repository;
import io.quorate.system.compatibility.data.StoredSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the pages and examples quote the version in {@code .mvn/maven.config}.
 *
 * <p>{@code ./quorate test VersionTest -Dquotes=write} writes it into them.
 */
class VersionTest {
    private static final Path ROOT = Repository.ROOT;
    private static final String VERSION = Pattern.compile("-Drevision=(\\S+)")
            .matcher(Repository.read(ROOT.resolve(".mvn/maven.config")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    private static final String NUMBER = "(\\d+\\.\\d+\\.\\d+(?:-[A-Za-z0-9]+)?)";
    /** A dependency for Maven or Gradle, the name of a file, and the output of a node or a command. */
    private static final Pattern QUOTE = Pattern.compile("(?:<artifactId>quorate[\\w-]*</artifactId>\\s*<version>"
            + "|io\\.quorate:[\\w-]+:|quorate[a-z-]*-|(?:starts with|n\\d:) Quorate |\\bquorate )" + NUMBER);

    @Test
    void pagesAndExamplesQuoteThePresentVersion() throws IOException {
        int quotes = 0;
        List<String> outdated = new ArrayList<>();
        for (Path file : pagesAndExamples()) {
            if ("write".equals(System.getProperty("quotes"))) {
                write(file);
            }
            for (MatchResult quote :
                    QUOTE.matcher(Repository.read(file)).results().toList()) {
                quotes++;
                if (!quote.group(1).equals(VERSION)) {
                    outdated.add(ROOT.relativize(file) + " quotes " + quote.group(1));
                }
            }
        }
        assertThat(outdated)
                .as("the version is %s; run ./quorate test VersionTest -Dquotes=write", VERSION)
                .isEmpty();
        assertThat(quotes).isGreaterThan(15);
    }

    @Test
    void noModuleHasAVersionOfItsOwn() throws IOException {
        Pom root = Pom.read(ROOT.resolve("pom.xml"));
        assertThat(root.text("version")).contains("${revision}");
        assertThat(root.modules())
                .allSatisfy(module -> assertThat(module.text("version").or(() -> module.text("parent/version")))
                        .as(module.artifactId())
                        .contains("${revision}"));
    }

    @Test
    void eachReleaseHasItsSections() throws IOException {
        List<String> releases = Stream.concat(
                        StoredSamples.releases().stream(), Stream.of(VERSION.replaceAll("-.*", "")))
                .distinct()
                .toList();
        List<String> recent = releases.subList(releases.size() - 2, releases.size());
        String changelog = Repository.read(ROOT.resolve("CHANGELOG.md"));
        for (String release : releases) {
            if (recent.contains(release)) {
                assertThat(changelog).as("CHANGELOG.md").containsOnlyOnce("\n## " + release + "\n");
            } else {
                String row = "\n| " + release + " | ";
                assertThat(changelog).as("CHANGELOG.md").containsPattern(Pattern.quote(row) + "`[0-9a-f]{8}`");
                assertThat(ROOT.resolve("docs/releases/older.md"))
                        .content(UTF_8)
                        .containsOnlyOnce(row);
            }
        }
        assertThat(ROOT.resolve("docs/releases/" + recent.get(1) + ".md"))
                .content(UTF_8)
                .containsSubsequence("\n## Before\n", "\n## What changes\n", "\n## What ends the way back\n");
    }

    @Test
    void theChangelogGroupsEachRelease() {
        String[] sections = Repository.read(ROOT.resolve("CHANGELOG.md")).split("(?m)^## ");
        assertThat(List.of(sections).subList(1, sections.length)).isNotEmpty().allSatisfy(release -> {
            String outline = release.lines()
                    .filter(line -> line.startsWith("#") || line.startsWith("- "))
                    .map(line -> line.startsWith("- ") ? "-" : line)
                    .collect(joining());
            assertThat(outline)
                    .as("the items of %s stand under Fixed, Changed and New, in this order", release.split("\n", 2)[0])
                    .matches("(### Fixed-+)?(### Changed-+)?(### New-+)?");
        });
    }

    private static void write(Path file) throws IOException {
        String text = Repository.read(file);
        String updated = QUOTE.matcher(text)
                .replaceAll(quote -> Matcher.quoteReplacement(text.substring(quote.start(), quote.start(1)) + VERSION));
        if (!updated.equals(text)) {
            Files.writeString(file, updated);
        }
    }

    private static List<Path> pagesAndExamples() throws IOException {
        List<Path> files = new ArrayList<>(List.of(ROOT.resolve("README.md"), ROOT.resolve("CONTRIBUTING.md")));
        for (String directory : List.of("docs", "examples")) {
            try (Stream<Path> all = Files.walk(ROOT.resolve(directory))) {
                all.filter(file -> file.getFileName().toString().matches(".*\\.(md|xml|ya?ml|kts|gradle)|Dockerfile"))
                        .filter(file -> !ROOT.relativize(file).toString().matches(".*\\b(target|node_modules)\\b.*"))
                        .forEach(files::add);
            }
        }
        return files;
    }
}
