package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.SnapshotFormat.Frozen;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Applies generated SQL to three stores, which must stay equal. The first only runs the commands. The second also gets
 * reads. The third gets reads, too, and is rebuilt from its export after each change. A failure says how to repeat it.
 *
 * <p>With an odd seed, commands fail alone. A statement that fails must then leave the export as it was, also when it is repeated.
 */
@Tag("slow")
class SqlSearchTest {
    /** A seed takes about a second, so the search runs a third of those that the level allows. */
    private static final int SEEDS = Math.max(1, Integer.getInteger("simulator.seeds", 450) / 3);

    private static final int CHANGES = 40;

    @TempDir(factory = InMemory.class)
    Path directory;

    private final List<String> history = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private int accepted;
    private boolean isFailingAlone;

    @Test
    void storesAgreeWhateverTheirReadsAndImports() throws SQLException {
        List<SqlGenerator.Call> functions = SqlGenerator.functionsOfLibrary().stream()
                .filter(function -> Functions.isAllowed(function.name()))
                .toList();
        long first = Long.getLong("quorate.seed", 1);
        long[] seeds = LongStream.range(first, first + SEEDS).toArray();
        for (long seed : seeds) {
            try {
                search(seed, new SqlGenerator(seed, functions));
            } catch (AssertionError | IOException | SQLException | RuntimeException e) {
                throw new AssertionError(
                        "./quorate test SqlSearchTest -Dsimulator.seeds=1 -Dquorate.seed=" + seed + " fails after\n"
                                + String.join("\n", history) + "\n" + e,
                        e);
            }
        }
        assertThat(accepted).as("accepted statements").isGreaterThan(seeds.length * CHANGES / 3);
    }

    private void search(long seed, SqlGenerator generator) throws IOException, SQLException {
        history.clear();
        nodes.clear();
        isFailingAlone = seed % 2 == 1;
        try (Node plain = new Node(directory.resolve("plain"));
                Node read = new Node(directory.resolve("read"));
                Node rebuilt = new Node(directory.resolve("rebuilt"))) {
            nodes.addAll(List.of(plain, read, rebuilt));
            for (int i = 0; i < CHANGES; i++) {
                for (String sql : i == 0 ? generator.beginning() : generator.changes()) {
                    apply(sql);
                    String query = generator.read();
                    history.add("-- read: " + query);
                    assertThat(rebuilt.answer(true, query)).isEqualTo(read.answer(true, query));
                    read.store.check();
                }
            }
        }
    }

    private void apply(String sql) throws IOException, SQLException {
        history.add(sql);
        Node rebuilt = nodes.get(2);
        nodes.forEach(node -> node.store.failingAlone(isFailingAlone));
        Answer expected = rebuilt.answer(false, sql);
        if (isFailingAlone && expected.isCaught) {
            assertHasNoEffect(nodes.get(1), sql, expected);
        }
        for (Node node : nodes.subList(0, 2)) {
            assertThat(node.answer(false, sql)).isEqualTo(expected);
        }
        if (expected.isMistake) {
            // A replica would stop here. The search goes on from the last commit instead.
            history.set(history.size() - 1, "-- refused: " + sql);
            nodes.get(0).reopen();
            nodes.get(1).store.rollback();
            rebuilt.store.rollback();
            return;
        }
        accepted++;
        byte[] export = OpenStore.export(rebuilt.store);
        rebuilt.store.clear();
        rebuilt.store.load(new ByteArrayInputStream(export));
        assertThat(OpenStore.export(rebuilt.store)).as("the export").isEqualTo(export);
        assertThat(OpenStore.export(nodes.get(1).store)).as("the export").isEqualTo(export);
        nodes.get(0).store.commit(OpenStore.POSITION);
        assertThat(rebuilt.content()).isEqualTo(nodes.get(0).content());
        assertThat(nodes.get(0).inspect()).as("the export").isEqualTo(export);
    }

    /** Only the first run of a statement always has a savepoint. */
    private static void assertHasNoEffect(Node node, String sql, Answer expected) throws IOException {
        byte[] before = OpenStore.export(node.store);
        assertThat(node.answer(false, sql)).isEqualTo(expected);
        assertThat(node.answer(false, sql)).isEqualTo(expected);
        assertThat(OpenStore.export(node.store)).as("the export").isEqualTo(before);
    }

    /** Each statement takes several commits, which would mostly wait for a disk. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "sql")
                    : Files.createTempDirectory("sql");
        }
    }

    private record Answer(boolean isMistake, boolean isCaught, List<String> lines) {}

    private static List<String> rows(Prepared statement) throws SQLException {
        List<String> rows = new ArrayList<>();
        for (; statement.hasRow(); statement.next()) {
            List<Object> row = new ArrayList<>();
            for (Object value : statement.rawRow()) {
                if (value instanceof Prepared.RawText text) {
                    row.add("'" + new String(text.bytes, StandardCharsets.ISO_8859_1) + "'");
                } else {
                    row.add(value instanceof byte[] blob ? "x" + HexFormat.of().formatHex(blob) : value);
                }
            }
            rows.add(row.toString());
        }
        return rows;
    }

    private static final class Node implements AutoCloseable {
        private final Path directory;
        private SqliteStore store;

        Node(Path directory) throws IOException {
            this.directory = directory;
            store = SqliteStore.open(directory);
            // The directory may be that of the previous seed.
            store.commit(OpenStore.POSITION);
            store.clear();
        }

        Answer answer(boolean isRead, String sql) {
            try {
                return new Answer(false, false, (isRead ? store.readOnlyState() : store.state()).run(sql, statement -> {
                            List<String> lines = rows(statement);
                            lines.add("changed " + statement.changes());
                            return lines;
                        }));
            } catch (ConstraintException e) {
                return new Answer(false, true, List.of(e.getMessage()));
            } catch (IllegalArgumentException e) {
                // Of several broken views and triggers, ALTER TABLE names the first in the file. It stops each replica.
                return new Answer(
                        true, false, List.of(e.getMessage().replaceFirst("^error in .*", "error in the schema")));
            }
        }

        /** Reads the last commit on another connection, which leaves no trace in the store. */
        List<String> content() throws SQLException {
            try (Functions functions = new Functions();
                    Database file = Database.reading(directory.resolve("state.db"))) {
                functions.install(file);
                List<String> queries = new ArrayList<>(List.of(
                        "select type, name, tbl_name, sql from sqlite_schema order by name",
                        "select * from pragma_integrity_check order by 1"));
                file.texts("select name from sqlite_schema where type = 'table' order by name")
                        .forEach(table -> queries.add("select * from " + Database.quote(table)));
                List<String> content = new ArrayList<>();
                for (String query : queries) {
                    try (Prepared statement = file.prepare(query)) {
                        statement.start();
                        content.addAll(rows(statement));
                    }
                }
                return content;
            }
        }

        byte[] inspect() throws IOException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (Frozen view = store.inspect()) {
                view.save(out);
            }
            return out.toByteArray();
        }

        void reopen() throws IOException {
            store.close();
            store = SqliteStore.open(directory);
        }

        @Override
        public void close() throws IOException {
            store.close();
        }
    }
}
