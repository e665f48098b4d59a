package io.quorate.testkit.internal.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.stream.Collectors;

/** Explains why a restarted replica has behaved differently, by comparing its state with that of a running one. */
final class RestartCauses {
    static final String UNKNOWN = "\nThe command uses something that the snapshot lacks: a transient or static"
            + " field, a value that is in two collections, or the order of a set or map within a value."
            + " A nested collection loses its subclass, and a codec or a mapping"
            + " must restore comparators, access order and shared objects itself.";

    private RestartCauses() {}

    /**
     * Returns a line for each possible cause.
     *
     * @param isUnsupported true if a command has thrown an {@link UnsupportedOperationException} on one of them
     */
    static String of(MachineCopy<?> running, MachineCopy<?> restarted, boolean isUnsupported) {
        String unmodifiable = unmodifiable(running, restarted);
        if (isUnsupported && !unmodifiable.isEmpty()) {
            return unmodifiable;
        }
        String causes =
                running.mistake().map(found -> "\n" + found.text()).orElseGet(() -> changed(running, restarted));
        return causes.isEmpty() ? UNKNOWN + unmodifiable : causes;
    }

    /** Returns a line for each field that the restart has changed. */
    static String changed(MachineCopy<?> running, MachineCopy<?> restarted) {
        StringBuilder causes = new StringBuilder();
        Map<Field, Object> restored = restarted.fields();
        running.fields().forEach((field, value) -> {
            String before = Texts.deep(value);
            String after = Texts.deep(restored.get(field));
            if (!before.equals(after)) {
                causes.append(Differences.ofTexts("After the restart, the field " + field.getName(), before, after))
                        .append(
                                Modifier.isTransient(field.getModifiers())
                                        ? " Remove transient, or rebuild exactly this value in a method with @AfterLoad."
                                        : " Its codec, mapping or snapshot format must store everything that commands use.");
            }
        });
        return causes.toString();
    }

    private static String unmodifiable(MachineCopy<?> running, MachineCopy<?> restarted) {
        Map<Field, Object> restored = restarted.fields();
        return running.fields().entrySet().stream()
                .filter(field -> countUnmodifiable(field.getValue()) != countUnmodifiable(restored.get(field.getKey())))
                .map(field -> "\nThe field " + field.getKey().getName()
                        + " contains a collection that is unmodifiable on only one"
                        + " replica: a snapshot restores List.of() or toList() as an ArrayList. Store new ArrayList<>(list), or always"
                        + " replace the whole collection.")
                .collect(Collectors.joining());
    }

    /** The JDK's modifiable collections are public classes, and its unmodifiable ones are not. */
    private static long countUnmodifiable(Object value) {
        return ObjectGraph.reachableFrom(value).stream()
                .filter(ObjectGraph::isGroup)
                .map(Object::getClass)
                .filter(type -> !Modifier.isPublic(type.getModifiers()) || !ObjectGraph.isOfJdk(type))
                .count();
    }
}
