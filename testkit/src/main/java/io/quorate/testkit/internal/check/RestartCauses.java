package io.quorate.testkit.internal.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why a restarted replica has behaved differently, by comparing its state with that of a running one. */
final class RestartCauses {
    static final String UNKNOWN =
            "\nThe command uses something that the snapshot lacks: a transient or static field, the order of a"
                    + " hash table, the identity of an immutable value, or the link between a view and its collection. A codec or a mapping must"
                    + " restore comparators and access order itself.";

    private static final String REBUILD =
            " Remove transient, or rebuild exactly this value in a method with @AfterLoad.";
    private static final String STORE =
            " Its codec, mapping or snapshot format must store everything that commands use.";
    private static final String OTHER_CLASS =
            "\nA view is loaded as a copy, and a collection gets its declared class under"
                    + " replacingValues() or within a codec or a mapping. Store a modifiable copy, such as new ArrayList<>(list), or let"
                    + " the codec or mapping restore the class.";

    private RestartCauses() {}

    /** Returns a line for each possible cause. */
    static String of(MachineCopy<?> running, MachineCopy<?> restarted) {
        LoadedObjects objects = new LoadedObjects(running, restarted);
        String causes = lines(objects.splits.stream().map(LoadedObjects.Split::text)) + changed(running, restarted);
        return (causes.isEmpty() ? UNKNOWN : causes)
                + (objects.otherClasses.isEmpty() ? "" : lines(objects.otherClasses.stream()) + OTHER_CLASS);
    }

    private static String lines(Stream<String> texts) {
        return texts.distinct().map(text -> "\n" + text).collect(Collectors.joining());
    }

    /** Returns a line for each field that the restart has changed. */
    static String changed(MachineCopy<?> running, MachineCopy<?> restarted) {
        StringBuilder causes = new StringBuilder();
        Map<Field, Object> restored = restarted.fields();
        running.fields().forEach((field, value) -> {
            String before = Texts.deep(value);
            String after = Texts.deep(restored.get(field));
            if (!before.equals(after)) {
                String what = "After the restart, the field " + field.getName();
                causes.append(
                        Modifier.isTransient(field.getModifiers())
                                ? Differences.ofTexts(what, before, after, REBUILD)
                                : Differences.ofTexts(what, before, after) + STORE);
            }
        });
        return causes.toString();
    }
}
