package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailedStatementsTest extends OpenStore {
    private static final String[] SCHEMA = {
        "create table doc(id integer primary key, body text check (json_valid(body)), kind as (body ->> 'kind'))",
        "create table account(id text primary key, balance integer not null check (balance >= 0)) strict, without rowid",
        "create table person(id integer primary key, email text unique, age integer) strict",
        "create table pet(id integer primary key, owner integer references person on delete cascade)",
        "create index by_owner on pet(owner)",
        "create table plain(id integer primary key, a)",
        "create index by_size on plain(abs(a))",
        "create table ticket(id integer primary key autoincrement, a unique)",
        "create table watched(a)",
        "create trigger unlucky after insert on watched when new.a = 13 begin select raise(fail, 'unlucky'); end",
        "create table stamped(a, at default (datetime('now')))",
        "insert into account values ('ann', 1), ('bob', 0)",
        "insert into person values (1, 'ann', 30)",
        "insert into plain values (1, 1)",
        "insert into pet values (1, 1)"
    };

    @BeforeEach
    void createTables() throws IOException {
        run(db, SCHEMA);
        store.commit(POSITION);
        store.failingAlone(true);
    }

    /** The first run of a statement has a savepoint, and the later ones only if they need it. */
    private void assertUndone(String reason, String sql, Object... values) throws IOException {
        byte[] before = export(store);
        for (int run = 0; run < 3; run++) {
            db.update("insert into watched values (1)");
            assertThatThrownBy(() -> db.update(sql, values))
                    .isInstanceOf(ConstraintException.class)
                    .hasMessageContaining(reason);
            assertThat(db.update("delete from watched")).as(sql).isEqualTo(1);
            assertThat(export(store)).as(sql).isEqualTo(before);
        }
        try (Frozen view = store.inspect()) {
            view.save(OutputStream.nullOutputStream());
        }
    }

    @Test
    void aCommandCatchesTheErrorsThatValuesCause() throws IOException {
        assertUndone("malformed JSON", "insert into doc values (1, '{}'), (2, ?)", "{");
        assertUndone("malformed JSON", "select json(?)", "{");
        assertUndone("JSON path", "select json_extract('{}', ?)", "random is refused");
        assertUndone("integer overflow", "update plain set a = ? where id = 1", Long.MIN_VALUE);
        assertUndone("integer overflow", "insert into plain values (2, 2) returning abs(?)", Long.MIN_VALUE);
        assertUndone("too big", "insert into plain values (2, 2), (3, zeroblob(?))", 2_000_000_000);
        assertUndone("datatype mismatch", "insert into plain values (2, 2), (?, 3)", "text");
        assertUndone("current time", "insert into plain values (2, 2), (3, date(?))", "now");
        assertUndone("pass 0 or more", "select padl('a', ?)", -1);
        assertUndone("beyond the range", "insert into plain values (2, ?)", Instant.MAX);
    }

    @Test
    void aStatementThatFailsIsUndoneAsAWhole() throws IOException {
        assertUndone("cannot store TEXT", "insert or ignore into account values ('cid', 1), ('dan', 'x')");
        assertUndone("cannot store TEXT", "insert into person(age) values (1), ('x')");
        assertUndone("cannot store TEXT", "insert or replace into person values (1, 'ann', 'thirty')");
        assertUndone("CHECK", "update or fail account set balance = balance - 1");
        assertUndone("CHECK", "update account set balance = balance - 1 where id = 'bob'");
        assertUndone("UNIQUE", "insert or fail into person(email) values ('bob'), ('ann')");
        assertUndone("FOREIGN KEY", "update or fail pet set owner = 2 where id = 1");
        assertUndone("unlucky", "insert into watched values (13)");
        assertUndone("UNIQUE", "create unique index one on account(length(id))");
    }

    @Test
    void aDeleteOfSeveralRowsAndACounterAreUndone() throws IOException {
        run(db, "insert into ticket(a) values (1), (2), (" + Long.MIN_VALUE + ")");
        assertUndone("integer overflow", "delete from ticket where id > 0 and abs(a) > 0");
        assertUndone("UNIQUE", "insert or fail into ticket(a) values (?)", 1);
        assertUndone("UNIQUE", "insert or fail into ticket(a) values (3), (1)");
        assertUndone("datatype mismatch", "insert into ticket values (?, 3)", "text");
    }

    @Test
    void anErrorIsCaughtAfterTheSameStatementHasWorked() {
        String insert = "insert into plain values (?, 1), (?, 2)";
        db.update(insert, 2, 3);
        db.update(insert, 4, 5);
        assertThatThrownBy(() -> db.update(insert, 6, "text")).isInstanceOf(ConstraintException.class);
        assertThat(db.one(Long.class, "select max(id) from plain")).isEqualTo(5);
    }

    @Test
    void aMistakeInTheTextStillFailsTheCommand() throws IOException {
        for (String sql : List.of(
                "select from",
                "select * from missing",
                "insert into plain(missing) values (1)",
                "select random()",
                "select current_timestamp",
                "select date()",
                "select strftime('%s')",
                "select date('NOW')",
                "select json_object('a')",
                "insert into stamped(a) values (1)",
                "alter table plain drop column a",
                "insert into plain values (" + Long.MAX_VALUE + ", 1)")) {
            assertThatIllegalArgumentException().as(sql).isThrownBy(() -> db.update(sql));
            assertThatIllegalStateException().isThrownBy(store::check);
            store.rollback();
        }
    }

    @Test
    void readsAndOtherVersionsKeepTheirRules() throws IOException {
        assertThatIllegalArgumentException().isThrownBy(() -> reads.update("select json('{')"));
        store.failingAlone(false);
        assertThatThrownBy(() -> db.update("insert or fail into person(email) values ('bob'), ('ann')"))
                .isInstanceOf(ConstraintException.class);
        assertThat(db.list(String.class, "select email from person order by id"))
                .containsExactly("ann", "bob");
        assertThatIllegalArgumentException().isThrownBy(() -> db.update("select json('{')"));
        store.rollback();
        db.update("drop table person");
        assertThat(db.list(Long.class, "select id from pet")).isEmpty();
    }

    @Test
    void onlyAMigrationDropsATableWhoseRowsHaveChildren() throws IOException {
        for (String drop : List.of("drop table person", "DROP TABLE IF EXISTS main.\"Person\";")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> db.update(drop))
                    .withMessageContainingAll("rows of the table pet", "in a migration");
            store.rollback();
        }
        run(db, "insert into pet values (2, null)", "delete from person", "drop table person");
        store.rollback();
        store.migrate(() -> run(db, "drop table person", SCHEMA[2], "insert into person(id) values (1)"));
        assertThat(db.list(Long.class, "select id from pet")).containsExactly(1L);
    }

    @Test
    void aLongPatternRunsOnce() {
        String insert =
                "insert into plain select value, ? like case value when 3 then ? else '' end from json_each('[2, 3]')";
        assertThat(db.update(insert, "a".repeat(2000), "a".repeat(2000))).isEqualTo(2);
    }

    @Test
    void theUsualChangesOfOneRowNeedNoSavepoint() throws SQLException {
        try (Database database = Database.inMemory()) {
            database.run("pragma foreign_keys = on");
            for (String sql : SCHEMA) {
                database.run(sql);
            }
            for (String sql : List.of(
                    "insert or ignore into account values (?, 0)",
                    "update account set balance = balance + ? where id = ?",
                    "insert into account values (?, ?) on conflict do update set balance = excluded.balance",
                    "delete from account where id = ?",
                    "update person set email = ? where id = ?",
                    "insert into pet values (?, ?)",
                    "delete from pet where id = ?",
                    "delete from pet where owner = ?",
                    "insert into ticket(a) values (?)",
                    "insert into doc values (?, ?)",
                    "replace into doc values (?, ?)")) {
                assertThat(new Bytecode(sql).mayFailHalfway(database)).as(sql).isFalse();
            }
            for (String sql : List.of(
                    "update or fail pet set owner = ? where id = ?",
                    "delete from person where id = ?",
                    "delete from plain where id > ?",
                    "insert into ticket(a) values (?) returning a, a")) {
                assertThat(new Bytecode(sql).mayFailHalfway(database)).as(sql).isTrue();
            }
        }
    }
}
