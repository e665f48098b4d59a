package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.sqlite.Function;

class FunctionsTest extends OpenStore {
    private static final Set<String> REFUSED = Set.of("""
            bm25 changes current_date current_time current_timestamp fts3_tokenizer fts5_get_locale fts5_locale
            fts5_source_id highlight last_insert_rowid load_extension lower_quartile match matchinfo mode offsets optimize
            random randomblob rtreecheck snippet sqlite_compileoption_get sqlite_compileoption_used sqlite_log
            sqlite_source_id sqlite_version total_changes upper_quartile""".split("\\s+", -1));

    /** If a new library fails this, read the source of its new function, and add it here or to {@link SafeFunctions}. */
    @Test
    void eachFunctionOfTheLibraryIsClassified() throws SQLException, IOException {
        store.failingAlone(true);
        List<SqlGenerator.Call> functions = SqlGenerator.functionsOfLibrary();
        Set<String> names = functions.stream().map(SqlGenerator.Call::name).collect(Collectors.toSet());
        assertThat(names).containsAll(SafeFunctions.ALL).containsAll(TextFunction.NAMES);
        assertThat(names.stream().filter(name -> !Functions.isAllowed(name)))
                .containsExactlyInAnyOrderElementsOf(REFUSED);
        for (SqlGenerator.Call function : functions) {
            if (REFUSED.contains(function.name())) {
                Sql target = ExtensionFunction.NAMES.contains(function.name()) ? db : reads;
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> target.update(
                                "select " + function.with(Collections.nCopies(Math.abs(function.arguments()), "1"))))
                        .withMessageMatching(".*(is refused|is not deterministic).*");
                store.rollback();
            }
        }
        try (Database plain = Database.inMemory()) {
            assertThat(plain.texts("select distinct name from pragma_function_list where flags & 0x100000"))
                    .containsAll(SafeFunctions.SEE_SUBTYPES)
                    .allMatch(name -> SafeFunctions.SEE_SUBTYPES.contains(name) || REFUSED.contains(name));
            assertThat(plain.texts("select name from pragma_module_list where name not like 'pragma%'"))
                    .as("modules, some of which are table-valued functions")
                    .isSubsetOf(
                            "dbstat",
                            "fts3",
                            "fts3tokenize",
                            "fts4",
                            "fts4aux",
                            "fts5",
                            "fts5vocab",
                            "rtree",
                            "rtree_i32");
        }
    }

    /** The open transaction has a row, which a rollback would remove. */
    @Test
    void extremeValuesFailAtMostTheirReadAndGiveOneAnswer() throws IOException, SQLException {
        db.update("create table extreme(v)");
        SqlGenerator.VALUES.forEach(value -> db.update("insert into extreme values (" + value + ")"));
        Random random = new Random(1);
        int answered = 0;
        for (SqlGenerator.Call function : SqlGenerator.functionsOfLibrary()) {
            for (int i = 0; Functions.isAllowed(function.name()) && i < SqlGenerator.VALUES.size(); i++) {
                int count = function.arguments() < 0 ? 1 + i % 3 : function.arguments();
                List<String> arguments = new ArrayList<>(
                        Stream.generate(() -> SqlGenerator.VALUES.get(random.nextInt(SqlGenerator.VALUES.size())))
                                .limit(count)
                                .toList());
                if (count > 0) {
                    arguments.set(count - 1, SqlGenerator.VALUES.get(i));
                }
                String sql = "select hex(" + function.with(arguments) + (function.isScalar() ? "" : " over ()")
                        + ") from extreme limit 1";
                sql = Set.of("stdev", "variance").contains(function.name()) ? sql.replace(" over ()", "") : sql;
                String first = answer(sql);
                assertThat(answer(sql)).as(sql).isEqualTo(first);
                store.check();
                answered += first.startsWith("failed") ? 0 : 1;
            }
        }
        assertThat(answered).isGreaterThan(5000);
    }

    private String answer(String sql) {
        try {
            return reads.one(String.class, sql);
        } catch (IllegalArgumentException e) {
            return "failed: " + e.getMessage();
        }
    }

    @Test
    void replacedFunctionsGiveTheResultsOfTheDriver() throws SQLException {
        List<Object> texts = new ArrayList<>(List.of(
                "",
                "a",
                "ab",
                "Robert",
                "rupert",
                "\u00e9a\ud83d\ude00b\u00e9",
                "mIxed\tca-se  X",
                "b\0a",
                "\uffff\ufffda",
                "-7 Tymczak",
                12,
                1.5,
                new byte[] {'a'},
                new byte[0]));
        texts.add(null);
        List<Object> numbers = new ArrayList<>(List.of(1, 2, 3, 6, 7, 2.9, "4"));
        List<Object> withZero =
                Stream.concat(numbers.stream(), Stream.of(0, null, "x")).toList();
        try (Database original = Database.inMemory()) {
            for (Object text : texts) {
                assertSame(original, "proper(?)", text);
                for (Object number : numbers) {
                    assertSame(original, "replicate(?, ?)", text, number);
                }
                for (Object number : withZero) {
                    for (String name : List.of("padl", "padr", "padc", "rightstr")) {
                        assertSame(original, name + "(?, ?)", text, number);
                    }
                    for (Object part : List.of("a", "\u00e9", "")) {
                        assertSame(original, "charindex(?, ?, ?)", part, text, number);
                    }
                }
                for (Object other : texts) {
                    for (String name : List.of("strfilter", "charindex", "difference")) {
                        assertSame(original, name + "(?, ?)", text, other);
                    }
                }
            }
        }
    }

    @Test
    void replacedFunctionsReadMalformedTextAndSoundsAsTheDriverDoes() throws SQLException {
        try (Database original = Database.inMemory()) {
            byte[] malformed = {(byte) 0xff, (byte) 0x80, 'a', (byte) 0xfe, 'b'};
            for (String call :
                    List.of("strfilter(?, 'ab')", "rightstr(?, 1)", "charindex('b', ?)", "difference(?, 'ab')")) {
                assertSame(original, call, (Object) malformed);
            }
            for (char letter = 'a'; letter <= 'z'; letter++) {
                for (String other : List.of("a", "b", "c", "d", "l", "m", "r")) {
                    assertSame(original, "difference(?, ?)", "a" + letter, "a" + other);
                }
            }
        }
    }

    @Test
    void withoutFailingAloneReplacedFunctionsReturnMalformedTextAsTheDriverDoes() throws SQLException {
        try (Database original = Database.inMemory()) {
            for (String text : List.of("x'ff8061fe62'", "x'8061'", "x'61c3'", "char(97, 55296)")) {
                for (String call : List.of(
                        "replicate(#, 2)", "padl(#, 7)", "padr(#, 1)", "padc(#, 8)", "rightstr(#, 2)", "proper(#)")) {
                    assertSame(original, call.replace("#", text));
                }
            }
            assertSame(original, "strfilter(x'8061', char(65533))");
        }
    }

    @Test
    void withoutFailingAloneFunctionsOfVirtualTablesGiveTheResultsOfTheLibrary() throws SQLException {
        try (Database original = Database.inMemory()) {
            for (String sql :
                    List.of("create table t(a, b)", "create table wide(a, b, c)", "create table wide_rowid(a, b, c)")) {
                original.run(sql);
                db.update(sql);
            }
            for (String call : List.of("rtreecheck('t')", "rtreecheck('main', 'T')", "rtreecheck('wide')")) {
                assertSame(original, call);
            }
            List<String> values = List.of("null", "''", "'en'", "1.5", "x'610062'", "x'00'", "x'ff'");
            for (String text : values) {
                assertSame(original, "fts5_locale('', " + text + ")");
                for (String locale : values) {
                    assertSame(original, "substr(fts5_locale(" + locale + ", " + text + "), 17)");
                }
            }
        }
        assertThat(db.one(String.class, "select cast(substr(fts5_locale('en', 'x'), 1, 16) as text)"))
                .as("the part that the library chooses at random")
                .isEqualTo("fts5_locale_head");
    }

    @Test
    void readsAndReportsKeepTheResultsThatCommandsAreRefused() throws IOException {
        run(db, "create table t(a)", "insert into t values (x'ff')");
        store.commit(POSITION);
        store.failingAlone(true);
        String sql = "select hex(replicate(a, 2)) || ' ' || fts5_locale('', 'x') || ' ' || rtreecheck('t') from t";
        try (var view = store.view().orElseThrow()) {
            assertThat(List.of(reads.one(String.class, sql), view.state().one(String.class, sql)))
                    .containsOnly("FFFF x Schema corrupt or not an rtree");
        }
        assertThatExceptionOfType(ConstraintException.class).isThrownBy(() -> db.one(String.class, sql));
    }

    private void assertSame(Database original, String call, Object... values) throws SQLException {
        String sql = "select typeof(v) || hex(v) from (select " + call + " as v)";
        assertThat(reads.list(String.class, sql, values))
                .as("%s with %s", call, Arrays.asList(values))
                .isEqualTo(original.texts(sql, values));
    }

    @Test
    void argumentsForWhichTheDriverLeavesItsBuffersAreHarmless() throws IOException {
        for (String call : List.of(
                "replicate('abcdefgh', 1 << 29)",
                "padl('x', 2147483647)",
                "padr('x', 1 << 32)",
                "padc('x', 1 << 62)")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.update("select " + call))
                    .withMessageContaining("pass a smaller number");
        }
        store.failingAlone(true);
        assertThatExceptionOfType(ConstraintException.class)
                .isThrownBy(() -> db.update("select strfilter(x'80', char(65533))"))
                .withMessageContaining("would return malformed UTF-8");
        assertThat(db.one(
                        String.class, "select replicate('', 1 << 62) || replicate('a', 0) || rightstr('a', -1000000)"))
                .isEmpty();
        store.check();
    }

    /** A replica with more heap applies the same command, so it is no mistake. */
    @Test
    void aResultBeyondTheHeapIsAFailureOfThisReplica() throws IOException, SQLException {
        try (Database database = Database.inMemory()) {
            Function.create(database.connection(), "replicate", new TextFunction("replicate", 10, () -> false), 2, 1);
            Transaction transaction = new Transaction(database, Duration.ofMinutes(1));
            Sql commands = new Sql(transaction, false);
            assertThat(commands.one(String.class, "select replicate('a', 10)")).hasSize(10);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> commands.forReads().update("select replicate('a', 11)"))
                    .withMessageContaining("-Xmx");
            transaction.check();

            assertThatThrownBy(() -> commands.update("select replicate('a', 11)"))
                    .isInstanceOf(UncheckedIOException.class);
            assertThatIOException().isThrownBy(transaction::check).withMessageContaining("-Xmx");
        }
    }

    @Test
    void theLongestPatternsWorkInReadsCommandsAndImports() throws IOException {
        String text = "a".repeat(25_000);
        String pattern = "%a".repeat(25_000);
        assertThat(reads.one(Boolean.class, "select ? like ?", text, pattern)).isTrue();
        assertThat(reads.one(Boolean.class, "select ? glob ?", text, pattern.replace('%', '*')))
                .isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> reads.update("select '' like ?", pattern + "a"))
                .withMessageContaining("too complex");

        run(
                db,
                "create table once(matches)",
                "create table t(id integer primary key, a, p, matches as (a like p) stored)");
        run(
                db,
                "create index earlier on t(length(a))",
                "create index matching on t(id) where a like p",
                "create index later on t(length(p))");
        assertThat(db.update("insert into once values (0), (? like ?)", text, pattern))
                .isEqualTo(2);
        assertThat(db.list(Long.class, "select matches from once")).containsExactly(0L, 1L);
        db.update("insert into t(a, p) values (?1, ?2), (?1, ?2)", text, pattern);
        assertThat(db.update("delete from t where id = 1")).isEqualTo(1);
        byte[] export = export(store);
        store.clear();
        store.load(new ByteArrayInputStream(export));
        assertThat(InspectionTest.inspect(store)).isEqualTo(export);
    }
}
