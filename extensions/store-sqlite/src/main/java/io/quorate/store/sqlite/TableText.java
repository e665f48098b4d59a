package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The {@code CREATE TABLE} statement of a table, and variants of it that store the rows in the same way. */
final class TableText {
    static final Set<String> BARE_VALUES = Set.of("true", "false", "rowid", "oid");

    private final String name;
    private final String sql;

    /** The tokens of each column and table constraint. Of each group in parentheses, only the parentheses are left. */
    private final List<List<Token>> definitions = new ArrayList<>();

    /**
     * A generated column.
     *
     * @param name as a {@link Token#word}
     * @param reference the name for a query
     * @param clause the place of {@code GENERATED ALWAYS AS (...) STORED}
     */
    record Generated(String name, String reference, String expression, boolean isStored, Span clause) {}

    record Span(int begin, int end) {}

    TableText(String name, String sql) {
        this.name = name;
        this.sql = sql;
        int depth = 0;
        for (Token token : Token.split(sql)) {
            depth -= token.is(")") ? 1 : 0;
            if (token.is(depth == 0 ? "(" : ",") && depth <= 1) {
                definitions.add(new ArrayList<>());
            } else if (depth == 1) {
                definitions.get(definitions.size() - 1).add(token);
            }
            depth += token.is("(") ? 1 : 0;
        }
    }

    static TableText read(Database database, String name) throws SQLException {
        String query = "select sql from sqlite_schema where type = 'table' and name = ?";
        return new TableText(name, database.texts(query, name).get(0));
    }

    String name() {
        return name;
    }

    String sql() {
        return sql;
    }

    List<Generated> generatedColumns() {
        List<Generated> columns = new ArrayList<>();
        for (List<Token> column : definitions) {
            for (int i = 1; i < column.size(); i++) {
                if (Token.has(column, i, "as", "(", ")")) {
                    boolean isStored = Token.has(column, i + 3, "stored");
                    Token first = column.get(i > 2 && Token.has(column, i - 2, "generated", "always") ? i - 2 : i);
                    Token last = column.get(isStored ? i + 3 : i + 2);
                    String expression = sql.substring(
                            column.get(i + 1).end(), column.get(i + 2).begin());
                    Token own = column.get(0);
                    columns.add(new Generated(
                            own.word(), spelling(own), expression, isStored, new Span(first.begin(), last.end())));
                }
            }
        }
        return columns;
    }

    /** Returns each as a {@link Token#word}. */
    List<String> columnsWithComputedDefaults() {
        return definitions.stream()
                .filter(column -> IntStream.range(1, column.size()).anyMatch(i -> Token.has(column, i, "default", "(")))
                .map(column -> column.get(0).word())
                .toList();
    }

    /** Keeps the case, because SQLite ignores it only for ASCII. */
    private String spelling(Token name) {
        String text = sql.substring(name.begin(), name.end());
        return Database.quote(new Token(text, name.begin(), name.end()).word());
    }

    /** Returns the generated columns on which an expression depends, directly or through others. */
    List<Generated> generatedColumnsOf(String expression) {
        Set<String> words = new HashSet<>(Token.words(expression));
        List<Generated> remaining = generatedColumns();
        List<Generated> used = new ArrayList<>();
        for (int i = 0; i < remaining.size(); i++) {
            if (words.contains(remaining.get(i).name())) {
                used.add(remaining.get(i));
                words.addAll(Token.words(remaining.remove(i).expression()));
                i = -1;
            }
        }
        return used;
    }

    /** Returns whether a generated column has a word that was a value before {@code ALTER TABLE} gave it to a column. */
    boolean mayHaveTakenOverWords() {
        List<String> names =
                definitions.stream().map(tokens -> tokens.get(0).word()).toList();
        for (Generated column : generatedColumns()) {
            for (int i = 0; i < names.size(); i++) {
                boolean mayBeNew = i > names.indexOf(column.name()) || BARE_VALUES.contains(names.get(i));
                if (mayBeNew && mayMeanValue(column.expression(), names.get(i))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether SQL has the name of a column in a form that is a value as long as that column does not exist. */
    static boolean mayMeanValue(String sql, String column) {
        return Token.split(sql).stream()
                .anyMatch(token -> token.word().equals(column)
                        && (token.text().startsWith("\"") || BARE_VALUES.contains(token.text())));
    }

    boolean hasStoredColumns() {
        return generatedColumns().stream().anyMatch(Generated::isStored);
    }

    /** Returns the statement with ordinary columns in place of the stored generated ones. */
    String withoutStoredExpressions() {
        return without(generatedColumns().stream()
                .filter(Generated::isStored)
                .map(Generated::clause)
                .toList());
    }

    /** Returns the statement without its {@code NOT NULL} constraints. */
    String withoutNotNull() {
        List<Span> constraints = new ArrayList<>();
        for (List<Token> column : definitions) {
            for (int i = 1; i < column.size(); i++) {
                if (Token.has(column, i, "not", "null")) {
                    Token last = column.get(Token.has(column, i + 2, "on", "conflict") ? i + 4 : i + 1);
                    constraints.add(new Span(column.get(i).begin(), last.end()));
                }
            }
        }
        return without(constraints);
    }

    /** Returns the statements that give the existing table another text, and leave its rows and indexes as they are. */
    List<String> redefinition(String text) {
        return List.of(
                "PRAGMA writable_schema = ON",
                "UPDATE sqlite_schema SET sql = " + literal(text) + " WHERE type = 'table' AND name = " + literal(name),
                Schema.RELOAD);
    }

    void redefine(Database database, String text) throws SQLException {
        for (String statement : redefinition(text)) {
            database.run(statement);
        }
    }

    private String without(List<Span> spans) {
        StringBuilder rest = new StringBuilder(sql);
        for (int i = spans.size() - 1; i >= 0; i--) {
            rest.replace(spans.get(i).begin, spans.get(i).end, " ");
        }
        return rest.toString();
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
