package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The {@code CREATE TABLE} statement of a table, and variants of it that store the rows in the same way. */
final class TableText {
    private final String name;
    private final String sql;

    /** The tokens of each column and table constraint. Of each group in parentheses, only the parentheses are left. */
    private final List<List<Token>> definitions = new ArrayList<>();

    /**
     * A generated column.
     *
     * @param name as a {@link Token#word}
     * @param clause the place of {@code GENERATED ALWAYS AS (...) STORED}
     */
    record Generated(String name, String expression, boolean isStored, Span clause) {}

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
                if (has(column, i, "as", "(", ")")) {
                    boolean isStored = has(column, i + 3, "stored");
                    Token first = column.get(i > 2 && has(column, i - 2, "generated", "always") ? i - 2 : i);
                    Token last = column.get(isStored ? i + 3 : i + 2);
                    String expression = sql.substring(
                            column.get(i + 1).end(), column.get(i + 2).begin());
                    columns.add(new Generated(
                            column.get(0).word(), expression, isStored, new Span(first.begin(), last.end())));
                }
            }
        }
        return columns;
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
                if (has(column, i, "not", "null")) {
                    Token last = column.get(has(column, i + 2, "on", "conflict") ? i + 4 : i + 1);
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

    private static boolean has(List<Token> tokens, int index, String... sequence) {
        for (int i = 0; i < sequence.length; i++) {
            if (index + i >= tokens.size() || !tokens.get(index + i).is(sequence[i])) {
                return false;
            }
        }
        return true;
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
