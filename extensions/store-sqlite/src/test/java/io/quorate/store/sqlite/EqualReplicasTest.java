package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SQL whose effect SQLite alone would let depend on chance, on reads, or on an import. */
@Tag("slow")
class EqualReplicasTest extends OpenStore {
    private void assertBeforeAndAfterImport(String query, String... rows) throws IOException {
        assertThat(reads.list(String.class, query)).containsExactly(rows);
        List<String> schema = reads.list(String.class, "select sql from sqlite_schema order by name");
        byte[] export = InspectionTest.inspect(store);
        store.clear();
        store.load(new ByteArrayInputStream(export));
        assertThat(reads.list(String.class, query)).containsExactly(rows);
        assertThat(reads.list(String.class, "select sql from sqlite_schema order by name"))
                .isEqualTo(schema);
        assertThat(InspectionTest.inspect(store)).isEqualTo(export);
    }

    @Test
    void aStoredColumnKeepsWhatItHasComputedFromJson() throws IOException {
        run(
                db,
                "create table \"it's\"(a text, g text generated always as (json_array(a)) stored unique, v as (length(g)))");
        run(db, "insert into \"it's\" values (json('{}')), ('{}')");
        assertBeforeAndAfterImport("select g || v from \"it's\" order by rowid", "[{}]4", "[\"{}\"]6");
        assertThat(db.one(String.class, "insert into \"it's\" values (1) returning g"))
                .isEqualTo("[\"1\"]");
    }

    @Test
    void anExportOmitsStoredValuesThatAnImportCanCompute() throws IOException {
        run(
                db,
                "create table t(a, g as (json_array(json(a), upper('x'))) stored)",
                "insert into t values (json('{}'))");
        assertThat(new String(export(store), StandardCharsets.ISO_8859_1)).doesNotContain("[{},\"X\"]", "PRAGMA");
        assertBeforeAndAfterImport("select g from t", "[{},\"X\"]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into t(a) values (json('{}'))",
                "insert into t(a) values ('[{}]' -> 0)",
                "insert into t(a) select marked from source",
                "insert into source values (1)",
                "insert or fail into t(id, a) values (1, json('{}')), (1, 0)"
            })
    void anIndexOverJsonHasTheKeysOfTheStoredRows(String insert) throws IOException {
        run(db, "create table t(id integer primary key, a)", "create index i on t(json_array(a))");
        run(db, "create table source(b, marked as (json('{}')))", "insert into source values (0)");
        run(db, "create trigger copies after insert on source begin insert into t(a) values (json('{}')); end");
        if (insert.contains("or fail")) {
            assertThatThrownBy(() -> db.update(insert)).isInstanceOf(ConstraintException.class);
        } else {
            db.update(insert);
        }
        assertBeforeAndAfterImport("select a from t indexed by i where json_array(a) = '[\"{}\"]'", "{}");
    }

    /** Each line gives the row 1 the text {@code []} with its mark. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "update t set b = 1 is distinct from 2, \"A\" = json('[]')",
                "update or ignore main.t as x set (b, a) = (0, json('[]')) where id = 1",
                "update t set a = marked from source",
                "update t set a = (select m from marks)",
                "update t set a = own",
                "replace into t values (2, 0, 0), (1, json('[]'), 0)",
                "replace into t as x (b, a, id) values (0, json('[]'), 1)",
                "replace into t values (2, 0, 0) union all select 1, json('[]'), 0",
                "replace into t select 1, value, 0 from json_each where json = '[[]]'",
                "replace into t select 1, * from source",
                "insert into t values (1, 0, json('[]')) on conflict do update set a = excluded.b",
                "insert into t values (1, json('[]'), 0) on conflict do update set a = excluded.a",
                "insert into marks values (json('[]'))",
                "insert into given default values",
                "update parent set id = json('[]')",
                "delete from parent",
                "replace into parent values (7)",
                "drop table parent"
            })
    void aMarkIsFoundOnEachWayIntoAnIndex(String statement) throws IOException {
        run(
                db,
                "create table t(id integer primary key, a, b, own as (json('[]')))",
                "create index i on t(json_array(a))",
                "create table source(marked as (json('[]')), b)",
                "create view marks as select marked as m from source",
                "create trigger passes instead of insert on marks begin update t set a = new.m; end",
                "create table given(a default (json('[]')))",
                "create trigger gives after insert on given begin update t set a = new.a; end",
                "create table parent(id primary key)",
                "create table child(up references parent on update cascade on delete cascade)",
                "create index j on child(json_array(up))",
                "create trigger moves after update on child begin update t set a = '[]'; end",
                "create trigger goes after delete on child begin update t set a = json('[]'); end",
                "insert into t values (1, 0, 0)",
                "insert into source values (0)",
                "insert into parent values (7)",
                "insert into child values (7)",
                statement);
        assertBeforeAndAfterImport("select a from t indexed by i where json_array(a) = '[\"[]\"]'", "[]");
    }

    @Test
    void aStoredColumnFromJsonIsRememberedThroughUpdatesAndRollbacks() throws IOException {
        run(db, "create table t(id integer primary key, a, b, g as (json_array(a)) stored)", "create index i on t(g)");
        run(db, "update t set b = 0", "insert into t values (1, json('{}'), 0), (2, json('[]'), 0)");
        run(db, "update t set b = 1 where id = 1");
        store.commit(POSITION);
        run(db, "update t set b = 2");
        store.rollback();
        run(db, "update t set b = 3");
        assertBeforeAndAfterImport("select g from t indexed by i order by g", "[\"[]\"]", "[\"{}\"]");
    }

    /** SQLite copies the rows and keys of an equal table as they are. */
    @Test
    void aCopyBringsStoredValuesThatDifferFromTheirExpression() throws IOException {
        run(db, "create table s(id integer primary key, a, g as (\"b\" || a) stored)", "create index j on s(g)");
        run(db, "insert into s values (1, 'x')", "alter table s add b default ''", "alter table s add c");
        run(db, "create table t(id integer primary key, a, g as (\"b\" || a) stored, b default '', c)");
        run(db, "create index i on t(g)", "update t set c = 0", "insert into t select * from s");
        assertThat(db.one(String.class, "select g from t")).isEqualTo("bx");
        run(db, "update t set c = 1");
        assertBeforeAndAfterImport("select g from t indexed by i order by g", "x");
    }

    @Test
    void aMarkIsFoundInWhatAFailedDropHasKept() throws IOException {
        run(db, "create table parent(id primary key)", "create table child(up references parent on delete cascade)");
        run(db, "create table t(a)", "create index i on t(json_array(a))");
        run(db, "insert into parent values (1)", "insert into child values (1)", """
                create trigger r after delete on child begin
                insert into t values (json('{}')); select raise(fail, 'no'); end""");
        assertThatThrownBy(() -> db.update("drop table parent")).isInstanceOf(ConstraintException.class);
        assertBeforeAndAfterImport("select a from t indexed by i where json_array(a) = '[\"{}\"]'", "{}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''            | (cast(null as text)) | m         | false
            without rowid | (+null)              | m         | true
            ''            | -null                | k, m desc | true
            ''            | (+null)              | a, m      | false
            """)
    void aUniqueIndexOverAnAddedNullKeepsTheKeysOfItsRows(
            String options, String value, String key, boolean isFailingAlone) throws IOException {
        String query = "select id from t indexed by i where id > '' order by id || ''";
        store.failingAlone(isFailingAlone);
        run(db, "create table t(id text primary key, k not null default 0, a default 0)" + options);
        run(db, "insert into t(id) values ('a'), ('b'), ('c'), ('d'), ('e'), ('f'), ('g')");
        run(db, "alter table t add m not null default " + value, "create unique index i on t(" + key + ")");
        assertThat(InspectionTest.inspect(store)).isEqualTo(export(store));
        run(db, "delete from t where id = 'a'");
        assertBeforeAndAfterImport(query, "b", "c", "d", "e", "f", "g");
        run(db, "update t set m = id");
        store.rollback();
        run(db, "update t set m = 1 where id = 'b'");
        assertThat(InspectionTest.inspect(store)).isEqualTo(export(store));
        run(db, "replace into t(id, m) values ('c', 2)");
        assertBeforeAndAfterImport(query, "b", "c", "d", "e", "f", "g");
        assertThatThrownBy(() -> db.update("update t set m = 1")).isInstanceOf(ConstraintException.class);
    }

    /** A migration can fail alone in each release that has migrations, so all of them must refuse the same. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alter table t add column b            | choose another name
            insert into t(a) values (json('{}'))  | the same key twice
            select fts5_locale('en', 'x')         | not known to be safe
            select replicate(x'ff', 2) is null    | malformed UTF-8
            """)
    void aMigrationIsRefusedLikeACommandThatFailsAlone(String sql, String reason) throws IOException {
        run(db, "create table t(a, g as (\"b\") stored)", "create unique index i on t(json_array(a))");
        run(db, "insert into t values ('{}')");
        store.commit(POSITION);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> store.migrate(() -> db.update(sql)))
                .withMessageContaining(reason);
        store.rollback();
        db.update(sql);
        store.check();
    }

    @Test
    void renamedAndRestoredObjectsAreFollowed() throws IOException {
        run(db, "create table old(x)", "create index i on old(json_array(x))", "create table source(b)");
        run(db, "create trigger r after insert on source begin insert into old(x) values (json(new.b)); end");
        run(db, "insert into source values (null)", "alter table old rename to t", "alter table t rename x to a");
        store.commit(POSITION);
        run(db, "drop trigger r", "drop index i", "create table other(a)", "insert into t values (null)");
        store.rollback();
        run(db, "insert into source values ('{}')");
        assertBeforeAndAfterImport("select a from t indexed by i where json_array(a) = '[\"{}\"]'", "{}");
    }

    @Test
    void aReadDoesNotFixTheColumnsOfAViewOverAFunction() {
        run(db, "create view v as select * from json_each");
        reads.update("select * from v");
        run(db, "create table json_each(a)", "insert into json_each values ('own')");
        assertThat(db.one(String.class, "select a from v")).isEqualTo("own");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(id integer primary key, a, b); create unique index i on t(json_array(a) desc) where id > 0",
                "(id integer primary key, a, b, g as (json_array(a)) unique)",
                "(id integer primary key, a, b, g as (json_array(a)), unique(g collate nocase desc)) without rowid"
            })
    void withoutFailingAloneADuplicateKeyThatTheStatementCouldNotSeeIsKept(String definition) throws IOException {
        run(db, ("create table t" + definition).split(";", -1));
        run(db, "insert into t(id, a) values (1, '{}')", "insert into t(id, a) values (2, json('{}'))");
        run(db, "insert into t(id, a) values (3, json('[]'))", "update t set b = 1");
        assertBeforeAndAfterImport("select a from t order by id", "{}", "{}", "[]");
        assertThatThrownBy(() -> db.update("insert into t(id, a) values (4, '{}')"))
                .isInstanceOf(ConstraintException.class);
        assertThat(db.update("delete from t where id < 3")).isEqualTo(2);
        assertBeforeAndAfterImport("select a from t", "[]");
    }

    @Test
    void withoutFailingAloneAnAddedColumnKeepsStoredValuesAndRows() throws IOException {
        run(db, "create table t(a, g as (\"b\" || a) stored)", "create index i on t(g)");
        run(db, "create unique index u on t(substr(a, 1, length(\"b\")))", "insert into t values ('x'), ('y')");
        run(db, "alter table t add column b default ''", "alter table t add column c");
        assertBeforeAndAfterImport("select g from t indexed by i order by g", "bx", "by");
        run(db, "update t set c = 1 where a = 'y'");
        assertBeforeAndAfterImport("select g from t indexed by i order by g", "bx", "y");
    }

    @Test
    void withoutFailingAloneARowThatGivesAnIndexNoKeyIsKept() throws IOException {
        run(db, "create table t(a)", "create index i on t(json(substr(json_quote(a), 1, 2)))");
        assertThat(db.update("insert into t values (json('{}'))")).isEqualTo(1);
        run(db, "drop index i");
        assertBeforeAndAfterImport("select a from t", "{}");
    }

    /** A write of JSON reads all rows of its table if one of its indexes is fragile. */
    @Test
    void onlyACallMakesAnIndexFragile() throws SQLException {
        try (Database plain = Database.inMemory()) {
            plain.run("create table item(kind, subtype, json_object, g as (lower(subtype)) stored unique)");
            plain.run("create index of_column on item(kind, subtype)");
            plain.run("create index of_path on item(json_extract(json_object, '$.a'))");
            plain.run("create index of_text on item(kind) where kind = 'subtype'");
            plain.run("create table subtype(name)");
            plain.run("create index of_table on subtype(name)");
            assertThat(StoredColumns.dependOnHistory(TableText.read(plain, "item")))
                    .isFalse();

            plain.run("create index of_call on item(subtype(kind))");
            plain.run("create index of_quoted_call on subtype(name) where [JSON_array] /* ! */ (name) = '[1]'");
            assertThat(FragileIndex.all(plain, new Schema(plain)))
                    .extracting(FragileIndex::name)
                    .containsExactly("of_call", "of_quoted_call");
        }
    }

    @Test
    void anUpdateOfAnotherColumnKeepsTheIndexOfAStoredColumnRight() throws IOException {
        run(db, "create table t(a, b, g as (json_array(a)) stored)", "create index i on t(g)");
        run(db, "insert into t values (json('{}'), 1)", "update t set b = 2");
        assertBeforeAndAfterImport("select a from t indexed by i where g = '[\"{}\"]'", "{}");
    }

    @Test
    void aDuplicateKeyThatTheStatementCouldNotSeeIsAMistake() {
        store.failingAlone(true);
        run(db, "create table t(a)", "create unique index i on t(json_array(a))", "insert into t values ('{}')");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into t values (json('{}'))"))
                .withMessageContaining("the same key twice");
        assertThatIllegalStateException().isThrownBy(store::check);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete from t where rowid in (2, 4)", "drop index i"})
    void duplicateKeysOfEarlierCommandsBlockARebuildUntilOneStatementRemovesThem(String remedy) throws IOException {
        run(db, "create table t(a)", "create unique index i on t(json_array(a))");
        run(db, "insert into t values ('{}'), (json('{}')), ('[]'), (json('[]'))");
        store.commit(POSITION);
        store.failingAlone(true);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into t values (json('1'))"))
                .withMessageContaining("the same key twice");
        store.rollback();
        run(db, remedy);
        assertThat(db.update("insert into t values (json('1'))")).isEqualTo(1);
    }

    @Test
    void anAddedColumnTakesOverATextInDoubleQuotes() throws IOException {
        run(db, "create table t(a)", "create index i on t(a) where a = \"b\"", "insert into t values ('b'), ('c')");
        run(db, "alter table main.t add column b default 'c'");
        assertBeforeAndAfterImport("select a from t indexed by i where a = b", "c");

        run(db, "create table w(a, g as (json_object('b', a)) stored)", "insert into w values (json('1'))");
        run(db, "create index j on w(a) where true", "alter table w add b default 0", "alter table w rename b to true");
        assertBeforeAndAfterImport("select g from w", "{\"b\":1}");

        store.failingAlone(true);
        run(db, "create table u(a, g as (\"b\") stored)", "insert into u values (1)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("alter table u add column b"))
                .withMessageContaining("choose another name");
    }

    @Test
    void repeatedColumnNamesAreCounted() throws IOException {
        run(
                db,
                "create table t(id)",
                "insert into t values (1)",
                "create view v as select id, id, id, id, id, id from t");
        run(db, "create table wide as select *, 7 as \"id:6\", id, 8 as \"id:4000000000\" from v");
        assertThat(reads.one(String.class, "select sql from sqlite_schema where name = 'wide'")
                        .replaceAll("[\\s\"]", ""))
                .isEqualTo("CREATETABLEwide(id,id:1,id:2,id:3,id:4,id:5,id:6,id:7,id:4000000000)");
        run(db, "create table copy as select * from wide");
        assertBeforeAndAfterImport("select \"id:6\" || \"id:7\" || \"id:4000000000\" from copy", "718");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReadDoesNotFixTheColumnsOfAView(boolean isDropTriedInARead) {
        run(
                db,
                "create table person(id integer primary key, first, last)",
                "create table pet(owner references person)");
        run(
                db,
                "create view people as select * from person",
                "insert into person values (1, 'Ann', 'Lee')",
                "insert into pet values (1)");
        assertThatThrownBy(() -> (isDropTriedInARead ? reads : db).update("drop table person"))
                .isInstanceOf(isDropTriedInARead ? IllegalArgumentException.class : ConstraintException.class);
        reads.update("select first from people");
        run(db, "delete from pet", "drop table person", "create table person(id integer primary key, last, first)");
        db.update("insert into person(first, last) values ('Ann', 'Lee')");
        assertThat(db.one(String.class, "select first from people")).isEqualTo("Ann");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "on conflict ignore", "on conflict replace"})
    void rowsWithNullInAnAddedNotNullColumnAreImported(String conflict) throws IOException {
        run(db, "create table t(a not null unique)", "insert into t values ('old')");
        run(
                db,
                "alter table t add column m not null " + conflict + " default (cast(null as text))",
                "insert into t values ('new', 1)");
        assertBeforeAndAfterImport("select a || quote(m) from t order by rowid", "oldNULL", "new1");
        assertThatThrownBy(() -> db.update("insert into t values (null, 1)")).isInstanceOf(ConstraintException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update sqlite_sequence set seq = 9223372036854775807",
                "update sqlite_sequence set seq = 1e30",
                "insert or ignore into t values (9223372036854775807, 1)"
            })
    void anExhaustedAutoincrementIsAMistakeAndNoFullDisk(String exhaust) throws IOException {
        run(db, "create table t(id integer primary key autoincrement, a unique)", "insert into t(a) values (1)");
        store.commit(POSITION);
        db.update(exhaust);
        assertExhausted();

        db.update(exhaust);
        store.commit(POSITION);
        reopen();
        assertExhausted();

        run(db, "update sqlite_sequence set seq = 10");
        assertThat(db.one(Long.class, "insert into t(a) values (2) returning id"))
                .isEqualTo(11);
    }

    @Test
    void aCounterThatIsOlderThanItsTableIsKnownAfterARestart() throws IOException {
        db.update("insert into sqlite_sequence values ('t', 9223372036854775807)");
        store.commit(POSITION);
        reopen();
        db.update("create table t(id integer primary key autoincrement, a)");
        assertExhausted();
    }

    @Test
    void theFirstOfTwoCountersIsFollowedAfterARollback() throws IOException {
        run(db, "create table t(id integer primary key autoincrement, a unique)", "insert into t(a) values (1)");
        db.update("insert into sqlite_sequence values ('t', 0)");
        store.commit(POSITION);
        db.update("delete from sqlite_sequence where seq = 1");
        store.rollback();
        db.update("insert or ignore into t values (9223372036854775807, 1)");
        assertExhausted();
    }

    private void assertExhausted() throws IOException {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into t(a) values (2)"))
                .withMessageContaining("the table t has no row id left");
        assertThatIllegalStateException().isThrownBy(store::check);
        reopen();
    }
}
