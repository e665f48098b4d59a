package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SqlTest extends OpenStore {
    private record Row(long big, int small, double real, boolean flag, String text, Long absent) {}

    private record Count(long value) {}

    @Test
    void valuesAndRowsKeepTheirTypes() {
        String text = "'; drop table t; -- \0 \uD83D\uDE00";
        assertThat(db.one(Row.class, "select ?, ?, ?, ?, ?, ?", Long.MIN_VALUE, 7, 0.5, true, text, null))
                .isEqualTo(new Row(Long.MIN_VALUE, 7, 0.5, true, text, null));
        assertThat(db.one(byte[].class, "select ?", new byte[] {0, -1})).containsExactly(0, -1);
        assertThat(db.one(byte[].class, "select ?", new byte[0])).isEmpty();
        assertThat(db.one(Double.class, "select ?1 + ?1", 2)).isEqualTo(4.0);
        assertThat(db.one(String.class, "select ?", (Object[]) null)).isNull();
        assertThat(db.optional(Long.class, "select null")).isEmpty();
        assertThat(db.optional(Long.class, "select 1 where 0")).isEmpty();
        assertThat(db.list(Long.class, "values (1), (null), (3)")).containsExactly(1L, null, 3L);
    }

    @Test
    void updateCountsOnlyTheRowsOfItsOwnStatement() {
        db.update("create table t(a)");
        assertThat(db.update("insert into t values (1), (2), (3) returning a")).isEqualTo(3);
        assertThat(db.update("create table u(a)")).isZero();
        assertThat(db.update("with n as (select 1) delete from t where a in n")).isEqualTo(1);
        assertThat(db.update("select * from t")).isZero();
    }

    @Test
    void aWrongCallIsExplainedAndEndsTheCommands() throws IOException {
        Map<String, Consumer<Sql>> calls = Map.ofEntries(
                Map.entry("2 parameters, but got 1", sql -> sql.one(Long.class, "select ? + ?", 1)),
                Map.entry("0 parameters, but got 1", sql -> sql.one(Long.class, "select 1", 1)),
                Map.entry("value 1 is a java.lang.Object", sql -> sql.one(Long.class, "select ?", new Object())),
                Map.entry("is no type for a row", sql -> sql.list(Object.class, "select 1 where 0")),
                Map.entry("2 columns, but Count needs 1", sql -> sql.list(Count.class, "select 1, 2 where 0")),
                Map.entry("column 1 is text", sql -> sql.one(Long.class, "select '1'")),
                Map.entry("is NULL, which is no long", sql -> sql.one(Count.class, "select null")),
                Map.entry("is a 64-bit integer, which is no Integer", sql -> sql.one(Integer.class, "select 1 << 32")),
                Map.entry("is a 64-bit integer, which is no Boolean", sql -> sql.one(Boolean.class, "select 2")),
                Map.entry("no row", sql -> sql.one(Long.class, "select 1 where 0")),
                Map.entry("several rows", sql -> sql.optional(Long.class, "values (1), (2)")),
                Map.entry("syntax error (in: select from)", sql -> sql.update("select from")),
                Map.entry("integer overflow", sql -> sql.list(Long.class, "values (1), (abs(?))", Long.MIN_VALUE)),
                Map.entry("first propose the command", sql -> sql.one(Long.class, "select 1 from account")));
        for (var call : calls.entrySet()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> call.getValue().accept(reads))
                    .withMessageContaining(call.getKey());
            store.check();

            db.update("create table lost(a)");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> call.getValue().accept(db));
            assertThatIllegalStateException().isThrownBy(store::check).withMessageContaining(call.getKey());
            assertThatIllegalStateException().isThrownBy(() -> db.update("select 1"));
            assertThatIllegalStateException().isThrownBy(() -> store.commit(POSITION));
            reopen();
            assertThat(store.position()).isEmpty();
        }
    }

    @Test
    void aViolatedConstraintUndoesOnlyItsStatement() throws IOException {
        run(
                db,
                "create table t(id integer primary key, n integer not null check (n > 0), up integer references t) strict",
                "create trigger unlucky before insert on t when new.n = 13 begin select raise(abort, 'unlucky'); end",
                "insert into t values (1, 1, null)");
        Map.of(
                        "(1, 1, null)", "UNIQUE",
                        "(3, null, null)", "NOT NULL",
                        "(3, 0, null)", "CHECK",
                        "(3, 1, 99)", "FOREIGN KEY",
                        "(3, 'text', null)", "cannot store TEXT",
                        "(3, 13, null)", "unlucky")
                .forEach((row, reason) -> assertThatThrownBy(() ->
                                db.list(Long.class, "insert into t values (2, 2, null), " + row + " returning id"))
                        .isInstanceOf(ConstraintException.class)
                        .hasMessageContaining(reason));
        store.commit(POSITION);
        reopen();
        assertThat(db.list(Long.class, "select id from t")).containsExactly(1L);
    }

    @Test
    void aLeakedSqlIsRefusedAfterTheClose() throws IOException {
        store.close();
        for (Sql leaked : List.of(db, reads)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> leaked.one(Long.class, "select 1"))
                    .withMessageContaining("is closed. Use Sql only within a command");
        }
    }

    @Test
    @Timeout(30)
    void aLeakedSqlDoesNotRunWithinAStatementOfACommand() throws Exception {
        try (Database database = Database.writing(directory.resolve("other.db"))) {
            Transaction transaction = new Transaction(database, Duration.ofSeconds(30));
            var answer = new FutureTask<>(() -> new Sql(transaction, true).one(Long.class, "select 1"));
            Thread other = new Thread(answer);
            boolean hasRunWithin = transaction.run(false, "select 2", new Object[0], statement -> {
                other.start();
                while (!answer.isDone() && other.getState() != Thread.State.BLOCKED) {
                    Thread.onSpinWait();
                }
                return answer.isDone();
            });
            assertThat(answer.get()).isEqualTo(1);
            assertThat(hasRunWithin).isFalse();
        }
    }

    @Test
    void aStatementWorksAgainAfterAnErrorAChangeOfTheSchemaAndItsEviction() {
        assertThatIllegalArgumentException().isThrownBy(() -> reads.one(Long.class, "select abs(?)", Long.MIN_VALUE));
        assertThat(reads.one(Long.class, "select abs(?)", -1)).isEqualTo(1);

        run(
                db,
                "create table t(a, b)",
                "insert into t values (1, 2)",
                "select * from t",
                "alter table t drop column a");
        assertThat(db.one(Long.class, "select * from t")).isEqualTo(2);

        for (int i = 0; i < 600; i++) {
            assertThat(db.one(Integer.class, "select " + i % 300)).isEqualTo(i % 300);
        }
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void onlyAReadHasATimeLimit() throws IOException {
        String count = "with recursive n(i) as (select 1 union all select i + 1 from n limit ?) select count(*) from n";
        try (SqliteStore hasty = SqliteStore.openWith(directory.resolve("hasty"), Duration.ofMillis(1))) {
            run(hasty.state(), "create table t(a)", "insert into t values (1)");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> hasty.readOnlyState().one(Long.class, count, -1))
                    .withMessageContaining("may take 1 ms");
            assertThat(hasty.state().one(Long.class, count, 100_000)).isEqualTo(100_000);
            hasty.commit(POSITION);
            assertThat(hasty.state().one(Long.class, "select a from t")).isEqualTo(1);
        }
    }
}
