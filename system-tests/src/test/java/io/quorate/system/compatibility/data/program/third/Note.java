package io.quorate.system.compatibility.data.program.third;

import io.quorate.api.Command;
import io.quorate.api.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The content of a command that adds a note to a state. It throws only after it has changed the state and the timers.
 *
 * @param name decides whether the command throws; see {@link Bugs}
 * @param byTimer true if the command only sets a timer, which adds the note
 */
record Note(String cluster, String name, boolean byTimer) {
    private static final String ECHO = ".echo";

    /** Adds the note, and sets a timer that adds a second one. */
    String apply(Consumer<String> notes, Context context, Function<Note, Command<?, ?>> command) {
        if (byTimer) {
            return "timer " + context.after(Duration.ZERO, command.apply(new Note(cluster, name, false)));
        }
        String line = line(name, context, context.date());
        notes.accept(line);
        if (!name.endsWith(ECHO)) {
            context.after(Duration.ZERO, command.apply(new Note(cluster, name + ECHO, false)));
        }
        Bugs.inCommand(cluster, name);
        return line;
    }

    /** Returns a line like those of the ledger, but with the date instead of the time. */
    static String line(String name, Context context, Instant date) {
        return name + "," + context.index() + "," + context.version() + "," + date.toEpochMilli();
    }
}
