package io.quorate.system.sim.failing;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import io.quorate.spi.support.Invariant;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** A store for a {@link Shop} without files. Its commits last as long as the simulated node knows the directory. */
public final class ShopStore implements Store<Shop> {
    private static final Map<Path, Commit> COMMITS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Path directory;
    private final Shop shop;
    private final Library library;
    private final List<View<Shop>> views = new ArrayList<>();
    private boolean canRollBack = true;

    private record Commit(List<String> lines, Optional<byte[]> position, String library) {}

    public ShopStore(Path directory, Shop shop) {
        this(directory, shop, "Shelf 1");
    }

    ShopStore(Path directory, Shop shop, String library) {
        this.directory = directory;
        this.shop = shop;
        COMMITS.putIfAbsent(directory, new Commit(List.of(), Optional.empty(), library));
        this.library = new Library(library, !last().library.equals(library), Optional.empty());
        rollback();
    }

    ShopStore withoutRollback() {
        canRollBack = false;
        return this;
    }

    private Commit last() {
        return COMMITS.get(directory);
    }

    @Override
    public Shop state() {
        return shop;
    }

    @Override
    public Optional<byte[]> position() {
        return last().position.map(byte[]::clone);
    }

    @Override
    public void commit(byte[] position) {
        Invariant.check(!shop.lines.contains(Shop.HALF), () -> "half a command is committed: " + shop.lines);
        COMMITS.put(directory, new Commit(shop.view(), Optional.of(position.clone()), library.name()));
    }

    @Override
    public boolean rollback() {
        if (!canRollBack) {
            return false;
        }
        shop.lines.clear();
        shop.lines.addAll(last().lines);
        return true;
    }

    @Override
    public void migrate(Runnable work) {
        Invariant.check(shop.lines.equals(last().lines), () -> "a migration begins within a transaction");
        work.run();
    }

    @Override
    public Optional<Library> library() {
        return Optional.of(library);
    }

    @Override
    public Optional<View<Shop>> view() {
        Shop copy = new Shop(shop.release);
        copy.lines.addAll(last().lines);
        View<Shop> view = new View<>() {
            @Override
            public Shop state() {
                return copy;
            }

            @Override
            public void close() {
                copy.lines.add(Shop.HALF); // Shows if a report on a closed view is answered.
                views.remove(this);
            }
        };
        views.add(view);
        return Optional.of(view);
    }

    @Override
    public Frozen freeze() {
        Shop copy = new Shop(shop.release);
        copy.lines.addAll(last().lines);
        return copy::write;
    }

    @Override
    public void clear() {
        Invariant.check(views.isEmpty(), () -> "the content is replaced under a report");
        shop.lines.clear();
    }

    @Override
    public void load(InputStream in) throws IOException {
        shop.read(in);
    }

    @Override
    public void close() {
        Invariant.check(views.isEmpty(), () -> "the store is closed under a report");
    }
}
