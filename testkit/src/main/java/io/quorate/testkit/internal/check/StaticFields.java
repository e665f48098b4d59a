package io.quorate.testkit.internal.check;

import io.quorate.api.StateMachine;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notices which static collections and variables of a state class change during the check. Snapshots omit them. */
final class StaticFields {
    private final Map<Field, String> initialTexts = new LinkedHashMap<>();

    StaticFields(StateMachine<?> machine) {
        if (machine.store().isEmpty()) {
            ObjectGraph.allFields(machine.empty().getClass())
                    .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                    .filter(field -> ObjectGraph.isOfJdk(field.getType()))
                    .forEach(field -> initialTexts.put(field, text(field)));
        }
    }

    private static String text(Field field) {
        try {
            return Texts.of(ObjectGraph.read(field, null));
        } catch (RuntimeException e) {
            return ""; // Another test may be changing it.
        }
    }

    private Stream<Field> changed() {
        return initialTexts.keySet().stream().filter(field -> !text(field).equals(initialTexts.get(field)));
    }

    /** Returns a line for each changed field. */
    String causes() {
        return changed()
                .map(field -> "\nCommands change the static field " + field.getName()
                        + ", which snapshots omit. Remove static.")
                .collect(Collectors.joining());
    }

    /** Reads cannot run on reloaded classes, so the check cannot tell if they depend on a static collection. */
    void warn(Consumer<String> warnings) {
        changed()
                .filter(field -> ObjectGraph.isGroup(ObjectGraph.read(field, null)))
                .forEach(field -> warnings.accept("commands change the static field " + field.getName() + " of "
                        + field.getDeclaringClass().getName()
                        + ", so a restart loses its data. Remove static, unless it is only a cache"));
    }
}
