package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ExportTest extends OpenStore {
    /** Backups contain these bytes. A new version gets a new sample, and this one stays. */
    private static final byte[] VERSION_1 = HexFormat.of()
            .parseHex("5153514c000000010100000037435245415445205441424c45207428696420696e7465676572207072696d6172"
                    + "79206b6579206175746f696e6372656d656e742c20762902000000017400000003000000075f726f7769645f00"
                    + "000002696400000001760301000000000000000101000000000000000100030100000000000000020100000000"
                    + "0000000201fffffffffffffffe03010000000000000003010000000000000003023fe000000000000003010000"
                    + "0000000000040100000000000000040300000002c3a90301000000000000000501000000000000000504000000"
                    + "01ff010000001b44454c4554452046524f4d2073716c6974655f73657175656e6365020000000f73716c697465"
                    + "5f73657175656e636500000003000000075f726f7769645f000000046e616d6500000003736571030100000000"
                    + "00000001030000000174010000000000000005010000001643524541544520494e4445582069206f6e20742876"
                    + "2900");

    private void load(InputStream in) throws IOException {
        store.commit(POSITION);
        store.clear();
        store.load(in);
        store.commit(POSITION);
    }

    /** Replaces the content by its export, and expects the same answers and the same export afterwards. */
    private void assertSurvives(String... queries) throws IOException {
        List<List<String>> answers = answers(queries);
        byte[] export = export(store);
        load(new ByteArrayInputStream(export));
        assertThat(answers(queries)).isEqualTo(answers).noneMatch(List::isEmpty);
        assertThat(export(store)).isEqualTo(export);
    }

    private List<List<String>> answers(String... queries) {
        return Arrays.stream(queries).map(sql -> reads.list(String.class, sql)).toList();
    }

    @Test
    void theRecordedBytesAreWrittenAndRead() throws IOException {
        run(
                db,
                "create table t(id integer primary key autoincrement, v)",
                "insert into t(v) values (null), (-2), (0.5), ('é'), (x'ff')",
                "create index i on t(v)");
        assertThat(HexFormat.of().formatHex(export(store)))
                .isEqualTo(HexFormat.of().formatHex(VERSION_1));

        db.update("delete from t");
        load(new ByteArrayInputStream(VERSION_1));
        assertThat(db.list(String.class, "select quote(v) from t indexed by i order by v"))
                .containsExactly("NULL", "-2", "0.5", "'é'", "X'FF'");
    }

    @Test
    void valuesKeepTheirStorageTypesAndBytes() throws IOException {
        run(db, "create table t(a, b text, c real, d numeric)", """
                insert into t select column1, column1, column1, column1 from (values (null), (1), (1.0), (-0.0), (0.1),
                (9e999), (-9223372036854775808), ('1'), (''), (x''), (x'00ff'), (cast(x'c328ff00eda080' as text)))""");
        assertSurvives(
                "select typeof(a) || hex(a) || typeof(b) || hex(b) || typeof(c) || hex(c) || typeof(d) || hex(d) from t",
                "select '' || atan2(a, -1) from t where typeof(a) = 'real'");
        assertThat(db.list(String.class, "select hex(a) from t where typeof(a) = 'text'"))
                .containsExactly("31", "", "C328FF00EDA080");
    }

    @Test
    void allKindsOfTablesSurvive() throws IOException {
        run(
                db,
                "create table \"a \"\"b'; é\"(\"rowid\", oid, [x\"y] text primary key)",
                "insert into \"a \"\"b'; é\" values (5, 6, 'z'), (7, 8, 'y'), (9, 9, 'x')",
                "delete from \"a \"\"b'; é\" where oid = 6",
                "create table keyed(a text, b, c, primary key(b desc, a collate nocase)) without rowid",
                "create index covering on keyed(c, a, b)",
                "insert into keyed values ('B', 1, 1), ('a', 1, 2), ('c', 2, 3)",
                "create table computed(a, twice as (a * 2) stored, day as (date(a, 'unixepoch')), b)",
                "create unique index daily on computed(day) where a > 0 -- a comment",
                "insert into computed(rowid, a, b) values (40, 1, 2), (-3, 100000, 4)",
                "alter table computed add column later real default 1",
                "alter table computed rename to renamed",
                "create table copied as select a, b + 1 from keyed",
                "create table descending(id integer primary key desc)",
                "insert into descending values (7)",
                "create table counted(id integer primary key autoincrement)",
                "insert into counted values (1), (50)",
                "delete from counted where id = 50");
        assertSurvives(
                "select rowid || oid || [x\"y] from \"a \"\"b'; é\"",
                "select a || b || c from keyed",
                "select concat_ws(' ', rowid, a, twice, day, b, later) from renamed",
                "select rowid || a from copied",
                "select rowid || ' ' || id from descending",
                "select name || coalesce(sql, '') from sqlite_schema order by name");
        assertThat(db.one(Long.class, "insert into counted values (null) returning id"))
                .isEqualTo(51);
    }

    @Test
    void anImportFiresNoTriggerAndLeavesTheChecksOn() throws IOException {
        run(
                db,
                "create table log(entry check (entry <> 'bad'))",
                "create table child(up references parent on delete restrict)",
                "create table parent(id integer primary key)",
                "create view v as select * from log",
                "create trigger a instead of insert on v begin insert into log values (new.entry); end",
                "create trigger b after insert on parent begin insert into v values ('new'); end",
                "insert into parent values (1)",
                "insert into child values (1)");
        assertSurvives("select entry from v", "select '' || up from child");
        assertThatThrownBy(() -> db.update("insert into child values (2)")).isInstanceOf(ConstraintException.class);
        assertThatThrownBy(() -> db.update("insert into v values ('bad')")).isInstanceOf(ConstraintException.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> db.update("insert into parent values (?)", Long.MAX_VALUE));
    }

    @Test
    void triggersForeignKeysAndIndexesKeepTheirOrder() throws IOException {
        run(db, "create table log(entry)", "create table parent(id integer primary key)", "create table t(m, z, a, k)");
        run(db, "insert into t values (1, 2, 3, 0), (2, 3, 1, 0), (3, 1, 2, 0)");
        for (String name : List.of("m", "z", "a")) {
            String body = " begin insert into log values ('" + name + "'); end";
            run(
                    db,
                    "create table " + name + "(up references parent on delete cascade)",
                    "create trigger gone_" + name + " after delete on " + name + body,
                    "create trigger new_" + name + " after insert on parent" + body,
                    "create trigger fill_" + name + " after insert on parent begin insert into " + name
                            + " values (1); end",
                    "create index by_" + name + " on t(k, " + name + ")");
        }
        String[] work = {"delete from log", "insert into parent values (1)", "delete from parent"};
        run(db, work);
        List<String> order = db.list(String.class, "select entry from log");
        assertSurvives("select '' || m || z || a from t where k = 0");
        run(db, work);
        assertThat(db.list(String.class, "select entry from log")).hasSize(6).isEqualTo(order);
    }

    @Test
    void equalContentsGiveEqualBytes() throws IOException {
        String first = "create table a(k primary key, v) without rowid";
        String second = "create table b(id integer primary key)";
        run(db, first, second, "insert into a values (1, 1), (2, 2)", "insert into b values (1), (2)");
        try (SqliteStore other = SqliteStore.open(directory.resolve("other"))) {
            run(other.state(), "create table gone(id integer primary key autoincrement)", second, first);
            run(other.state(), "insert into gone values (1)", "insert into a values (2, 0), (3, 3), (1, 1)");
            other.commit(new byte[9]);
            run(other.state(), "drop table gone", "insert into b values (2), (1)", "delete from a where k = 3");
            assertThat(export(other)).isNotEqualTo(export(store));
            other.state().update("update a set v = k");
            assertThat(export(other)).isEqualTo(export(store));
        }
    }

    @Test
    void otherBytesAreRefused() throws IOException {
        byte[] newer = VERSION_1.clone();
        newer[7] = 2;
        Map<String, byte[]> inputs = Map.of(
                "not written by SqliteStore",
                new byte[20],
                "upgrade this node",
                newer,
                "ends too early",
                Arrays.copyOf(VERSION_1, VERSION_1.length - 1),
                "bytes after its end",
                Arrays.copyOf(VERSION_1, VERSION_1.length + 1));
        for (var input : inputs.entrySet()) {
            assertThatIOException()
                    .isThrownBy(() -> load(new ByteArrayInputStream(input.getValue())))
                    .withMessageContaining(input.getKey());
            assertThatIOException().isThrownBy(() -> store.commit(POSITION));
            reopen();
        }
    }

    @Test
    void aViewOutlivesAnImport() throws IOException {
        run(db, "create table old(a)", "insert into old values (1)");
        byte[] before = export(store);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Frozen view = store.freeze()) {
            load(new ByteArrayInputStream(VERSION_1));
            view.save(out);
        }
        assertThat(out.toByteArray()).isEqualTo(before);
        assertThat(export(store)).isEqualTo(VERSION_1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theJournalOfAnImportStaysSmall(boolean isOpenElsewhere) throws IOException, SQLException {
        run(db, "create table t(a)", """
                with recursive n(i) as (select 1 union all select i + 1 from n limit 3000)
                insert into t select zeroblob(10000) from n""");
        byte[] export = export(store);
        reopen();
        Path file = directory.resolve("state.db");
        AtomicLong largest = new AtomicLong();
        try (Database other = isOpenElsewhere ? Database.reading(file) : Database.inMemory()) {
            other.run("select * from sqlite_schema");
            load(new ByteArrayInputStream(export) {
                @Override
                public synchronized int read(byte[] target, int offset, int length) {
                    largest.accumulateAndGet(journalBytes(), Math::max);
                    return super.read(target, offset, length);
                }
            });
            largest.accumulateAndGet(journalBytes(), Math::max);
        }
        try (Database other = Database.reading(file)) {
            assertThat(other.run("select count(*) from t").get(0)).containsExactly(3000L);
            assertThat(other.texts("pragma journal_mode")).containsExactly("wal");
        }
        assertThat(largest.get()).isBetween(1L, isOpenElsewhere ? export.length / 2L : 1 << 20);
    }

    private long journalBytes() {
        return directory.resolve("state.db-wal").toFile().length()
                + directory.resolve("state.db-journal").toFile().length();
    }
}
