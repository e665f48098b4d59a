package io.quorate.store.sqlite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the columns to which a statement may write a value with the mark of JSON; see {@link FragileIndex}. */
final class Marks {
    private static final Set<String> END_OF_ASSIGNMENTS =
            Set.of("from", "where", "returning", "on", "order", "limit", ";");

    /** A stored result of {@code subtype} has no mark, but a copy of its row takes along what a mark has caused. */
    private static final Set<String> OTHER_MAKERS = Set.of("fts5_insttoken", "subtype");

    private static final Set<String> COMPOUNDS = Set.of("union", "except", "intersect");

    private final Reach reach;

    /** The words by which an expression can get a marked value from another place. */
    private final Set<String> carriers = new HashSet<>(Set.of("select", "."));

    private boolean exist;

    Marks(Schema schema, Reach reach) {
        this.reach = reach;
        exist = reach.texts().stream().anyMatch(Marks::areMadeBy);
        for (String word : reach.words()) {
            for (Schema.Entry table : schema.tables(word)) {
                if (areMadeBy(Token.split(table.sql()))) {
                    addSource(table);
                }
            }
        }
    }

    /** Returns whether an expression calls a function that may mark its result. */
    static boolean areMadeBy(List<Token> tokens) {
        return IntStream.range(0, tokens.size()).anyMatch(i -> {
            String word = tokens.get(i).word();
            boolean isCall = Token.has(tokens, i + 1, "(");
            return (word.startsWith("json") && (isCall || word.endsWith("_each") || word.endsWith("_tree")))
                    || (isCall && OTHER_MAKERS.contains(word))
                    || isArrow(tokens, i);
        });
    }

    /** The operator {@code ->} is two tokens. The result of {@code ->>} has no mark. */
    private static boolean isArrow(List<Token> tokens, int index) {
        return Token.has(tokens, index, "-", ">") && !Token.has(tokens, index + 2, ">");
    }

    /** A query can read the mark of a generated column. A trigger and an upsert can also read that of a default. */
    private void addSource(Schema.Entry table) {
        List<String> generated = table.text().generatedColumns().stream()
                .map(TableText.Generated::name)
                .toList();
        carriers.addAll(generated);
        Set<String> words = reach.words();
        exist |= !Collections.disjoint(words, generated)
                || (words.contains("*") && !generated.isEmpty() && isRead(Token.fold(table.name())))
                || ((words.contains("new") || words.contains("excluded"))
                        && !Collections.disjoint(words, table.text().columnsWithComputedDefaults()));
    }

    private boolean isRead(String table) {
        return reach.texts().stream()
                .anyMatch(tokens -> IntStream.range(1, tokens.size())
                        .anyMatch(i -> tokens.get(i).word().equals(table)
                                && !tokens.get(i - 1).is("into")));
    }

    /** Returns whether a marked value may reach one of the inputs of an index. */
    boolean mayReach(FragileIndex index) {
        if (!exist) {
            return false;
        }
        boolean mayCascade = index.hasCascades() && reach.words().contains("set");
        return mayCascade || reach.texts().stream().anyMatch(tokens -> writesMark(tokens, index));
    }

    private boolean writesMark(List<Token> tokens, FragileIndex index) {
        boolean isInTable = false;
        for (int i = 0; i < tokens.size(); i++) {
            int name = Reach.target(tokens, i);
            if (name >= 0) {
                isInTable = tokens.get(name).word().equals(Token.fold(index.table()));
            }
            Token token = tokens.get(i);
            if (isInTable
                    && ((token.is("into") && insertsMark(tokens, name + 1, index))
                            || (token.is("set") && assignsMark(tokens, i + 1, index)))) {
                return true;
            }
        }
        return false;
    }

    private boolean insertsMark(List<Token> tokens, int afterName, FragileIndex index) {
        int next = afterName + (Token.has(tokens, afterName, "as") ? 2 : 0);
        List<String> columns = index.columnsOfTable();
        if (Token.has(tokens, next, "(")) {
            List<List<Token>> names = new ArrayList<>();
            next = split(tokens, next + 1, Set.of(), names) + 1;
            columns = names.stream().map(name -> name.get(0).word()).toList();
        }
        if (!Token.has(tokens, next, "values")) {
            return !Collections.disjoint(columns, index.inputs());
        }
        do {
            List<List<Token>> row = new ArrayList<>();
            next = split(tokens, next + 2, Set.of(), row) + 1;
            // A trigger that never runs may have a wrong number of values.
            for (int i = 0; i < Math.min(row.size(), columns.size()); i++) {
                if (index.inputs().contains(columns.get(i)) && mayBeMarked(row.get(i))) {
                    return true;
                }
            }
        } while (Token.has(tokens, next, ","));
        return next < tokens.size() && COMPOUNDS.contains(tokens.get(next).text());
    }

    private boolean assignsMark(List<Token> tokens, int begin, FragileIndex index) {
        List<List<Token>> assignments = new ArrayList<>();
        boolean isJoin = Token.has(tokens, split(tokens, begin, END_OF_ASSIGNMENTS, assignments), "from");
        for (List<Token> assignment : assignments) {
            int equals = assignment.stream().map(Token::text).toList().indexOf("=");
            List<Token> value = assignment.subList(equals + 1, assignment.size());
            // The insert of an upsert has been examined for the same column.
            boolean repeatsInsert = value.size() == 3
                    && Token.has(value, 0, "excluded", ".", assignment.get(0).text());
            if (assignment.stream().limit(equals).map(Token::word).anyMatch(index.inputs()::contains)
                    && (isJoin || (!repeatsInsert && mayBeMarked(value)))) {
                return true;
            }
        }
        return false;
    }

    private boolean mayBeMarked(List<Token> value) {
        return areMadeBy(value) || value.stream().map(Token::word).anyMatch(carriers::contains);
    }

    /** Splits a list at its commas. Returns the index of its closing parenthesis, or of another token that ends it. */
    private static int split(List<Token> tokens, int begin, Set<String> ends, List<List<Token>> parts) {
        int depth = 0;
        int part = begin;
        int end = begin;
        for (; end < tokens.size(); end++) {
            Token token = tokens.get(end);
            boolean isEnd = token.is(")") || (ends.contains(token.text()) && !Token.has(tokens, end - 1, "distinct"));
            if (depth == 0 && isEnd) {
                break;
            }
            if (depth == 0 && token.is(",")) {
                parts.add(tokens.subList(part, end));
                part = end + 1;
            }
            depth += Boolean.compare(token.is("("), token.is(")"));
        }
        parts.add(tokens.subList(part, end));
        return end;
    }
}
