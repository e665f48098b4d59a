package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The exceptions to the first promise. The header of {@value #FILE} describes their format. */
record DeliberateBreaks(List<Entry> entries) {
    static final String FILE = "deliberate-breaks.txt";

    /** The key of a line that {@link ApiComparison} reports. */
    static final String JAVA = "java";

    /** The key of a line that has left the {@link ItemList}. */
    static final String ITEM = "item";

    /** One break: its title, and its lines of the form {@code key: text}. */
    record Entry(String title, List<String> lines) {
        Entry {
            if (values(lines, "gain").size() != 1
                    || values(lines, "step").size() != 1
                    || !lines.stream().allMatch(line -> line.matches("(gain|step|java|item): \\S.*"))) {
                fail("In " + FILE + ", '" + title + "' needs one line 'gain: ...' and one line 'step: ...'. "
                        + "All its other lines begin with 'java: ' or 'item: '.");
            }
        }

        String step() {
            return values(lines, "step").get(0);
        }
    }

    static DeliberateBreaks listed() throws IOException {
        try (InputStream text = DeliberateBreaks.class.getResourceAsStream(FILE)) {
            return parse(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    static DeliberateBreaks parse(String text) {
        String content = text.lines().filter(line -> !line.startsWith("#")).collect(Collectors.joining("\n"));
        return new DeliberateBreaks(Stream.of(content.split("\n{2,}"))
                .filter(block -> !block.isBlank())
                .map(block -> block.strip().lines().toList())
                .map(lines -> new Entry(lines.get(0), lines.subList(1, lines.size())))
                .toList());
    }

    /** Fails unless the lines with a key are exactly the changes that a comparison with the baseline has found. */
    void requireExactly(String key, Collection<String> found) {
        List<String> listed = entries.stream()
                .flatMap(entry -> values(entry.lines(), key).stream())
                .toList();
        String unlisted = without(key, found, listed);
        if (!unlisted.isEmpty()) {
            fail("These changes break programs that follow the baseline's documents:\n" + unlisted
                    + "\nRestore the old form; a new method of an interface needs a default implementation. "
                    + "If users gain from a break, add its lines to " + FILE + ", with the gain and the upgrade step.");
        }
        String stale = without(key, listed, found);
        if (!stale.isEmpty()) {
            fail(FILE + " lists changes that the build does not have. Remove these lines:\n" + stale);
        }
    }

    /** Fails unless a page repeats each upgrade step. Line breaks and links may differ. */
    void requireStepsIn(String page, String markdown) {
        String text = markdown.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1").replaceAll("\\s+", " ");
        for (Entry entry : entries) {
            if (!text.contains(entry.step())) {
                fail(page + " must repeat the upgrade step of '" + entry.title() + "':\n" + entry.step());
            }
        }
    }

    private static List<String> values(List<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + ": "))
                .map(line -> line.substring(key.length() + 2))
                .toList();
    }

    private static String without(String key, Collection<String> all, Collection<String> others) {
        return all.stream()
                .filter(change -> !others.contains(change))
                .map(change -> key + ": " + change)
                .collect(Collectors.joining("\n"));
    }
}
