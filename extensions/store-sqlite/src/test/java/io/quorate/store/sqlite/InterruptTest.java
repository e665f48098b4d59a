package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class InterruptTest extends OpenStore {
    private static final String NUMBERS = "with recursive n(i) as (select 1 union all select i + 1 from n) ";
    private static final String ENDLESS = "(" + NUMBERS + "select max(i) from n)";
    private static final String INTERRUPTED = "has interrupted this command";

    private byte[] before;

    private interface Work {
        void run() throws IOException;
    }

    @BeforeEach
    void commitTables() throws IOException {
        run(
                db,
                "create table parent(id integer primary key autoincrement, a)",
                "create index fragile on parent(json_array(a))",
                "create table child(parent references parent)",
                "insert into parent values (1, 1)");
        before = export(store);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select " + ENDLESS,
                NUMBERS + "select i from n",
                "update parent set a = " + ENDLESS,
                "insert into parent(a) values (2), (" + ENDLESS + ")",
                "create table copy as select " + ENDLESS + " as a"
            })
    void anEndlessStatementEndsInACommandAndInAMigration(String sql) throws Exception {
        Runnable command = () -> {
            run(db, "create table added(a)", "insert into parent(a) values (3)");
            endless(sql);
        };
        for (boolean isFailingAlone : List.of(false, true)) {
            store.failingAlone(isFailingAlone);
            for (Work work : List.<Work>of(command::run, () -> store.migrate(command))) {
                assertThat(interruptWithinStatement(work)).hasMessageContaining(INTERRUPTED);
                assertThatRuntimeException().isThrownBy(() -> db.update("insert into parent(a) values (4)"));
                assertThatIllegalStateException().isThrownBy(store::check);
                assertHealthyAfterRollback();
            }
        }
    }

    private void endless(String sql) {
        db.update(sql);
    }

    /** Returns the exception of work that is interrupted while SQLite runs its {@link #endless} statement. */
    private Throwable interruptWithinStatement(Work work) {
        FutureTask<Void> task = new FutureTask<>(() -> {
            work.run();
            return null;
        });
        Thread applier = new Thread(task, "applier");
        applier.setDaemon(true);
        applier.start();
        while (!task.isDone() && !isInEndlessStatement(applier)) {
            Thread.yield();
        }
        store.interrupt();
        return assertThatThrownBy(task::get).actual().getCause();
    }

    private static boolean isInEndlessStatement(Thread thread) {
        List<String> methods = Arrays.stream(thread.getStackTrace())
                .map(frame -> frame.getFileName() + " " + frame.getMethodName())
                .toList();
        return methods.contains("InterruptTest.java endless") && methods.contains("Transaction.java step");
    }

    @Test
    void aLoopOfShortStatementsEndsWithAnExceptionThatItMayNotCatch() throws IOException {
        store.failingAlone(true);
        assertThatRuntimeException()
                .isThrownBy(() -> {
                    for (int i = 0; i < 10; i++) {
                        db.update("insert into child values (1)");
                        store.interrupt();
                    }
                })
                .isNotInstanceOf(ConstraintException.class)
                .withMessageContaining(INTERRUPTED);
        assertThatIllegalStateException().isThrownBy(store::check);
        assertHealthyAfterRollback();
    }

    @Test
    void theCheckOfForeignKeysAfterAMigrationEnds() throws IOException {
        assertThatRuntimeException()
                .isThrownBy(() -> store.migrate(() -> {
                    db.update("insert into child " + NUMBERS + "select 1 from n limit 20000");
                    store.interrupt();
                }))
                .withMessageContaining(INTERRUPTED);
        assertHealthyAfterRollback();
    }

    @Test
    void anInterruptAfterACommandLeavesTheWorkOfTheStoreAlone() throws IOException {
        for (int number = 0; number < 5000; number++) {
            store.pieces().orElseThrow().put(number, POSITION);
        }
        store.interrupt();
        store.check();
        store.pieces().orElseThrow().removeBefore(Long.MAX_VALUE);
        assertThatRuntimeException().isThrownBy(() -> reads.one(Long.class, "select 1"));
        assertHealthyAfterRollback();
    }

    private void assertHealthyAfterRollback() throws IOException {
        assertThat(store.rollback()).isTrue();
        store.check();
        assertThatThrownBy(() -> db.update("insert into child values (7)")).isInstanceOf(ConstraintException.class);
        assertThat(db.one(Long.class, NUMBERS + "select max(i) from (select i from n limit 5000)"))
                .isEqualTo(5000);
        db.update("insert into parent(a) values (5)");
        store.rollback();
        assertThat(export(store)).isEqualTo(before);
    }
}
