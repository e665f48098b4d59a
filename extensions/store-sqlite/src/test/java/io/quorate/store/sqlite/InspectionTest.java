package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InspectionTest extends OpenStore {
    private static final int PAGE_BYTES = 4096;

    static byte[] inspect(SqliteStore source) throws IOException {
        source.commit(POSITION);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Frozen view = source.inspect()) {
            view.save(out);
        }
        return out.toByteArray();
    }

    /** Changes the case of the first letter of a text in the first page of a table or index. */
    private void damage(String object, String text) throws IOException {
        int page = reads.one(Integer.class, "select rootpage from sqlite_schema where name = ?", object);
        store.commit(POSITION);
        close();
        Path file = directory.resolve("state.db");
        byte[] bytes = Files.readAllBytes(file);
        int index = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text, (page - 1) * PAGE_BYTES);
        assertThat(index).isBetween(0, page * PAGE_BYTES);
        bytes[index] ^= 0x20;
        Files.write(file, bytes);
        open();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (id integer primary key, a)                          | (a)                | i                    | ann | index i
            (id integer primary key, a)                          | (a collate nocase) | i                    | ann | index i
            (id integer primary key, a)                          | (upper(a))         | i                    | ANN | index i
            (id integer primary key, a)                          | (a) where id > 0   | i                    | ann | index i
            (id integer primary key, a) without rowid            | (a)                | i                    | ann | index i
            (id integer primary key, a unique)                   | (id)               | sqlite_autoindex_t_1 | ann | autoindex
            (id integer primary key, a, g as (upper(a)))         | (g)                | i                    | ANN | index i
            (id integer primary key, a, g as (upper(a)) stored)  | (id)               | t                    | ANN | table t
            """)
    void damageThatAnExportOmitsIsDescribed(String columns, String key, String object, String text, String finding)
            throws IOException {
        run(db, "create table t" + columns, "create index i on t" + key, "insert into t(id, a) values (1, 'ann')");
        byte[] healthy = inspect(store);
        damage(object, text);
        assertThat(export(store)).isEqualTo(healthy);
        assertThatIOException().isThrownBy(() -> inspect(store)).withMessageContainingAll("is damaged", finding);
        store.check();
    }

    @Test
    void aDamagedValueThatNothingCanComputeAgainChangesTheBytes() throws IOException {
        run(db, "create table t(a, g as (json_object('key', a)) stored)", "insert into t values (1)");
        byte[] healthy = inspect(store);
        damage("t", "key");
        assertThat(inspect(store)).isNotEqualTo(healthy);
    }

    @Test
    void harmlessFindingsHideNoDamage() throws IOException {
        run(db, "create table t(a)", "create index i on t(a)");
        run(
                db,
                "with recursive n(i) as (select 1 union all select i + 1 from n limit 200) insert into t select i from n");
        run(db, "insert into t values ('ann')", "alter table t add column m not null default (cast(null as text))");
        assertThat(inspect(store)).isEqualTo(export(store));
        damage("i", "ann");
        assertThatIOException().isThrownBy(() -> inspect(store)).withMessageContaining("index i");
    }

    @Test
    void aDuplicateInAnAddedColumnIsDamage() throws IOException {
        run(db, "create table t(a)", "alter table t add m not null default ''", "create unique index i on t(m)");
        run(db, "insert into t values (1, 'Ann'), (2, 'ann')");
        damage("t", "ann");
        damage("i", "ann");
        assertThatIOException().isThrownBy(() -> inspect(store)).withMessageContaining("non-unique entry in index i");
    }

    @Test
    void oddButHealthyContentIsNoDamage() throws IOException {
        run(
                db,
                "create table t(a check (json_array(a) = '[[]]'), day, g as (strftime(day, 0)) stored)",
                "create index i on t(strftime(day, 0))",
                "insert into t values (json('[]'), cast(x'ff2559' as text))");
        assertThat(inspect(store)).isEqualTo(export(store));
    }

    @Test
    void theSearchForDamageEndsWhenTheOutputFails() throws IOException {
        run(db, "create table t(a)", "create index i on t(a)");
        run(
                db,
                "with recursive n(i) as (select 1 union all select i + 1 from n limit 20000) insert into t select i from n");
        int length = export(store).length;
        IOException closed = new IOException("closed");
        OutputStream failsBeforeTheLastByte = new OutputStream() {
            private int written;

            @Override
            public void write(int value) {
                assertThat(++written).as("bytes").isLessThan(length);
            }

            @Override
            public void write(byte[] bytes, int offset, int count) throws IOException {
                if (count == 0) {
                    throw closed;
                }
                super.write(bytes, offset, count);
            }
        };
        try (Frozen view = store.inspect()) {
            assertThatIOException()
                    .isThrownBy(() -> view.save(failsBeforeTheLastByte))
                    .isSameAs(closed);
        }
    }
}
