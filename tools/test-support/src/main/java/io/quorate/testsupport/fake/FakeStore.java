package io.quorate.testsupport.fake;

import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** A store whose content can be written as a text. Its commits stay in memory, unless it is {@link #keptIn} a file. */
public class FakeStore<S> implements Store<S> {
    private final S state;
    private final Function<S, String> export;
    private final Consumer<S> clear;
    private final BiConsumer<S, String> load;
    private Optional<byte[]> position = Optional.empty();
    private Optional<Path> file = Optional.empty();

    /** Creates a store. {@code load} adds an exported text to an empty state. */
    public FakeStore(S state, Function<S, String> export, Consumer<S> clear, BiConsumer<S, String> load) {
        this.state = state;
        this.export = export;
        this.clear = clear;
        this.load = load;
    }

    /** Reads the last commit from a directory, and writes the next ones there. The first line is the position. */
    public final Store<S> keptIn(Path directory) throws IOException {
        file = Optional.of(Files.createDirectories(directory).resolve("content"));
        if (Files.exists(file.get())) {
            String[] parts = Files.readString(file.get()).split("\n", 2);
            position = Optional.of(HexFormat.of().parseHex(parts[0]));
            load.accept(state, parts[1]);
        }
        return this;
    }

    @Override
    public final S state() {
        return state;
    }

    @Override
    public Optional<byte[]> position() {
        return position;
    }

    @Override
    public void commit(byte[] next) throws IOException {
        if (file.isPresent()) {
            String text = HexFormat.of().formatHex(next) + "\n" + export.apply(state);
            Files.write(file.get(), text.getBytes(StandardCharsets.UTF_8));
        }
        position = Optional.of(next);
    }

    @Override
    public Frozen freeze() {
        byte[] content = export.apply(state).getBytes(StandardCharsets.UTF_8);
        return out -> out.write(content);
    }

    @Override
    public void clear() {
        clear.accept(state);
    }

    @Override
    public void load(InputStream in) throws IOException {
        load.accept(state, new String(in.readAllBytes(), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        // It holds no resource.
    }
}
