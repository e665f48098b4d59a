package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RollbackTest extends OpenStore {
    private static final String EXHAUST = "update sqlite_sequence set seq = " + Long.MAX_VALUE;

    @Test
    void aRollbackForgetsEachKindOfMistake() throws IOException {
        run(db, "create table t(id integer primary key autoincrement, a)", "insert into t values (1, 1)");
        byte[] before = export(store);
        for (String mistake : List.of(
                "select from",
                "insert into t values (" + Long.MAX_VALUE + ", 1)",
                "insert into t(a) values (1)",
                "update t set a = json('{')")) {
            db.update(EXHAUST);
            assertThatIllegalArgumentException().isThrownBy(() -> db.update(mistake));
            assertThatIllegalStateException().isThrownBy(store::check);
            assertThat(store.rollback()).isTrue();
            assertThat(db.update("insert into t(a) values (2)")).isEqualTo(1);
            store.rollback();
            assertThat(export(store)).isEqualTo(before);
        }
    }

    @Test
    void aRollbackForgetsWhatWasDerivedFromTheSchema() throws IOException {
        String create = "create table if not exists t(a, b, c, d, e, f)";
        run(db, create, create, "create index fragile on t(json_array(a))", "update t set a = json('1')");
        store.rollback();
        run(db, create, "update t set a = json('1')");
        store.rollback();
        assertThatIllegalArgumentException().isThrownBy(() -> reads.update("select * from t"));
    }

    @Test
    void aRollbackRestoresAnExhaustedCounter() throws IOException {
        run(db, "create table t(id integer primary key autoincrement)", "insert into t values (1)", EXHAUST);
        store.commit(POSITION);
        db.update("update sqlite_sequence set seq = 1");
        store.rollback();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into t values (null)"))
                .withMessageContaining("has no row id left");
    }
}
