package io.quorate.system.docs;

import static java.util.stream.Collectors.joining;

import io.quorate.system.Repository;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The text that a {@code source} comment of a document names. {@code PATH} is a whole file. {@code PATH#NAME} is the
 * lines between {@code // @start region=NAME} and {@code // @end region=NAME}, without their common indentation. The
 * marks themselves are never quoted.
 */
final class Snippet {
    private static final Pattern MARK = Pattern.compile("\\s*(//|<!--) @(start|end) region=[\\w-]+( -->)?");

    private Snippet() {}

    static String of(String source) {
        String[] name = source.split("#", 2);
        List<String> lines =
                Repository.read(Repository.ROOT.resolve(name[0])).lines().toList();
        if (name.length == 1) {
            return withoutMarks(lines) + "\n";
        }
        List<String> stripped = lines.stream()
                .map(line -> line.strip().replaceAll("^<!--(.*) -->$", "//$1"))
                .toList();
        int start = stripped.indexOf("// @start region=" + name[1]);
        int end = stripped.indexOf("// @end region=" + name[1]);
        if (start < 0 || end < start) {
            throw new AssertionError(name[0] + " has no region " + name[1] + " with a start and an end");
        }
        return withoutMarks(lines.subList(start, end)).stripTrailing().stripIndent() + "\n";
    }

    private static String withoutMarks(List<String> lines) {
        return lines.stream().filter(line -> !MARK.matcher(line).matches()).collect(joining("\n"));
    }
}
