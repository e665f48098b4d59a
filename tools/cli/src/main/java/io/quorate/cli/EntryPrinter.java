package io.quorate.cli;

import io.quorate.internal.recovery.DescribedLog;
import java.io.PrintWriter;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Prints described entries as they come: a line for each, or one JSON object for all. */
final class EntryPrinter {
    private static final int MAX_CHARACTERS = 4_000;
    private static final DateTimeFormatter DATE =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final PrintWriter out;
    private final boolean json;
    private int count;

    /** Begins the output. */
    EntryPrinter(PrintWriter out, boolean json) {
        this.out = out;
        this.json = json;
        out.print(json ? "{\"entries\":[" : "");
    }

    int count() {
        return count;
    }

    void print(DescribedLog at, Map<String, Object> fields) {
        out.print(json ? (count == 0 ? "" : ",") + object(at, fields) : line(at, fields));
        count++;
    }

    private static String object(DescribedLog at, Map<String, Object> fields) {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("index", at.index());
        at.date().ifPresent(date -> all.put("date", DATE.format(date)));
        all.put("decided", at.isDecided());
        all.putAll(fields);
        return ValueText.FOR_PROGRAMS.of(all);
    }

    private static String line(DescribedLog at, Map<String, Object> fields) {
        Map<String, Object> rest = new LinkedHashMap<>(fields);
        StringBuilder line = new StringBuilder(
                at.index() + " " + at.date().map(DATE::format).orElse("-") + " " + rest.remove("kind"));
        Optional.ofNullable(rest.remove("command"))
                .ifPresent(name -> line.append(' ').append(name));
        Optional.ofNullable(rest.remove("values"))
                .ifPresent(values -> line.append(' ').append(cut(ValueText.FOR_PEOPLE.of(values))));
        rest.forEach((name, value) -> line.append(' ').append(name).append('=').append(ValueText.FOR_PEOPLE.of(value)));
        return line + (at.isDecided() ? "\n" : " (not known to be decided)\n");
    }

    private static String cut(String values) {
        return values.length() > MAX_CHARACTERS
                ? values.substring(0, MAX_CHARACTERS) + "... (--json shows the rest)"
                : values;
    }

    /** Ends the output with the values of the whole answer, and returns its exit code. */
    int end(Answer.Outcome outcome, Map<String, ?> values) {
        if (json) {
            Map<String, Object> all = new LinkedHashMap<>(values);
            all.put("result", Answer.word(outcome));
            all.put("exit", outcome.exitCode);
            out.println("]," + ValueText.FOR_PROGRAMS.of(all).substring(1));
        }
        out.flush();
        return outcome.exitCode;
    }
}
