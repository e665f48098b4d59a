package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates SQL from a seed. It uses few names, so that statements meet each other and repeat. Not all of it is valid. */
final class SqlGenerator {
    /** Extreme values. No number is between a million and a billion, where a function would fill the memory. */
    static final List<String> VALUES = List.of("""
            null;0;1;-1;2;7;1000;-1000000;2147483647;-2147483648;4294967297;9007199254740993;9223372036854775806;\
            -9223372036854775808;0.5;-0.0;1.0;1e308;4.9e-324;9e999;-9e999;'';'a';'A b';'1';' 1.0';'%_';'$';'$.a';'$[#]';\
            '{"a":[1]}';'2024-02-29 13:14';'%Y %f';'+1 day';'\u00e9\ud83d\ude00';char(97, 0, 98);x'';x'00';x'f0';x'80ff';\
            cast(x'c328' as text);zeroblob(3);json('{"a":1}');json_array(1);jsonb('[1]');'[[2]]' -> 0""".split(";", -1));

    private static final List<String> TABLES = List.of("t", "u", "w");
    private static final List<String> COLUMNS = List.of("a", "b", "c");
    private static final List<String> DEFAULTS = List.of("""
            1;1.0;'1';'1.50';x'31';true;-0.0;1e18;9007199254740993;(-'x');(cast(null as text));(+null);(cast('1' as text));\
            (cast(1.0 as blob));(cast(1 as real));(json('[]'));word""".split(";", -1));

    private final Random random;
    private final List<Call> functions;

    /** A function of the library. A negative number of arguments stands for any. */
    record Call(String name, int arguments, boolean isScalar, boolean isDeterministic) {
        String with(List<String> values) {
            return '"' + name + "\"(" + String.join(", ", values) + ")";
        }
    }

    SqlGenerator(long seed, List<Call> functions) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.functions = functions;
    }

    static List<Call> functionsOfLibrary() throws SQLException {
        try (Database plain = Database.inMemory()) {
            return plain
                    .run("select name, narg, type, flags & 0x800 from pragma_function_list order by 1, 2, 3")
                    .stream()
                    .map(row -> new Call(
                            (String) row[0], ((Long) row[1]).intValue(), row[2].equals("s"), !row[3].equals(0L)))
                    .toList();
        }
    }

    /** Returns statements that belong together. Reads may come between them. */
    List<String> changes() {
        return switch (random.nextInt(16)) {
            case 0, 8 -> replacement();
            case 1, 2 -> List.of(index());
            case 3 ->
                List.of("drop view if exists " + view(), "create view if not exists " + view() + " as " + query());
            case 4 -> List.of(trigger());
            case 5, 6 -> List.of(alteration());
            case 7 -> List.of("drop table if exists copy", "create table copy as " + query());
            default -> List.of(write(COLUMNS));
        };
    }

    List<String> beginning() {
        List<String> statements = new ArrayList<>();
        TABLES.forEach(table -> statements.addAll(List.of(definition(table), insert(table, List.of()))));
        TABLES.forEach(table -> statements.add("create view all_" + table + " as select * from " + table));
        statements.addAll(List.of("create view v as select * from t", "create view vv as select * from v"));
        return statements;
    }

    /** Returns a query, or sometimes a change, which a read must refuse without a trace. */
    String read() {
        return chance(8) ? "drop table " + table() : chance(2) ? "select * from all_t, all_u, all_w limit 3" : query();
    }

    /** A child row makes the first {@code DROP} fail. */
    private List<String> replacement() {
        String table = table();
        String row = "insert or ignore into " + table + "(id, a, b, c) values (99, 2, 3, 4)";
        List<String> statements = new ArrayList<>();
        if (chance(2)) {
            statements.addAll(List.of(
                    row,
                    "create table child(up references " + table + "(id))",
                    "insert into child select id from " + table,
                    "drop table " + table,
                    "delete from child"));
        }
        statements.addAll(List.of(
                "drop table " + table,
                definition(table),
                row,
                insert(table, List.of()),
                "select a, b, c from all_" + table,
                "drop table if exists child"));
        return statements;
    }

    private String definition(String table) {
        boolean isStrict = chance(6);
        boolean hasRowIds = !chance(5);
        List<String> columns = new ArrayList<>();
        for (String name : COLUMNS) {
            columns.add(name + " " + (isStrict ? pick("any", "any", "text") : type()) + maybe(3, this::constraint));
        }
        for (String name : List.of("g", "h").subList(0, random.nextInt(3))) {
            List<String> inputs = name.equals("g") ? List.of("a", "b", "id") : List.of("a", "g");
            columns.add(
                    name + " " + (isStrict ? "any" : type()) + pick(" as (", " generated always as (") + stable(inputs)
                            + ")" + pick(" stored", " stored", "") + maybe(5, () -> pick(" unique", " not null")));
        }
        Collections.shuffle(columns, random);
        return "create table if not exists " + table + "(id integer primary key"
                + (hasRowIds ? maybe(3, () -> " autoincrement") : "") + ", "
                + String.join(", ", columns) + ")"
                + Stream.of(isStrict ? " strict" : "", hasRowIds ? "" : " without rowid")
                        .filter(option -> !option.isEmpty())
                        .collect(Collectors.joining(","));
    }

    private String constraint() {
        return pick(
                " unique",
                " unique on conflict replace",
                " collate nocase",
                " not null on conflict ignore",
                pick("", " not null", " not null on conflict replace") + " default " + pick(DEFAULTS),
                " check (" + stable(COLUMNS) + " is not 1)",
                " references " + table() + " on delete " + pick("cascade", "set null") + " on update cascade");
    }

    private String index() {
        String key = pick(
                pick(COLUMNS) + pick("", " desc", " collate nocase"),
                pick("g", "h", "d"),
                stable(List.of("a", "b", "g")),
                stable(COLUMNS));
        return "create " + maybe(5, () -> "unique ") + "index i" + random.nextInt(20) + " on " + table() + "(" + key
                + maybe(3, () -> ", " + pick(COLUMNS)) + ")"
                + maybe(4, () -> " where " + stable(COLUMNS) + pick(" > 'a'", " is not \"d\""));
    }

    private String trigger() {
        String event = pick("insert", "update", "delete");
        String row = event.equals("delete") ? "old." : "new.";
        String body = chance(5)
                ? "select raise(" + pick("ignore", "fail, 'no'", "abort, 'no'") + ") where " + row + "id % 3 = 0"
                : write(List.of(row + "a", row + "b"));
        return "create trigger r" + random.nextInt(6)
                + (chance(6)
                        ? " instead of " + event + " on v"
                        : pick(" before ", " after ") + event + " on " + table())
                + " begin " + body + "; end";
    }

    private String alteration() {
        String added = pick("d", "e");
        String addition = "add column " + added + " " + type()
                + pick("", " not null", " not null on conflict ignore", " check (a is not 7)") + " default "
                + pick(DEFAULTS) + pick("", " -- note", ";");
        return chance(5)
                ? pick(
                        "drop index if exists i" + random.nextInt(20),
                        "drop trigger if exists r" + random.nextInt(6),
                        "alter table copy rename to moved",
                        "drop table if exists moved")
                : "alter table " + table() + " "
                        + (chance(2)
                                ? addition
                                : pick(
                                        "drop column " + pick("d", "e", "h"),
                                        "rename column " + added + " to " + pick("d", "e", "\"f g\""),
                                        "alter column " + pick("a", "d") + pick(" set", " drop") + " not null",
                                        "add constraint k check (b is not 7)",
                                        "drop constraint k"));
    }

    private String write(List<String> inputs) {
        List<String> outer = inputs.equals(COLUMNS) ? List.of() : inputs;
        String where = pick("", " where id % 2 = 0", " where " + pick(COLUMNS) + " > " + pick(VALUES));
        return switch (random.nextInt(10)) {
            case 0 -> "delete from " + table() + " where id % 3 = " + random.nextInt(3);
            case 1, 2 ->
                "update" + conflict() + table() + " set " + pick(COLUMNS) + " = " + expression(inputs, 2) + where;
            case 3 ->
                "insert" + conflict() + "into " + table() + "(a, b) select " + pick("a", "g", "c") + ", "
                        + expression(COLUMNS, 1) + " from " + source() + " limit 3";
            case 4 ->
                pick(
                        "update" + conflict() + table() + " set id = id + 5" + where,
                        "insert into v(a) values (1)",
                        "insert" + conflict() + "into " + table() + " select * from " + table(),
                        "update sqlite_sequence set seq = " + pick(VALUES));
            default -> insert(table(), outer);
        };
    }

    private String insert(String table, List<String> inputs) {
        boolean hasAll = chance(2);
        String rows = some(
                1 + random.nextInt(3),
                () -> "(" + (1 + random.nextInt(30)) + ", " + some(hasAll ? 3 : 2, () -> expression(inputs, 1)) + ")");
        return "insert" + conflict() + "into " + table + (hasAll ? "(id, a, b, c)" : "(id, a, b)") + " values " + rows
                + maybe(6, () -> " on conflict do update set c = excluded.a");
    }

    private String query() {
        String from = " from " + source();
        return switch (random.nextInt(7)) {
            case 0 -> "select " + some(1 + random.nextInt(8), () -> pick("a", "a", "*")) + from;
            case 1 ->
                "select "
                        + call(
                                pick(functions.stream()
                                        .filter(call -> !call.isScalar())
                                        .toList()),
                                () -> expression(COLUMNS, 0))
                        + pick("", " over (order by b)") + from;
            case 2 ->
                "select a, j.fullkey, j.value" + from + ", " + pick("json_each", "json_tree", "jsonb_tree")
                        + "(json_array(quote(b))) j";
            case 3 -> "select a, b" + from + " union all select c, " + pick(VALUES) + " from " + table();
            case 4 -> "select " + pick("a", "b", "g", "h", "d", stable(COLUMNS)) + from + " order by 1";
            default ->
                "select *, " + expression(COLUMNS, 2) + from
                        + maybe(2, () -> " where " + pick("a", "b", "c", "g") + " > " + pick(VALUES));
        };
    }

    /** Returns an expression for the schema, which often depends on the subtype of a value. */
    private String stable(List<String> inputs) {
        String input = pick(inputs);
        return switch (random.nextInt(4)) {
            case 0 ->
                call(
                        pick(functions.stream()
                                .filter(call -> call.isScalar() && call.isDeterministic())
                                .toList()),
                        () -> pick(inputs));
            case 1 ->
                String.format(
                        Locale.ROOT,
                        pick(
                                "%s",
                                "cast(%s as text)",
                                "+%s",
                                "%s || ''",
                                "%s * 2",
                                "typeof(%s)",
                                "quote(%s)",
                                "atan2(%s, -1)",
                                "json_quote(hex(%s))"),
                        input);
            default ->
                "iif(typeof(" + input + ") = 'blob', 0, "
                        + String.format(
                                Locale.ROOT,
                                pick(
                                        "json_array(%s)",
                                        "json_object('k', %s)",
                                        "json_quote(%s)",
                                        "subtype(%s)",
                                        "jsonb_set('{}', '$.k', %s)"),
                                input)
                        + ")";
        };
    }

    private String expression(List<String> inputs, int depth) {
        if (depth > 0 && chance(4)) {
            return call(pick(functions.stream().filter(Call::isScalar).toList()), () -> expression(inputs, depth - 1));
        }
        if (!inputs.isEmpty() && chance(2)) {
            return pick(inputs);
        }
        return chance(4) ? "json('[" + random.nextInt(4) + "]')" : pick(VALUES);
    }

    private String call(Call function, Supplier<String> argument) {
        int count = function.arguments() < 0 ? 1 + random.nextInt(3) : function.arguments();
        return function.with(Stream.generate(argument).limit(count).toList());
    }

    private String type() {
        return pick("", "", "text", "text", "integer", "real", "numeric", "blob");
    }

    private String conflict() {
        return pick(" ", " ", " or ignore ", " or replace ", " or fail ");
    }

    private String table() {
        return pick(TABLES);
    }

    private String view() {
        return pick("v", "v", "vv", "vw");
    }

    private String source() {
        return chance(3) ? view() : table();
    }

    private static String some(int count, Supplier<String> part) {
        return Stream.generate(part).limit(count).collect(Collectors.joining(", "));
    }

    private String maybe(int oneIn, Supplier<String> part) {
        return chance(oneIn) ? part.get() : "";
    }

    private boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
