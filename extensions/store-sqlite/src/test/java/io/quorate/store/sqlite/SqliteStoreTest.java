package io.quorate.store.sqlite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Store.View;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteConfig;

class SqliteStoreTest extends OpenStore {
    private Path file() {
        return directory.resolve("state.db");
    }

    private record Greedy(long value) {
        Greedy {
            if (value > 0) {
                throw new OutOfMemoryError("no heap");
            }
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanEnterANewDirectory(@TempDir Path parent) throws IOException {
        SqliteStore.open(parent.resolve("new")).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(parent.resolve("new"))))
                .isEqualTo("rwx------");
    }

    @Test
    void aViewLocksNoTableIfTheApplicationSharesItsCache(@TempDir Path empty) throws IOException, SQLException {
        shareCache();
        try (SqliteStore other = SqliteStore.open(empty)) {
            run(other.state(), "create table t(a)", "insert into t values (1)");
            other.commit(POSITION);
            shareCache();
            try (View<Sql> view = other.view().orElseThrow()) {
                assertThat(view.state().list(Long.class, "select a from t")).containsExactly(1L);
                other.state().update("insert into t values (2)");
                other.commit(POSITION);
                assertThat(view.state().list(Long.class, "select a from t")).containsExactly(1L);
            }
        }
    }

    /** The driver applies this choice to the next connection that the process opens. */
    private static void shareCache() throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setSharedCache(true);
        config.createConnection("jdbc:sqlite:file::memory:").close();
    }

    @Test
    void aSecondStoreIsRefusedButOtherConnectionsReadTheLastCommit() throws IOException, SQLException {
        run(db, "create table t(a)", "insert into t values ('committed')");
        store.commit(POSITION);
        db.update("insert into t values ('open')");
        assertThatIOException()
                .isThrownBy(() -> SqliteStore.open(directory.resolve(".")))
                .withMessageContaining("is in use");
        try (Database other = Database.reading(file())) {
            assertThat(other.texts("select a from t")).containsExactly("committed");
        }
    }

    @Test
    void aDatabaseOfSomeoneElseIsRefusedAndUnchanged() throws IOException, SQLException {
        Path foreign = Files.createDirectory(directory.resolve("foreign"));
        try (Database other = Database.writing(foreign.resolve("state.db"))) {
            other.run("create table precious(a)");
        }
        byte[] before = Files.readAllBytes(foreign.resolve("state.db"));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatIOException()
                    .isThrownBy(() -> SqliteStore.open(foreign))
                    .withMessageContaining("no replica has committed them");
        }
        assertThat(foreign.resolve("state.db")).hasBinaryContent(before);
    }

    /** The statements are the recorded layout of format 1. */
    @Test
    void theRecordedLayoutOpensAndALaterOneIsRefused() throws IOException, SQLException {
        store.commit(POSITION);
        close();
        try (Database other = Database.writing(file())) {
            assertThat(other.texts("select sql from sqlite_schema order by name"))
                    .containsExactly(
                            "CREATE TABLE quorate_position(format integer primary key, position blob)",
                            "CREATE TABLE sqlite_sequence(name,seq)");
            assertThat(other.texts("select format || ' ' || quote(position) from quorate_position"))
                    .containsExactly("1 X'010203'");
            open();
            assertThat(store.position()).hasValue(POSITION);
            close();
            other.run("update quorate_position set format = 2");
        }
        assertThatIOException().isThrownBy(this::open).withMessageContaining("one of format 2");
    }

    @Test
    void piecesAreRowsOfThePositionsTableAndLeaveNoTrace() throws IOException, SQLException {
        store.pieces().orElseThrow().put(2, new byte[] {9});
        assertThat(store.position()).isEmpty();
        store.commit(POSITION);
        assertThatThrownBy(() -> reads.list(Long.class, "select format from quorate_position"))
                .hasMessageContaining("is refused");
        String rows = "select format || ' ' || quote(position) from quorate_position";
        try (Database other = Database.reading(file())) {
            assertThat(other.texts("select name from sqlite_schema"))
                    .containsExactly("quorate_position", "sqlite_sequence");
            assertThat(other.texts(rows)).containsExactly("-9223372036854775806 X'09'", "1 X'010203'");
            store.pieces().orElseThrow().removeBefore(Long.MAX_VALUE);
            store.commit(POSITION);
            assertThat(other.texts(rows)).containsExactly("1 X'010203'");
        }
    }

    @Test
    void theDirectoryMayHaveAnyName() throws IOException {
        Path odd = directory.resolve("new").resolve("a b#c%41&mode=memory");
        try (SqliteStore other = SqliteStore.open(odd)) {
            assertThat(export(other)).isNotEmpty();
        }
        assertThat(odd.resolve("state.db")).isNotEmptyFile();
    }

    @Test
    void aDamagedPageIsAFailureOfTheDatabaseEvenInARead() throws IOException {
        run(db, "create table t(a)", "insert into t values ('marker')");
        store.commit(POSITION);
        close();
        byte[] bytes = Files.readAllBytes(file());
        int page = new String(bytes, ISO_8859_1).indexOf("marker") / 4096;
        Arrays.fill(bytes, page * 4096, (page + 1) * 4096, (byte) -1);
        Files.write(file(), bytes);
        open();
        assertThatThrownBy(() -> reads.list(Long.class, "select a from t")).isInstanceOf(UncheckedIOException.class);
        assertThatIOException().isThrownBy(store::check).withMessageContaining("malformed");
        assertThatIOException().isThrownBy(() -> store.commit(POSITION));
    }

    @Test
    void aLackOfMemoryInACommandIsAFailureOfTheDatabase() throws IOException {
        assertThatThrownBy(() -> reads.one(Greedy.class, "select 1")).isInstanceOf(OutOfMemoryError.class);
        store.check();
        assertThatThrownBy(() -> db.one(Greedy.class, "select 1")).isInstanceOf(OutOfMemoryError.class);
        assertThatIOException().isThrownBy(store::check).withMessageContaining("no heap");
    }

    @Test
    void nothingRunsAfterAFullDisk() throws SQLException {
        try (Database small = Database.inMemory()) {
            small.run("create table t(a)");
            small.run("pragma max_page_count = 10");
            Transaction transaction = new Transaction(small, Duration.ZERO);
            Sql sql = new Sql(transaction, false);
            assertThatThrownBy(() -> sql.update("insert into t values (zeroblob(100000))"))
                    .isInstanceOf(UncheckedIOException.class);
            assertThatThrownBy(() -> sql.update("insert into t values (1)")).isInstanceOf(UncheckedIOException.class);
            assertThatIOException().isThrownBy(transaction::check).withMessageContaining("disk is full");
            assertThat(small.run("select * from t")).isEmpty();
        }
    }

    @Test
    void theEndOfTheTransactionIsNoticedWhateverItsCause() throws SQLException {
        for (String end : new String[] {"commit", "rollback"}) {
            try (Database plain = Database.inMemory()) {
                Transaction transaction = new Transaction(plain, Duration.ZERO);
                plain.run(end);
                assertThatIOException().isThrownBy(transaction::check).withMessageContaining("has ended");
            }
        }
    }
}
