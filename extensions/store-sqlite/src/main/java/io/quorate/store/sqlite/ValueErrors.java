package io.quorate.store.sqlite;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.sqlite.core.Codes;

/** Tells the errors that values cause from the mistakes in a statement that show only when it runs. */
final class ValueErrors {
    /** Matches from the beginning of a message, because its rest may quote a value. */
    private static final Pattern MISTAKE = Pattern.compile("\\S+ is (refused|not deterministic)"
            + "|\\w+\\(\\) (requires an even|needs an odd) number of arguments"
            + "|unable to use function");

    private static final Pattern CLOCK = Pattern.compile("\\w+" + Pattern.quote(Functions.USES_CLOCK));

    private static final Set<String> CLOCK_WORDS = Set.of("now", "localtime", "utc", "subsec", "subsecond");

    private ValueErrors() {}

    /** Returns whether other values could have avoided an error of a statement that SQLite has accepted. */
    static boolean include(int code, String reason, String sql, Schema schema) {
        if (code != Codes.SQLITE_ERROR) {
            return code == Codes.SQLITE_TOOBIG || code == Codes.SQLITE_MISMATCH;
        }
        if (CLOCK.matcher(reason).lookingAt()) {
            return !namesClock(sql, schema);
        }
        return !MISTAKE.matcher(reason).lookingAt() && !reason.startsWith(TextFunction.SHORT_HEAP);
    }

    /** Returns whether {@code 'now'} or a similar text is in the statement, or in a default, view or trigger that it may use. */
    private static boolean namesClock(String sql, Schema schema) {
        Set<String> reach = relatedWords(sql, schema);
        return namesClock(sql)
                || schema.entries().stream()
                        .anyMatch(entry -> reach.contains(Token.fold(entry.table())) && namesClock(entry.sql()));
    }

    /** Finds more than {@link Reach}. It must stay so, because it decides which errors the commands in a log can catch. */
    private static Set<String> relatedWords(String sql, Schema schema) {
        Set<String> reached = new HashSet<>(Token.words(sql));
        Set<String> tables = new HashSet<>();
        schema.entries().forEach(entry -> tables.add(Token.fold(entry.table())));
        Set<Schema.Entry> remaining = new HashSet<>(schema.entries());
        List<Schema.Entry> running;
        do {
            running = remaining.stream()
                    .filter(entry -> entry.is("table")
                            ? hasActionsOn(schema.words(entry), reached, tables)
                            : !entry.is("index") && reached.contains(Token.fold(entry.table())))
                    .toList();
            running.forEach(entry -> reached.addAll(schema.words(entry)));
            running.forEach(remaining::remove);
        } while (!running.isEmpty());
        return reached;
    }

    private static boolean hasActionsOn(Set<String> own, Set<String> reached, Set<String> tables) {
        return (own.contains("cascade") || own.contains("set"))
                && own.stream().anyMatch(parent -> reached.contains(parent) && tables.contains(parent));
    }

    private static boolean namesClock(String sql) {
        return Token.split(sql).stream()
                .anyMatch(token -> !token.is(token.word()) && CLOCK_WORDS.contains(token.word()));
    }
}
