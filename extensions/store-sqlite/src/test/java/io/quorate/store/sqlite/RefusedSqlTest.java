package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RefusedSqlTest extends OpenStore {
    private boolean isFailingAlone;

    @BeforeEach
    void createATable() throws IOException {
        run(db, "create table t(a)", "insert into t values ('now')");
        store.commit(POSITION);
    }

    /** Each line has statements that are separated by {@code &&}. The last one is refused. */
    private void assertRefused(String reason, String lines) throws IOException {
        for (String line : lines.lines().toList()) {
            store.failingAlone(isFailingAlone);
            assertThatIllegalArgumentException()
                    .as(line)
                    .isThrownBy(() -> run(db, line.split("&&", -1)))
                    .withMessageContaining(reason);
            assertThatIllegalStateException().as(line).isThrownBy(store::check);
            reopen();
        }
    }

    @Test
    void functionsThatAreNotDeterministicAreRefusedEverywhere() throws IOException {
        assertRefused("is not deterministic", """
                select RANDOM()
                select "randomblob"(4)
                select current_timestamp
                select current_date
                select current_time
                select changes()
                select total_changes()
                select last_insert_rowid()
                select date()
                select time('NOW')
                select datetime('n' || 'ow')
                select julianday(cast('now' as blob))
                select date('now' || char(0) || 'x')
                select unixepoch(a) from t
                select unixepoch('subsec')
                select strftime('%s')
                select timediff('2020-01-01', 'now')
                select datetime(0, 'unixepoch', 'localtime')
                select datetime('2020-01-01', 'utc')
                create table u(a, b default current_timestamp) && insert into u(a) values (1)
                create table u(a, b default (random())) && insert into u(a) values (1)
                create table u(a, b default (date('now'))) && insert into u(a) values (1)
                create table u(a check (date(a) > 0)) && insert into u values ('now')
                create view v as select random() && select * from v
                create trigger g after insert on t begin select date(); end && insert into t values (1)""");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.one(String.class, "select date(?)", "now"))
                .withMessageContaining("is not deterministic");
    }

    /** Fails if a new version of SQLite brings another such function. */
    @Test
    void eachFunctionThatSqliteCallsNotDeterministicIsRefused() throws SQLException {
        try (Database plain = Database.inMemory()) {
            List<Object[]> functions = plain.run(
                    "select name, narg from pragma_function_list where builtin and type = 's' and not flags & 0x800");
            assertThat(functions).hasSizeGreaterThan(10);
            for (Object[] function : functions) {
                String arguments = List.of("", "1", "1, 1").get(((Long) function[1]).intValue());
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> reads.update("select \"" + function[0] + "\"(" + arguments + ")"))
                        .withMessageMatching(".*(is not deterministic|differs between replicas).*");
            }
        }
    }

    @Test
    void functionsThatAreNotKnownToBeSafeAreRefused() throws IOException {
        isFailingAlone = true;
        assertRefused("not known to be safe", """
                select fts5_locale('en', 'text')
                select rtreecheck('t')
                create table u(a, b default (fts5_locale('en', 'text'))) && insert into u(a) values (1)""");
    }

    @Test
    void dateFunctionsWorkWithExplicitArguments() {
        assertThatIllegalArgumentException().isThrownBy(() -> reads.one(String.class, "select date(?)", "now"));
        assertThat(db.one(String.class, "select date(?)", "2020-02-28 10:00")).isEqualTo("2020-02-28");
        assertThat(db.one(String.class, "select datetime(?, 'unixepoch', '+1 day')", 60))
                .isEqualTo("1970-01-02 00:01:00");
        assertThat(db.one(Long.class, "select unixepoch('1970-01-02')")).isEqualTo(86_400);
        assertThat(db.one(Double.class, "select julianday(2.5)")).isEqualTo(2.5);
        assertThat(db.optional(String.class, "select coalesce(date('nonsense'), date(null), date(''))"))
                .isEmpty();
        run(db, "create table u(a, year as (strftime('%Y', a)))", "create index i on u(date(a))");
        assertThat(db.one(String.class, "insert into u values ('2020-01-01') returning year"))
                .isEqualTo("2020");
    }

    @Test
    void aggregatesThatCanCrashTheProcessAreRefused() throws IOException {
        assertRefused("can crash the process", """
                select mode(a) from t
                select lower_quartile(a) from t
                select upper_quartile(a) from t""");
    }

    @Test
    void aWrongTypeInAStrictTableKeepsTheEarlierRowsOfItsStatement() {
        run(db, "create table u(n integer) strict");
        assertThatThrownBy(() -> db.update("insert into u values (1), ('x')")).isInstanceOf(ConstraintException.class);
        assertThat(db.list(Long.class, "select n from u")).containsExactly(1L);
    }

    @Test
    void aWrongTypeUndoesItsWholeStatementIfTheColumnIsNotNull() {
        run(db, "create table u(n integer not null) strict", "insert into u values (1), (2)");
        assertThatThrownBy(() -> db.update("insert into u values (3), ('x')")).isInstanceOf(ConstraintException.class);
        assertThatThrownBy(() -> db.update("update u set n = n * ?", Long.MAX_VALUE))
                .isInstanceOf(ConstraintException.class);
        assertThat(db.list(Long.class, "select n from u")).containsExactly(1L, 2L);
    }

    @Test
    void theLargestRowIdIsRefused() throws IOException {
        assertRefused("at random", """
                insert into t(rowid) values (9223372036854775807)
                update t set rowid = 9223372036854775807
                create table u(id integer primary key) && insert into u values (9223372036854775806), (null)
                create table u(id integer primary key) && insert or fail into u values (9223372036854775807), (1), (1)""");
        run(db, "create table u(id integer primary key) without rowid");
        assertThat(db.update("insert into u values (?)", Long.MAX_VALUE)).isEqualTo(1);
    }

    @Test
    void nothingEndsTheTransaction() throws IOException {
        assertRefused("the replica controls the transaction", """
                commit
                /* comment */ END
                rollback
                begin
                savepoint s
                release s""");
        assertRefused("would undo other commands", """
                insert or/**/rollback into t values (1)
                create table u(a unique on conflict rollback)
                create trigger g after insert on t begin select raise(ROLLBACK, 'no'); end""");
        assertRefused("deferred foreign key", """
                create table u(a references t deferrable initially deferred)
                alter table t add column b references t deferrable initially deferred""");
        assertRefused("several statements", """
                select 1; commit
                create table trigger(a); create table u(b)
                select ';'; end
                select 1 /* ' */; select 2 -- '
                create trigger g after insert on t begin select 1; end; end
                create trigger g after insert on t begin select 1; end; drop table t""");
    }

    @Test
    void whatSnapshotsCannotContainIsRefused() throws IOException {
        assertRefused("a statement begins with", """
                pragma foreign_keys = off
                explain pragma foreign_keys = off
                ; pragma foreign_keys = off
                attach ':memory:' as other
                vacuum
                analyze""");
        assertRefused("copy the rows", """
                alter table t add column b as (a ->> 'name')
                alter table t add column b references t""");
        assertRefused("virtual table", "create virtual table v using fts5(a)");
        assertRefused("TEMP object", """
                create temp table u(a)
                create temporary view v as select 1
                create table temp.u(a)
                create table if not exists "TEMP" . u(a)
                create trigger 'temp'.g after insert on t begin select 1; end""");
        assertRefused("must not use sqlite_schema", """
                select rootpage from sqlite_schema
                create view v as select * from [sqlite_master]""");
        assertRefused("named parameters", "select $a(') from quorate_position --')");
        assertRefused("NUL", "select 1 \0 garbage");
        assertRefused("is empty", "-- nothing");
    }

    @Test
    void reservedNamesAreRefusedInEachSpelling() throws IOException {
        String statements = """
                select * from quorate_position
                select * from main."QUORATE_position"
                select * from 'quorate_position'
                select * from`quorate_position`
                select * from \uFEFFquorate_position
                delete from [quorate_position]
                alter table t rename to quorate_position
                create trigger g after insert on t begin delete from quorate_position; end
                select * from dbstat
                select * from pragma_page_count
                select * from sqlite_temp_master
                select sqlite_version()
                select fts5_source_id()
                create table u(rowid, oid, _rowid_)""";
        assertRefused("is reserved", statements);
        statements.lines().forEach(sql -> assertThatIllegalArgumentException().isThrownBy(() -> reads.update(sql)));
        assertThat(store.position()).hasValue(POSITION);
    }

    @Test
    void aReadCannotWrite() throws IOException {
        String statements = """
                insert into t values (1) returning a
                with n as (select 1) insert into t select * from n
                with n as (select 1) replace into t select * from n
                with n as (select 1) update t set a = 2 returning a
                delete from t where a = 3
                create table if not exists t(a)
                drop table if exists u""";
        for (String sql : statements.lines().toList()) {
            // The statement is in the cache afterwards.
            db.update(sql);
            byte[] before = export(store);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.list(Long.class, sql))
                    .withMessageContaining("a read must not change");
            assertThat(export(store)).isEqualTo(before);
        }
    }

    @Test
    void harmlessUsesOfTheSameWordsAreAllowed() {
        run(
                db,
                "create table changes(\"rollback\", random, temp, \"update\"); -- commit;",
                "create trigger g after insert on changes begin select case 1 when 1 then 2 end; select ';'; end;",
                "insert into changes(random, temp) values ('it''s; rollback', 'now')");
        assertThat(reads.one(String.class, "select replace(random, ';', '') from changes where \"update\" is null"))
                .isEqualTo("it's rollback");
        assertThat(reads.list(Long.class, "select value from json_each(?)", "[1, 2]"))
                .containsExactly(1L, 2L);
        assertThat(reads.list(String.class, "select name from sqlite_schema")).contains("changes");
    }
}
