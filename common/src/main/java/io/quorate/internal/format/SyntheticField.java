package io.quorate.internal.format;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * A field that the compiler has added to a state, for a Kotlin delegate or a captured collection. Snapshots omit it. That is
 * harmless if it never changes, if it is a view of stored fields, or if an {@code @AfterLoad} method rebuilds it.
 */
final class SyntheticField {
    private enum Fate {
        UNKNOWN,
        RESTORED,
        LOST
    }

    private final Field field;
    private final LoadHooks hooks;
    private final Formats formats;
    private final boolean isCollection;
    private final boolean isFromOutside;
    private final int initialContent;
    private final int contentBeforeHooks;
    private Fate fate = Fate.UNKNOWN;

    private SyntheticField(Field field, Object state, StateFields stored, LoadHooks hooks, boolean mayBeDerived) {
        Object value = Reflection.get(field, state);
        this.field = field;
        this.hooks = hooks;
        this.formats = stored.formats();
        this.isCollection = isCollection(value);
        this.isFromOutside = value == Reflection.get(field, stored.empty());
        this.initialContent = content(state);
        this.contentBeforeHooks = content(stored.empty());
        if (isDelegate(field) && !mayBeDerived && !isFromOutside && Kotlin.isEmptyAndMutable(value)) {
            fate = Fate.LOST;
        }
    }

    /** Finds the fields that may hold data, given an empty state after its hooks. Those that coverage tools add are not among them. */
    static List<SyntheticField> of(Object state, StateFields stored, LoadHooks hooks) {
        List<Field> fields = Reflection.lineage(state.getClass()).stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && Reflection.tryOpen(field))
                .toList();
        List<Object> declared = fields.stream()
                .filter(field -> !field.isSynthetic())
                .map(field -> Reflection.get(field, state))
                .toList();
        // The views of a sorted set have the class of an ordinary one.
        boolean mayBeDerived = !hooks.isEmpty() || declared.stream().anyMatch(SortedSet.class::isInstance);
        return fields.stream()
                .filter(field -> field.isSynthetic() && !Modifier.isTransient(field.getModifiers()))
                .filter(field -> declared.stream().noneMatch(value -> value == Reflection.get(field, state)))
                .filter(field -> mayHoldData(field, Reflection.get(field, state)))
                .map(field -> new SyntheticField(field, state, stored, hooks, mayBeDerived))
                .toList();
    }

    /** A delegate that is large from the beginning is a service, such as a logger. */
    private static boolean mayHoldData(Field field, Object value) {
        return isCollection(value) || (isDelegate(field) && new Footprint(value).isComplete());
    }

    private static boolean isDelegate(Field field) {
        return field.getName().startsWith("$$delegate_");
    }

    private static boolean isCollection(Object value) {
        return value instanceof Collection || value instanceof Map;
    }

    private int content(Object state) {
        return 31 * new Footprint(Reflection.get(field, state), formats::withoutCaches).hash() + size(state);
    }

    private int size(Object state) {
        return isCollection ? Groups.items(Reflection.get(field, state)).size() : 0;
    }

    /** Learns from a state that was just loaded. */
    void loaded(Object state) {
        if (fate == Fate.UNKNOWN && !isFromOutside && content(state) != initialContent) {
            fate = Fate.RESTORED;
        }
    }

    /**
     * True if snapshots lose the field's data.
     *
     * @param reloaded passes the state through a snapshot, without its hooks. It is called once, when the field first changes
     */
    boolean isLost(Object state, Supplier<?> reloaded) {
        if (fate == Fate.UNKNOWN && content(state) != initialContent) {
            fate = !isFromOutside && isRestored(state, reloaded.get()) ? Fate.RESTORED : Fate.LOST;
        }
        return fate == Fate.LOST;
    }

    private boolean isRestored(Object state, Object copy) {
        // Only a view changes in a load. Its items need not look the same as before, because they may have caches.
        if (content(copy) != contentBeforeHooks && size(copy) == size(state)) {
            return true;
        }
        hooks.run(copy);
        return isCollection
                ? content(copy) == content(state)
                        || Reflection.get(field, state).equals(Reflection.get(field, copy))
                : content(copy) != initialContent;
    }

    /** True if the field is a collection of the state that has changed. Other objects may be mere caches or statistics. */
    boolean hasItemsToLose(Object state) {
        return isCollection && (isDelegate(field) || !isFromOutside) && content(state) != initialContent;
    }

    StateMistake mistake() {
        String place = StateFields.placeOf(field);
        return isDelegate(field) ? StateMistake.delegate(place) : StateMistake.capturedVariable(place, !isFromOutside);
    }
}
