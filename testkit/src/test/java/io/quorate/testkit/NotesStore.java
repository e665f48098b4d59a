package io.quorate.testkit;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** A store of lines in one file, whose first line is the position. */
final class NotesStore implements Store<NotesStore.Notes> {
    /** The state for commands. */
    static final class Notes {
        final List<String> lines = new ArrayList<>();
        /** No commit and no export contains it. */
        int cached;

        boolean hasFailed;
    }

    record Write(String line) implements Command<Notes, Integer> {
        @Override
        public Integer apply(Notes notes, Context context) {
            notes.lines.add(line);
            return notes.lines.size();
        }
    }

    /** Opens stores and remembers them. */
    static final class Opened implements Store.Opener<Notes> {
        final List<NotesStore> all = new ArrayList<>();

        @Override
        public Store<Notes> open(Path directory) throws IOException {
            NotesStore store = new NotesStore(directory);
            all.add(store);
            return store;
        }

        StateMachine<Notes> machine() {
            return StateMachine.stored(this).command(1, Write.class);
        }

        long stillOpen() {
            return all.stream().filter(store -> !store.isClosed).count();
        }
    }

    final Path directory;
    /** The lines that the store had when it was opened. */
    final List<String> found;

    Runnable atFreeze = () -> {};
    int openViews;
    /** The number of views that were open when the store was closed. */
    int viewsAtClose;

    private final Path file;
    private final Notes notes = new Notes();
    private Optional<byte[]> position = Optional.empty();
    private boolean isClosed;

    private NotesStore(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        file = directory.resolve("notes");
        if (Files.exists(file)) {
            List<String> lines = Files.readAllLines(file);
            position = Optional.of(HexFormat.of().parseHex(lines.get(0)));
            notes.lines.addAll(lines.subList(1, lines.size()));
        }
        found = List.copyOf(notes.lines);
    }

    @Override
    public Notes state() {
        return notes;
    }

    @Override
    public void check() throws IOException {
        if (notes.hasFailed) {
            throw new IOException("the notes have failed");
        }
    }

    @Override
    public Optional<byte[]> position() {
        return position;
    }

    @Override
    public void commit(byte[] next) throws IOException {
        Files.write(file, bytes(HexFormat.of().formatHex(next) + "\n" + text()));
        position = Optional.of(next);
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        notes.lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Frozen freeze() {
        byte[] content = bytes(text());
        openViews++;
        atFreeze.run();
        return new Frozen() {
            @Override
            public void save(OutputStream out) throws IOException {
                out.write(content);
            }

            @Override
            public void close() {
                openViews--;
            }
        };
    }

    @Override
    public void clear() {
        notes.lines.clear();
    }

    @Override
    public void load(InputStream in) throws IOException {
        new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(notes.lines::add);
    }

    @Override
    public void close() {
        isClosed = true;
        viewsAtClose = openViews;
    }
}
