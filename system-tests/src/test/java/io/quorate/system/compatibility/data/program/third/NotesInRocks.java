package io.quorate.system.compatibility.data.program.third;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import io.quorate.store.rocksdb.KeyValues;
import io.quorate.store.rocksdb.RocksStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Keeps the notes in RocksDB, under consecutive numbers. */
public final class NotesInRocks extends FailingService<KeyValues> {
    record Add(Note note) implements Command<KeyValues, String> {
        @Override
        public String apply(KeyValues db, Context context) {
            return note.apply(line -> add(db, line), context, Add::new);
        }
    }

    @Override
    StateMachine<KeyValues> machine() {
        return StateMachine.<KeyValues>stored(directory -> opened(RocksStore.open(directory)))
                .command(1, Add.class);
    }

    @Override
    Command<KeyValues, String> command(Note note) {
        return new Add(note);
    }

    @Override
    void migrate(KeyValues db, int version, String line) {
        add(db, line);
    }

    @Override
    List<String> notes(KeyValues db) {
        return lines(db);
    }

    private static List<String> lines(KeyValues db) {
        List<String> lines = new ArrayList<>();
        db.scan(new byte[0], (key, value) -> lines.add(new String(value, UTF_8)));
        return lines;
    }

    private static void add(KeyValues db, String line) {
        db.put(ByteBuffer.allocate(Integer.BYTES).putInt(lines(db).size()).array(), line.getBytes(UTF_8));
    }
}
