package io.quorate.internal.component;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One statement in the health of a replica.
 *
 * @param source the subject of the component that makes it
 * @param isAlarm true if answers of the cluster may be wrong
 */
public record Note(String source, boolean isAlarm, String text) {
    /** Creates a note, unless the text is empty. */
    public static Optional<Note> of(String source, String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new Note(source, false, text));
    }

    /** Creates an alarm, unless the text is empty. */
    public static Optional<Note> alarm(String source, String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new Note(source, true, text));
    }

    /** Joins notes to the detail of the health: the alarms first, and otherwise in the order of their sources. */
    public static String join(List<Note> notes) {
        return notes.stream()
                .sorted(Comparator.comparing((Note note) -> !note.isAlarm).thenComparing(Note::source))
                .map(Note::text)
                .collect(Collectors.joining("; "));
    }
}
