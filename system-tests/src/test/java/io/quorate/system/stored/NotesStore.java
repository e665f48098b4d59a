package io.quorate.system.stored;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.SnapshotFormat.Frozen;
import io.quorate.api.StateMachine;
import io.quorate.api.Store;
import io.quorate.testsupport.fake.FakeStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A store of lines in one file, which counts its open views. */
final class NotesStore extends FakeStore<NotesStore.Notes> {
    /** The state for commands. */
    static final class Notes {
        final List<String> lines = new ArrayList<>();
        /** No commit and no export contains it. */
        int cached;

        boolean hasFailed;

        private String text() {
            return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        }

        private void add(String text) {
            text.lines().forEach(lines::add);
        }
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

    private boolean isClosed;

    private NotesStore(Path directory) throws IOException {
        super(new Notes(), Notes::text, notes -> notes.lines.clear(), Notes::add);
        keptIn(directory);
        this.directory = directory;
        found = List.copyOf(state().lines);
    }

    @Override
    public void check() throws IOException {
        if (state().hasFailed) {
            throw new IOException("the notes have failed");
        }
    }

    @Override
    public Frozen freeze() {
        Frozen content = super.freeze();
        openViews++;
        atFreeze.run();
        return new Frozen() {
            @Override
            public void save(OutputStream out) throws IOException {
                content.save(out);
            }

            @Override
            public void close() {
                openViews--;
            }
        };
    }

    @Override
    public void close() {
        isClosed = true;
        viewsAtClose = openViews;
    }
}
