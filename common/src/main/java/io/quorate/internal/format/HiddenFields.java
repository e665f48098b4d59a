package io.quorate.internal.format;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps data out of the fields that a compiler adds to a state for Kotlin delegates and captured variables, because snapshots omit them.
 *
 * <p>An empty modifiable collection exists to be filled, so it prevents the start. One that begins with items may be a constant, so only a
 * change fails the snapshots, and the log is kept. An object that all states capture is not their data: a test may record events in it.
 */
final class HiddenFields {
    /** The classes of collections that cannot change, or only show the items of another one. */
    private static final Pattern WITHOUT_OWN_ITEMS = Pattern.compile(
            "^(java|kotlin|com\\.google)\\..*(Unmodifiable|Immutable|Empty|Sub(List|Map)|(Tree|Hash|Enum)Map\\$(?!KeySetView))");

    private final List<Field> constants = new ArrayList<>();
    private List<List<?>> firstItems = List.of();

    /** Examines the hidden fields of two empty states. */
    void find(Object state, Object second, TypeProblems problems) {
        List<Object> declared = fieldsOf(state)
                .filter(field -> !field.isSynthetic() && Reflection.tryOpen(field))
                .map(field -> Reflection.get(field, state))
                .toList();
        for (Field field : fieldsOf(state).filter(HiddenFields::isHidden).toList()) {
            Object value = Reflection.get(field, state);
            if (value != null && !isAmong(value, declared) && mayHoldData(field, value, second, declared)) {
                if (isCollection(value) && !Groups.items(value).isEmpty()) {
                    constants.add(field);
                } else {
                    problems.add(advice(field));
                }
            }
        }
    }

    private static boolean mayHoldData(Field field, Object value, Object second, List<Object> declared) {
        boolean isShared = value == Reflection.get(field, second);
        return isCollection(value)
                ? (isDelegate(field) || !isShared) && hasOwnItems(value)
                : isDelegate(field) && !isShared && hasOwnData(value, declared);
    }

    private static boolean isCollection(Object value) {
        return value instanceof Collection || value instanceof Map;
    }

    private static Stream<Field> fieldsOf(Object owner) {
        return Reflection.lineage(owner.getClass()).stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private static boolean isHidden(Field field) {
        return field.isSynthetic() && !Modifier.isTransient(field.getModifiers()) && Reflection.tryOpen(field);
    }

    private static boolean isDelegate(Field field) {
        return field.getName().startsWith("$$delegate_");
    }

    private static boolean isAmong(Object value, List<Object> objects) {
        return objects.stream().anyMatch(one -> one == value);
    }

    /** False for a delegate that only refers to the state's properties. */
    private static boolean hasOwnData(Object delegate, List<Object> declared) {
        return !fieldsOf(delegate)
                .allMatch(field -> Modifier.isFinal(field.getModifiers())
                        && Reflection.tryOpen(field)
                        && isAmong(Reflection.get(field, delegate), declared));
    }

    /** The view of a {@code TreeSet} differs from that set only in its iterator. */
    private static boolean hasOwnItems(Object collection) {
        return collection instanceof TreeSet<?> set
                ? !set.iterator().getClass().getName().contains("SubMap")
                : !WITHOUT_OWN_ITEMS.matcher(collection.getClass().getName()).find();
    }

    private static String advice(Field field) {
        return StateFields.placeOf(field)
                + (isDelegate(field)
                        ? " holds the object after Kotlin's 'by'. Snapshots cannot contain its data. Keep it in a property:"
                                + " class State(private val items: TYPE = ...) : TYPE by items. Add @Transient only if"
                                + " @AfterLoad rebuilds its data, or if a restart may lose it"
                        : " holds a captured collection. Snapshots cannot contain its data. Declare the collection as a"
                                + " field of the state. Make that field transient only if @AfterLoad rebuilds its data");
    }

    /** Notes the items of the constants in a state that was just created or loaded. */
    void remember(Object state) {
        firstItems =
                constants.stream().<List<?>>map(field -> items(field, state)).toList();
    }

    /**
     * Checks that a snapshot would lose nothing.
     *
     * @throws IllegalArgumentException if a command has changed a supposed constant
     */
    void checkUnchanged(Object state) {
        for (int i = 0; i < constants.size(); i++) {
            if (!items(constants.get(i), state).equals(firstItems.get(i))) {
                throw new IllegalArgumentException(advice(constants.get(i)));
            }
        }
    }

    private static List<?> items(Field field, Object state) {
        Object collection = Reflection.get(field, state);
        return collection instanceof Map<?, ?> map
                ? Stream.concat(map.keySet().stream(), map.values().stream()).toList()
                : new ArrayList<>((Collection<?>) collection);
    }
}
