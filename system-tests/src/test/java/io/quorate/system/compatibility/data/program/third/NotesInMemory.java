package io.quorate.system.compatibility.data.program.third;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;

/** Keeps the notes in memory. */
public final class NotesInMemory extends FailingService<NotesInMemory.Notes> {
    static final class Notes {
        private final List<String> lines = new ArrayList<>();
    }

    record Add(Note note) implements Command<Notes, String> {
        @Override
        public String apply(Notes state, Context context) {
            return note.apply(state.lines::add, context, Add::new);
        }
    }

    @Override
    StateMachine<Notes> machine() {
        return StateMachine.of(Notes::new).command(1, Add.class);
    }

    @Override
    Command<Notes, String> command(Note note) {
        return new Add(note);
    }

    @Override
    void migrate(Notes state, int version, String line) {
        state.lines.add(line);
    }

    @Override
    List<String> notes(Notes state) {
        return state.lines;
    }
}
