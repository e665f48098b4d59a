package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.sqlite.core.Codes;

/**
 * An index that SQLite can fill with other keys than its rows give. While a statement writes the result of {@code
 * json(...)}, that value carries a mark, its subtype, which the table does not store. Functions such as {@code json_array}
 * treat marked text differently. An index over them must be built again after such a statement, as an import would.
 *
 * @param columnsOfTable those that an {@code INSERT} without a list fills, each as a {@link Token#word}
 * @param inputs includes each column whose mark can change a key
 * @param marksItself whether a default or a generated column of the table can provide such a mark
 * @param stored the stored generated columns of the key, if they {@link StoredColumns#dependOnHistory depend on history}.
 *     An update computes them again, but leaves the indexes of those that it takes for unchanged
 */
record FragileIndex(
        Schema.Entry entry,
        Schema.Entry ofTable,
        List<String> columnsOfTable,
        Set<String> inputs,
        boolean marksItself,
        List<TableText.Generated> stored) {
    /** These parse their first argument, whether or not it is marked. */
    private static final Set<String> PARSERS = Set.of("json", "jsonb", "json_extract", "jsonb_extract");

    static List<FragileIndex> all(Database database, Schema schema) throws SQLException {
        List<FragileIndex> fragile = new ArrayList<>();
        for (Schema.Entry entry : schema.entries()) {
            if (entry.is("table")) {
                fragile.addAll(of(database, schema, entry));
            }
        }
        return fragile;
    }

    static List<FragileIndex> of(Database database, Schema schema, Schema.Entry table) throws SQLException {
        List<FragileIndex> fragile = new ArrayList<>();
        for (Schema.Entry index : schema.indexesOf(table)) {
            if (table.mentions("json", "subtype", "stored") || index.mentions("json", "subtype")) {
                examine(database, table, index, fragile);
            }
        }
        return fragile;
    }

    private static void examine(Database database, Schema.Entry table, Schema.Entry index, List<FragileIndex> fragile)
            throws SQLException {
        String keys = Indexes.keys(database, index);
        List<TableText.Generated> used = table.text().generatedColumnsOf(keys);
        List<String> seeing = new ArrayList<>(used.stream()
                .map(TableText.Generated::expression)
                .filter(FragileIndex::seesMarks)
                .toList());
        List<TableText.Generated> stored = seeing.isEmpty() && !table.text().mayHaveTakenOverWords()
                ? List.of()
                : used.stream().filter(TableText.Generated::isStored).toList();
        if (seesMarks(keys)) {
            seeing.add(keys);
        }
        if (seeing.isEmpty() && stored.isEmpty()) {
            return;
        }
        Set<String> inputs = new HashSet<>();
        seeing.forEach(expression -> addInputs(expression, used, inputs));
        boolean marksItself = used.stream().anyMatch(column -> marks(inputs, column.name(), column.expression()));
        List<String> columns = new ArrayList<>();
        for (Object[] column : database.run(
                "select name, coalesce(dflt_value, '') from pragma_table_xinfo(?) where not hidden", table.name())) {
            String name = Token.fold((String) column[0]);
            columns.add(name);
            marksItself |= marks(inputs, name, (String) column[1]);
        }
        fragile.add(new FragileIndex(index, table, columns, inputs, marksItself, stored));
    }

    private static boolean marks(Set<String> inputs, String column, String expression) {
        return inputs.contains(column) && Marks.areMadeBy(Token.split(expression));
    }

    private static void addInputs(String expression, List<TableText.Generated> generated, Set<String> inputs) {
        List<Token> tokens = Token.split(expression);
        for (int i = 0; i < tokens.size(); i++) {
            String word = tokens.get(i).word();
            if (!isParsed(tokens, i) && inputs.add(word)) {
                generated.stream()
                        .filter(column -> column.name().equals(word))
                        .forEach(column -> addInputs(column.expression(), generated, inputs));
            }
        }
    }

    private static boolean isParsed(List<Token> tokens, int index) {
        return Token.has(tokens, index + 1, "-", ">")
                || (index >= 2
                        && tokens.get(index - 1).is("(")
                        && PARSERS.contains(tokens.get(index - 2).word()));
    }

    /** Returns whether an expression can treat marked text differently. A column may have the name of a function. */
    static boolean seesMarks(String expression) {
        return !Collections.disjoint(Token.calls(expression), SafeFunctions.SEE_SUBTYPES);
    }

    String name() {
        return entry.name();
    }

    String table() {
        return ofTable.name();
    }

    /** Returns whether a foreign key can copy the new value of a parent, with its mark, into the table. */
    boolean hasCascades() {
        List<Token> tokens = Token.split(ofTable.sql());
        return IntStream.range(0, tokens.size()).anyMatch(i -> Token.has(tokens, i, "update", "cascade"));
    }

    /** Reads the table, and returns whether an update of other columns leaves the stored columns of each row as they are. */
    boolean isSettled(Database database) throws SQLException {
        String differs = stored.stream()
                .map(column -> column.reference() + " is not (" + column.expression() + ") collate binary")
                .collect(Collectors.joining(" or "));
        String query = "select 1 from " + Database.quote(table()) + " not indexed where " + differs + " limit 1";
        try {
            return !marksItself
                    && LongPatterns.run(database, () -> database.run(query)).isEmpty();
        } catch (SQLException e) {
            if (e.getErrorCode() != Codes.SQLITE_ERROR) {
                throw e;
            }
            return false;
        }
    }
}
