package io.quorate.benchmarks.stored;

import io.quorate.api.SnapshotFormat;
import io.quorate.api.Store;
import io.quorate.store.rocksdb.RocksStore;
import io.quorate.store.sqlite.SqliteStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** Offers the store of a database as a {@link Table}. Subclasses can watch its exports and imports. */
public class TableStore implements Store<Table> {
    private final Opened<?> opened;

    private record Opened<S>(Store<S> store, Function<S, Table> table, Table forCommands, Table forReads) {
        static <S> Opened<S> of(Store<S> store, Function<S, Table> table) {
            return new Opened<>(store, table, table.apply(store.state()), table.apply(store.readOnlyState()));
        }

        Optional<View<Table>> view() throws IOException {
            return store.view().map(view -> new TableView<>(view, table));
        }
    }

    private record TableView<S>(View<S> view, Function<S, Table> table) implements View<Table> {
        @Override
        public Table state() {
            return table.apply(view.state());
        }

        @Override
        public void close() {
            view.close();
        }
    }

    /** Opens the store in a directory, or creates an empty one. */
    public TableStore(Database database, Path directory) throws IOException {
        opened = switch (database) {
            case SQLITE -> Opened.of(SqliteStore.open(directory), Table.InSql::new);
            case ROCKSDB -> Opened.of(RocksStore.open(directory), Table.InKeyValues::new);
        };
    }

    @Override
    public Table state() {
        return opened.forCommands();
    }

    @Override
    public Table readOnlyState() {
        return opened.forReads();
    }

    @Override
    public Optional<View<Table>> view() throws IOException {
        return opened.view();
    }

    @Override
    public void check() throws IOException {
        opened.store().check();
    }

    @Override
    public Optional<byte[]> position() throws IOException {
        return opened.store().position();
    }

    @Override
    public void commit(byte[] position) throws IOException {
        opened.store().commit(position);
    }

    @Override
    public boolean rollback() throws IOException {
        return opened.store().rollback();
    }

    @Override
    public void interrupt() {
        opened.store().interrupt();
    }

    @Override
    public void migrate(Runnable work) throws IOException {
        opened.store().migrate(work);
    }

    @Override
    public void failingAlone(boolean isInForce) {
        opened.store().failingAlone(isInForce);
    }

    @Override
    public Optional<Library> library() {
        return opened.store().library();
    }

    @Override
    public SnapshotFormat.Frozen freeze() throws IOException {
        return opened.store().freeze();
    }

    @Override
    public Optional<Pieces> pieces() {
        return opened.store().pieces();
    }

    @Override
    public SnapshotFormat.Frozen inspect() throws IOException {
        return opened.store().inspect();
    }

    @Override
    public void clear() throws IOException {
        opened.store().clear();
    }

    @Override
    public void load(InputStream in) throws IOException {
        opened.store().load(in);
    }

    @Override
    public void close() throws IOException {
        opened.store().close();
    }
}
