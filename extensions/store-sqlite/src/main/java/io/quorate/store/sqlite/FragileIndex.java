package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An index that SQLite can fill with other keys than its rows give. While a statement writes the result of {@code
 * json(...)}, that value carries a mark, its subtype, which the table does not store. Functions such as {@code json_array}
 * treat marked text differently. An index over them must be built again after such a statement, as an import would.
 *
 * @param table as a {@link Token#word}
 * @param marksItself whether a default or a generated column of the table can provide the mark
 */
record FragileIndex(String name, String table, boolean marksItself) {
    private static final String INDEXES = """
            select i.name, coalesce((select sql from sqlite_schema where type = 'index' and name = i.name), '')
            from pragma_index_list(?) i order by i.name""";

    static List<FragileIndex> all(Database database, Schema schema) throws SQLException {
        List<FragileIndex> fragile = new ArrayList<>();
        for (TableText table : schema.tablesThatMention("json", "subtype")) {
            boolean hasMarkedDefault = database
                    .texts("select dflt_value from pragma_table_xinfo(?) where dflt_value not null", table.name())
                    .stream()
                    .anyMatch(value -> mayMark(Token.words(value)));
            for (Object[] index : database.run(INDEXES, table.name())) {
                List<String> expressions = expressions(database, table, (String) index[0], (String) index[1]);
                if (expressions.stream().anyMatch(FragileIndex::seesMarks)) {
                    boolean isChain = expressions.stream()
                                    .map(Token::words)
                                    .filter(FragileIndex::mayMark)
                                    .count()
                            > 1;
                    fragile.add(
                            new FragileIndex((String) index[0], Token.fold(table.name()), hasMarkedDefault || isChain));
                }
            }
        }
        return fragile;
    }

    /** Returns the keys and the condition of an index, and the expression of each generated column on which it depends. */
    private static List<String> expressions(Database database, TableText table, String index, String sql)
            throws SQLException {
        int keys = Token.split(sql).stream()
                .filter(token -> token.is("("))
                .mapToInt(Token::begin)
                .findFirst()
                .orElse(0);
        List<String> expressions = new ArrayList<>(List.of(sql.substring(keys)));
        Set<String> used = new HashSet<>(Token.words(expressions.get(0)));
        database.texts("select name from pragma_index_info(?) where name not null", index)
                .forEach(column -> used.add(Token.fold(column)));
        List<TableText.Generated> remaining = new ArrayList<>(table.generatedColumns());
        for (int i = 0; i < remaining.size(); i++) {
            if (used.contains(remaining.get(i).name())) {
                String expression = remaining.remove(i).expression();
                expressions.add(expression);
                used.addAll(Token.words(expression));
                i = -1;
            }
        }
        return expressions;
    }

    /** Returns whether an expression can treat marked text differently. A column may have the name of a function. */
    static boolean seesMarks(String expression) {
        return !Collections.disjoint(Token.calls(expression), SafeFunctions.SEE_SUBTYPES);
    }

    /** The operator {@code ->} is two words. */
    private static boolean mayMark(Set<String> words) {
        return words.stream().anyMatch(word -> word.startsWith("json"))
                || words.contains("fts5_insttoken")
                || words.contains("subtype")
                || words.containsAll(List.of("-", ">"));
    }

    /**
     * Returns whether a statement with this {@link Schema#reach} can leave wrong keys. A query can read marked values from
     * a generated column. An update computes all stored columns again, but leaves the indexes of those that it takes for
     * unchanged.
     */
    boolean suffersFrom(Set<String> reach) {
        return reach.contains(table)
                && (marksItself || mayMark(reach) || reach.contains("select") || reach.contains("set"));
    }
}
