package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the random column names of {@code CREATE TABLE ... AS}. SQLite calls the repetitions of a name {@code id:1} to
 * {@code id:4}, and then appends random numbers. This class counts on instead.
 */
final class ColumnNames {
    private static final int COUNTED_BY_SQLITE = 4;
    private static final Pattern NUMBERED = Pattern.compile("(.*)(:(\\d{1,10}))", Pattern.DOTALL);

    private ColumnNames() {}

    /** Call it directly after the statement has created its table. */
    static void settle(Database database, String statement) throws SQLException {
        Object[] last = database.run("select type, name, sql from sqlite_schema order by rowid desc limit 1")
                .get(0);
        if (!last[0].equals("table")) {
            return; // The index of a constraint follows, so the statement has named its columns.
        }
        String name = (String) last[1];
        TableText table = new TableText(name, (String) last[2]);
        List<String> columns = database.texts("select name from pragma_table_xinfo(?) order by cid", name);
        Set<String> taken = new HashSet<>(columns.stream().map(Token::fold).toList());
        String sql = table.sql();
        for (String column : columns) {
            Matcher parts = NUMBERED.matcher(column);
            if (parts.matches() && isRandom(database, name, statement, parts)) {
                int number = COUNTED_BY_SQLITE + 1;
                while (!taken.add(Token.fold(parts.group(1)) + ":" + number)) {
                    number++;
                }
                sql = sql.replace(
                        "\n  " + Database.quote(column), "\n  " + Database.quote(parts.group(1) + ":" + number));
            }
        }
        if (!sql.equals(table.sql())) {
            table.redefine(database, sql);
        }
    }

    /** A number that the application has chosen stands in the statement, or elsewhere in the schema. */
    private static boolean isRandom(Database database, String table, String statement, Matcher parts)
            throws SQLException {
        return Long.parseLong(parts.group(3)) > COUNTED_BY_SQLITE
                && !statement.contains(parts.group(2))
                && database.run("select 1 from sqlite_schema where name <> ? and instr(sql, ?)", table, parts.group(2))
                        .isEmpty();
    }
}
