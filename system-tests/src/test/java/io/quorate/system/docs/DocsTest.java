package io.quorate.system.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.ReplicaStatus.Health.State;
import io.quorate.examples.cli.AllCommands;
import io.quorate.system.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Checks the documents. A snippet after a {@code source} comment must be equal to that {@link Snippet}. Every HOCON
 * block must be valid. Every named command, script, type, member of a type, link and heading must exist.
 *
 * <p>{@code ./quorate test DocsTest -Dquotes=write} copies the
 * sources into the documents.
 */
class DocsTest {
    private static final Path ROOT = Repository.ROOT;
    private static final Pattern QUOTE =
            Pattern.compile("<!-- source: (\\S+) -->\\n```\\w+\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern COMMAND = Pattern.compile("\\./quorate ([a-z]+)");
    private static final Pattern SCRIPT = Pattern.compile("(?:\\w+/)*scripts/[\\w.-]*\\w");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern JAVADOC_CODE = Pattern.compile("\\{@code ([^}\\n]+)}");
    /** A name such as LogWriter, LogWriter.java, Ready.send or Codec.int64(). */
    private static final Pattern TYPE = Pattern.compile(
            "(?<![\\w-])((?:[A-Z][a-z0-9]+){2,}\\b|[A-Z][a-z]\\w*(?=\\.(?!class\\b)\\w))(?:\\.(?!java\\b|class\\b)(\\w+))?");
    /** Also finds the types of other libraries, if the sources import them. */
    private static final Pattern KNOWN_TYPE =
            Pattern.compile("\\b(?:class |interface |enum |record |import (?!io\\.quorate)[\\w.]+\\.)(\\w+)");

    private static final Pattern WITHOUT_NODE = Pattern.compile("quorate admin [a-z-]+ --\\S+");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");
    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| ([^|]+) \\|");
    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/.-]+\\.md");
    /** The place where a long text continues on the next line. */
    private static final Pattern SPLIT_TEXT = Pattern.compile("\"\\s*\\+\\s*\"");

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> documents() throws IOException {
        List<Path> documents = new ArrayList<>();
        try (Stream<Path> top = Files.list(ROOT);
                Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .forEach(documents::add);
        }
        try (Stream<Path> applications = Files.list(Repository.APPLICATIONS)) {
            Stream.concat(Repository.MODULES.stream(), applications.sorted())
                    .map(module -> module.resolve("README.md"))
                    .filter(Files::exists)
                    .forEach(documents::add);
        }
        assertThat(documents).contains(ROOT.resolve("README.md"));
        return documents;
    }

    private static List<String> find(Pattern pattern, String text, int group) {
        List<String> found = new ArrayList<>();
        Matcher matcher = pattern.matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(group));
        }
        return found;
    }

    private static void writeQuotes(Path document) throws IOException {
        String text = QUOTE.matcher(read(document)).replaceAll(quote -> {
            String before = quote.group().substring(0, quote.start(2) - quote.start());
            return Matcher.quoteReplacement(before + Snippet.of(quote.group(1)) + "```");
        });
        Files.writeString(document, text);
    }

    @Test
    void quotesAreFilesOfTheBuild() throws IOException {
        int quotes = 0;
        for (Path document : documents()) {
            if ("write".equals(System.getProperty("quotes"))) {
                writeQuotes(document);
            }
            Matcher quote = QUOTE.matcher(read(document));
            while (quote.find()) {
                quotes++;
                String source = quote.group(1);
                assertThat(quote.group(2)).as("%s quotes %s", document, source).isEqualTo(Snippet.of(source));
            }
        }
        assertThat(quotes).isPositive();
    }

    @Test
    void everyJavaSnippetIsAQuote() throws IOException {
        for (Path document : documents()) {
            String text = read(document);
            long java = find(BLOCK, text, 1).stream().filter("java"::equals).count();
            long quoted = find(QUOTE, text, 1).stream()
                    .filter(path -> path.matches(".*\\.java(#.*)?"))
                    .count();
            assertThat(java)
                    .as("Java snippets of %s that are not quotes of compiled files", document)
                    .isEqualTo(quoted);
        }
    }

    @Test
    void hoconCanBeRead() throws IOException {
        for (Path document : documents()) {
            Matcher block = BLOCK.matcher(read(document));
            while (block.find()) {
                if (block.group(1).equals("hocon")) {
                    assertThat(ConfigFactory.parseString(block.group(2)).root()).isNotEmpty();
                }
            }
        }
    }

    @Test
    void theHoconOfTheReadmeChoosesTheProtocol(@TempDir Path data) {
        String line = find(Pattern.compile("(?s)```hocon\\n(.*?)```"), read(ROOT.resolve("README.md")), 1)
                .get(0);
        Config rest = ConfigFactory.parseMap(Map.of(
                "quorate.cluster", "counter",
                "quorate.node", "n1",
                "quorate.members.n1", "127.0.0.1:7411",
                "quorate.storage-file.directory", data.toString()));
        assertThat(Quorate.check(rest)).singleElement().asString().contains("no protocol is chosen");
        assertThat(Quorate.check(ConfigFactory.parseString(line).withFallback(rest)))
                .isEmpty();
    }

    @Test
    void theIndexAndEachPageLinkToEachOther() throws IOException {
        Path index = ROOT.resolve("docs/README.md");
        List<Path> listed = linkedFiles(index, read(index));
        assertThat(documents())
                .filteredOn(page -> !page.getParent().equals(ROOT) && !page.equals(index))
                .isNotEmpty()
                .allSatisfy(page -> {
                    assertThat(listed).as("the links of docs/README.md").contains(page);
                    String head = read(page).lines().limit(3).collect(joining("\n"));
                    assertThat(linkedFiles(page, head))
                            .as("the links in the head of %s", page)
                            .contains(index);
                });
    }

    private static List<Path> linkedFiles(Path page, String text) {
        return find(LINK, text, 1).stream()
                .map(link -> page.resolveSibling(link).normalize())
                .toList();
    }

    @Test
    void pagesThatTheSourcesNameExist() throws IOException {
        for (Path file : files(".*/src/main/.*\\.(java|conf)|.*/examples/(conf|kubernetes)/.*\\.(conf|ya?ml)")) {
            for (String page : find(PAGE, read(file), 0)) {
                assertThat(ROOT.resolve(page)).as("named in %s", file).exists();
            }
        }
    }

    /** The nodes of a release go on printing these paths. */
    @ParameterizedTest
    @ValueSource(strings = {"clients", "databases", "disaster", "extending", "porting", "storages", "tls"})
    void pagesThatReleasedMessagesNameKeepTheirPaths(String page) {
        assertThat(ROOT.resolve("docs/" + page + ".md")).exists();
    }

    @Test
    void commandsExist() throws IOException {
        CommandLine line = AllCommands.commandLine();
        for (Path document : documents()) {
            for (String command : find(COMMAND, read(document), 1)) {
                assertThat(line.getSubcommands()).as("named in %s", document).containsKey(command);
            }
        }
    }

    @Test
    void scriptsExist() throws IOException {
        for (Path document : documents()) {
            for (String script : find(SCRIPT, read(document), 0)) {
                assertThat(ROOT.resolve(script)).as("named in %s", document).exists();
            }
        }
    }

    private static List<Path> files(String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(ROOT)) {
            return all.filter(file -> file.toString().matches(pattern)).toList();
        }
    }

    /** Returns the sources that declare a type, or import it from another library, by its name. */
    private static Map<String, List<String>> sources() {
        List<Path> files = new ArrayList<>(Repository.javaFiles("src"));
        files.addAll(Repository.javaFilesIn(Repository.APPLICATIONS.resolve("src")));
        files.addAll(Repository.javaFilesIn(Repository.APPLICATIONS.resolve("etcd/src")));
        files.addAll(Repository.javaFilesIn(Repository.APPLICATIONS.resolve("metadata/src")));
        files.addAll(Repository.javaFilesIn(Repository.APPLICATIONS.resolve("spring-boot-4/src")));
        files.addAll(Repository.javaFilesIn(Repository.APPLICATIONS.resolve("tutorial/src")));
        Map<String, List<String>> sources = new HashMap<>();
        for (Path file : files) {
            String source = read(file);
            find(KNOWN_TYPE, source, 1)
                    .forEach(type -> sources.computeIfAbsent(type, name -> new ArrayList<>())
                            .add(source));
        }
        return sources;
    }

    /** Returns the code in the running text of the documents, and of the pages of the runtime's packages. */
    private static Map<Path, List<String>> inlineCode() throws IOException {
        Map<Path, List<String>> code = new TreeMap<>();
        for (Path document : documents()) {
            code.put(document, find(INLINE_CODE, read(document).replaceAll("(?s)```.*?```", ""), 1));
        }
        Repository.javaFilesIn(Repository.sources("runtime")).stream()
                .filter(file -> file.endsWith("package-info.java"))
                .forEach(page -> code.put(page, find(JAVADOC_CODE, read(page), 1)));
        return code;
    }

    @Test
    void typesAndTheirMembersExist() throws IOException {
        Map<String, List<String>> sources = sources();
        List<String> alerts = alerts();
        int types = 0;
        for (Map.Entry<Path, List<String>> document : inlineCode().entrySet()) {
            Matcher type = TYPE.matcher(document.getValue().stream()
                    .filter(code -> !alerts.contains(code))
                    .collect(joining("\n")));
            while (type.find()) {
                types++;
                Pattern member = Pattern.compile("\\b" + Objects.requireNonNullElse(type.group(2), "") + "\\b");
                assertThat(sources.getOrDefault(type.group(1), List.of()).stream()
                                .anyMatch(source -> member.matcher(source).find()))
                        .as("%s, which %s names, exists in the sources", type.group(), document.getKey())
                        .isTrue();
            }
        }
        assertThat(types).isPositive();
    }

    /** An operator copies such a command as it is, also from an error message. */
    @Test
    void administrationCommandsNameANode() throws IOException {
        List<Path> files = new ArrayList<>(documents());
        files.addAll(files(".*/src/main/.*\\.java|.*/examples/conf/.*\\.conf"));
        for (Path file : files) {
            assertThat(find(WITHOUT_NODE, read(file), 0))
                    .as("commands without --connect in %s", file)
                    .isEmpty();
        }
    }

    /** Operators search for these texts. */
    @Test
    void statesAndMessagesForOperatorsExist() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (Path file : Repository.javaFiles("src/main")) {
            sources.append(SPLIT_TEXT.matcher(read(file)).replaceAll(""));
        }
        assertThat(symptoms("Health"))
                .containsExactlyInAnyOrderElementsOf(Stream.of(State.values())
                        .map(state -> state.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                        .toList());
        assertThat(codeInFirstCells(read(ROOT.resolve("docs/reference/messages.md"))))
                .isNotEmpty()
                .allSatisfy(message ->
                        assertThat(sources.indexOf(message)).as(message).isNotNegative());
    }

    @Test
    void everyAlertHasARemedy() {
        assertThat(symptoms("Alerts")).isNotEmpty().hasSameElementsAs(alerts());
    }

    private static List<String> alerts() {
        return find(ALERT, read(ROOT.resolve("examples/conf/alerts.yml")), 1);
    }

    /** Returns the code in the first cells of the tables in one section of the page on troubleshooting. */
    private static List<String> symptoms(String heading) {
        return Stream.of(read(ROOT.resolve("docs/troubleshooting.md")).split("\n## "))
                .filter(section -> section.startsWith(heading + "\n"))
                .flatMap(section -> codeInFirstCells(section).stream())
                .toList();
    }

    private static List<String> codeInFirstCells(String text) {
        return find(FIRST_CELL, text, 1).stream()
                .flatMap(cell -> find(INLINE_CODE, cell, 1).stream())
                .toList();
    }

    @Test
    void linksLeadSomewhere() throws IOException {
        for (Path document : documents()) {
            for (String link : find(LINK, read(document), 1)) {
                assertThat(document.resolveSibling(link))
                        .as("linked in %s", document)
                        .exists();
            }
        }
    }

    /** Returns the explicit anchors, and those that GitHub makes of the headings. */
    private static List<String> anchors(Path document) {
        String text = read(document).replaceAll("(?s)```.*?```", "");
        List<String> anchors = find(ANCHOR, text, 1);
        for (String heading : find(HEADING, text, 1)) {
            anchors.add(
                    heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'));
        }
        return anchors;
    }

    @Test
    void linkedHeadingsExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path document : documents()) {
            Matcher link = LINK.matcher(read(document));
            while (link.find()) {
                Path target = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
                if (link.group(2) != null && !anchors(target).contains(link.group(2))) {
                    broken.add(ROOT.relativize(document) + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }
}
