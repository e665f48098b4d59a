package io.quorate.system.mutants;

import io.quorate.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads {@code tools/scripts/mutants.txt}, whose first lines describe the format. */
final class MistakeList {
    private static final Pattern EMPTY_LINES = Pattern.compile("\\R{2,}");
    private static final String OLD = "- ";
    private static final String NEW = "+ ";

    private MistakeList() {}

    static List<Mistake> read() throws IOException {
        return EMPTY_LINES
                .splitAsStream(Files.readString(Repository.ROOT.resolve("tools/scripts/mutants.txt")))
                .map(entry ->
                        entry.lines().filter(line -> !line.startsWith("#")).toList())
                .filter(lines -> !lines.isEmpty())
                .map(MistakeList::parse)
                .toList();
    }

    private static Mistake parse(List<String> lines) {
        if (lines.size() < 3
                || !lines.stream().skip(2).allMatch(line -> line.startsWith(OLD) || line.startsWith(NEW))) {
            throw malformed(lines);
        }
        List<String> place = List.of(lines.get(1).split(" ", -1));
        if (place.size() < 3) {
            throw malformed(lines);
        }
        List<String> tests = place.subList(2, place.size());
        return new Mistake(lines.get(0), place.get(0), place.get(1), tests, text(lines, OLD), text(lines, NEW));
    }

    private static String text(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .collect(Collectors.joining("\n"));
    }

    private static IllegalArgumentException malformed(List<String> lines) {
        return new IllegalArgumentException("An entry of tools/scripts/mutants.txt needs a name,"
                + " a line 'MODULE CLASS TEST', and then only lines that begin with '- ' or '+ ':\n"
                + String.join("\n", lines));
    }
}
