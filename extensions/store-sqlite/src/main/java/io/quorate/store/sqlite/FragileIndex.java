package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.sqlite.core.Codes;

/**
 * An index that SQLite can fill with other keys than its rows give. While a statement writes the result of {@code
 * json(...)}, that value carries a mark, its subtype, which the table does not store. Functions such as {@code json_array}
 * treat marked text differently. An index over them must be built again after such a statement, as an import would.
 *
 * <p>An index with a stored generated column over such a function is also built again at the first update after a start
 * or a change of its table, and at each update while a stored value differs from what its expression gives.
 * An index with a {@code nullable} key is built again after each statement that removes a key, while rows with
 * {@code NULL} exist.
 *
 * @param columnsOfTable those that an {@code INSERT} without a list fills, each as a {@link Token#word}
 * @param inputs includes each column whose mark can change a key
 * @param marksItself whether a default or a generated column of the table can provide such a mark
 * @param stored the stored generated columns of the key, if they {@link StoredColumns#dependOnHistory depend on history}.
 *     An update computes them again, but leaves the indexes of those that it takes for unchanged
 * @param nullable the {@code NOT NULL} columns of a unique key to which {@code ADD COLUMN} may have given {@code NULL}. SQLite
 *     takes such a key for unique, and so removes the entry of any row that has it
 */
record FragileIndex(
        Schema.Entry entry,
        Schema.Entry ofTable,
        List<String> columnsOfTable,
        Set<String> inputs,
        boolean marksItself,
        List<TableText.Generated> stored,
        List<String> nullable) {
    /** Selects the columns of a unique index with their defaults, if all of them are {@code NOT NULL}. */
    private static final String REQUIRED_KEYS = """
            with keys as (select c.* from pragma_index_info(?2) k left join pragma_table_xinfo(?1) c using (cid))
            select name, coalesce(dflt_value, '') from keys where not exists(select 1 from keys where "notnull" is not 1)
            and (select "unique" from pragma_index_list(?1) where name = ?2)""";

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
            List<String> nullable = nullableKeys(database, table, index);
            if (table.mentions("json", "subtype", "stored")
                    || index.mentions("json", "subtype")
                    || !nullable.isEmpty()) {
                examine(database, table, index, nullable, fragile);
            }
        }
        return fragile;
    }

    /** {@code ADD COLUMN} refuses a bare {@code NULL} as the default, but accepts it with a sign or a cast. */
    private static List<String> nullableKeys(Database database, Schema.Entry table, Schema.Entry index)
            throws SQLException {
        if (!table.mentions("default")) {
            return List.of();
        }
        List<String> columns = new ArrayList<>();
        for (Object[] key : database.run(REQUIRED_KEYS, table.name(), index.name())) {
            List<Token> value = Token.split((String) key[1]);
            if (value.size() > 1 && value.stream().anyMatch(token -> token.is("null"))) {
                columns.add((String) key[0]);
            }
        }
        return columns;
    }

    private static void examine(
            Database database,
            Schema.Entry table,
            Schema.Entry index,
            List<String> nullable,
            List<FragileIndex> fragile)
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
        if (seeing.isEmpty() && stored.isEmpty() && nullable.isEmpty()) {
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
        fragile.add(new FragileIndex(index, table, columns, inputs, marksItself, stored, nullable));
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

    boolean suffersUnlessSettled(boolean mayUpdate, Bytecode.Pages pages) {
        return (mayUpdate && !stored.isEmpty()) || (pages.losingKeys().contains(entry.page()) && !nullable.isEmpty());
    }

    /** Reads the table, and returns whether each row has the {@link #stored} values that an update computes, and no null key. */
    boolean isSettled(Database database) throws SQLException {
        String differs = Stream.concat(
                        stored.stream()
                                .map(column ->
                                        column.reference() + " is not (" + column.expression() + ") collate binary"),
                        nullable.stream().map(column -> "typeof(" + Database.quote(column) + ") = 'null'"))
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
