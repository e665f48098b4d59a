package io.quorate.internal.component;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One statement in the health of a replica.
 *
 * @param source the subject of the component that makes it
 */
public record Note(String source, String text) {
    /** The sources whose notes come first, the gravest one first. All others follow in the order of their components. */
    private static final List<String> GRAVE = List.of("types", "second cluster", "comparison", "snapshots", "commits");

    /** Creates a note, unless the text is empty. */
    public static Optional<Note> of(String source, String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(new Note(source, text));
    }

    /** True if the text can quote an exception of the application, so that it is not for remote clients. */
    public boolean mayQuoteValues() {
        return source.equals("failures") || source.equals("snapshots");
    }

    private int rank() {
        return GRAVE.contains(source) ? GRAVE.indexOf(source) : GRAVE.size();
    }

    /** Joins notes to the detail of the health. */
    public static String join(List<Note> notes) {
        if (notes.isEmpty()) {
            return "";
        }
        return notes.stream()
                .sorted(Comparator.comparingInt(Note::rank))
                .map(Note::text)
                .collect(Collectors.joining("; "));
    }
}
