package io.quorate.testkit.internal.check;

import io.quorate.api.Command;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the new fields of plain classes keep their defaults until their version is in force. Until then, a node with the
 * earlier release may create the same objects, and its snapshot gives these fields their defaults, whatever a constructor says.
 */
final class NewFieldsCheck {
    private NewFieldsCheck() {}

    static <S> void check(MachineCopy<S> restarted, List<? extends Command<?, ?>> commands) {
        StateMachine<S> machine = restarted.machine;
        List<Field> added = machine.types().stream()
                .map(StateMachine.Type::type)
                .filter(type -> !type.isRecord() && !type.isEnum())
                .flatMap(type -> ObjectGraph.instanceFields(type).stream())
                .filter(field -> since(field) > 1)
                .toList();
        for (int version : added.stream().map(NewFieldsCheck::since).distinct().toList()) {
            CheckedHistory history = CheckedHistory.before(version, restarted.application.commands(), commands);
            CheckedRun<S> run = new CheckedRun<>(restarted, history, commands);
            List<Field> tooNew =
                    added.stream().filter(field -> since(field) >= version).toList();
            run.log().stream()
                    .filter(entry -> run.effect(entry.index()).version() < version)
                    .forEach(entry -> checkAfter(entry, run, tooNew));
        }
    }

    private static void checkAfter(Entry entry, CheckedRun<?> run, List<Field> tooNew) {
        run.restarted.restart(run.effect(entry.index()));
        for (Object object :
                ObjectGraph.reachableFrom(run.restarted.fields().values().toArray())) {
            for (Field field : tooNew) {
                if (field.getDeclaringClass().isInstance(object)
                        && !isDefault(field, ObjectGraph.read(field, object))) {
                    throw new AssertionError("The field " + field.getName() + " of "
                            + field.getDeclaringClass().getName() + " differs from its default after " + run.name(entry)
                            + ", before version " + since(field)
                            + " is in force. Replicas would differ after a rolling upgrade."
                            + "\nInitialize it with 0, false, an empty collection or Optional, and otherwise null."
                            + " Set it only behind a test of context.version().");
                }
            }
        }
    }

    private static int since(Field field) {
        return field.isAnnotationPresent(Since.class)
                ? field.getAnnotation(Since.class).value()
                : 1;
    }

    private static boolean isDefault(Field field, Object value) {
        Class<?> type = field.getType();
        boolean isGroup = Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
        if (ObjectGraph.isOfJdk(type) && (isGroup || type == Optional.class)) {
            return ObjectGraph.items(value).filter(Collection::isEmpty).isPresent();
        }
        return type.isPrimitive() ? value.equals(Array.get(Array.newInstance(type, 1), 0)) : value == null;
    }
}
