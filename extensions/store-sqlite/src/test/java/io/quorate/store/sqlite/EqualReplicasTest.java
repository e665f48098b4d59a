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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SQL whose effect SQLite alone would let depend on chance, on reads, or on an import. */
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

    /** Each update of a table reads all its rows if one of its indexes is fragile. */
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
        run(db, "create table t(a)", "create unique index i on t(json_array(a))", "insert into t values ('{}')");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into t values (json('{}'))"))
                .withMessageContaining("the same key twice");
        assertThatIllegalStateException().isThrownBy(store::check);
    }

    @Test
    void anAddedColumnTakesOverATextInDoubleQuotes() throws IOException {
        run(db, "create table t(a)", "create index i on t(a) where a = \"b\"", "insert into t values ('b'), ('c')");
        run(db, "alter table main.t add column b default 'c'");
        assertBeforeAndAfterImport("select a from t indexed by i where a = b", "c");

        run(db, "create table w(a, g as (json_object('b', a)) stored)", "insert into w values (json('1'))");
        run(db, "create index j on w(a) where true", "alter table w add b default 0", "alter table w rename b to true");
        assertBeforeAndAfterImport("select g from w", "{\"b\":1}");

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

    private void assertExhausted() throws IOException {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into t(a) values (2)"))
                .withMessageContaining("the table t has no row id left");
        assertThatIllegalStateException().isThrownBy(store::check);
        reopen();
    }
}
