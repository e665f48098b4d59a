package io.quorate.testkit.internal.check;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Pairs the objects of a running state with those of a state that has loaded its snapshot. That shows the losses that equal values
 * hide: an object that has become two, and a collection of another class.
 */
final class LoadedObjects {
    /** An object of the running state that is two objects after the load. */
    record Split(Object object, String places) {
        String text() {
            return "One object is " + places
                    + ", and a snapshot turns it into two. Snapshots keep the identity only of mutable"
                    + " values, and not under replacingValues(), within a codec or a mapping, or if a record's constructor copies"
                    + " them. Compare immutable values with equals. Otherwise, give each place its own copy, or keep the object in"
                    + " one place and only its key in the other.";
        }
    }

    private record Pair(String field, Object running, Object loaded) {}

    final List<Split> splits = new ArrayList<>();

    /** Describes the collections that have another class after the load. */
    final Set<String> otherClasses = new LinkedHashSet<>();

    private final IdentityHashMap<Object, Pair> firstPlaces = new IdentityHashMap<>();
    private final Deque<Pair> open = new ArrayDeque<>();

    LoadedObjects(MachineCopy<?> running, MachineCopy<?> restarted) {
        Map<Field, Object> loaded = restarted.fields();
        running.fields().forEach((field, value) -> {
            if (ObjectGraph.isStored(field)) {
                add(field.getName(), value, loaded.get(field));
            }
        });
        while (!open.isEmpty()) {
            visit(open.remove());
        }
    }

    /** True for the JDK's values that commands can change in place. */
    static boolean isContainer(Object value) {
        return ObjectGraph.isGroup(value)
                || value.getClass().isArray()
                || value instanceof ByteBuffer
                || value instanceof BitSet;
    }

    private void add(String field, Object running, Object loaded) {
        if (running instanceof Map.Entry<?, ?> one && loaded instanceof Map.Entry<?, ?> other) {
            add(field, one.getKey(), other.getKey());
            add(field, one.getValue(), other.getValue());
        } else if (running != null && loaded != null && !(running instanceof Enum)) {
            open.add(new Pair(field, running, loaded));
        }
    }

    private void visit(Pair pair) {
        boolean hasIdentity = isContainer(pair.running) || !ObjectGraph.isOfJdk(pair.running.getClass());
        Pair first = hasIdentity ? firstPlaces.putIfAbsent(pair.running, pair) : null;
        if (first == null) {
            compareClasses(pair);
            addParts(pair);
        } else if (first.loaded != pair.loaded) {
            splits.add(new Split(
                    pair.running,
                    (first.field.equals(pair.field) ? "twice in" : "in both field " + first.field + " and") + " field "
                            + pair.field));
        }
    }

    private void compareClasses(Pair pair) {
        if (ObjectGraph.isGroup(pair.running) && pair.running.getClass() != pair.loaded.getClass()) {
            otherClasses.add("The field " + pair.field + " contains a "
                    + pair.running.getClass().getName() + ", which a snapshot restores as a "
                    + pair.loaded.getClass().getName() + ".");
        }
    }

    private void addParts(Pair pair) {
        if (pair.running instanceof Map<?, ?> one
                && pair.loaded instanceof Map<?, ?> other
                && HashOrderProbe.mayBeHashed(one)) {
            Map<?, ?> byKey = new HashMap<>(other); // A lookup could reorder the original.
            one.forEach((key, value) -> add(pair.field, value, byKey.get(key)));
        } else if (!HashOrderProbe.mayBeHashed(pair.running)) {
            List<?> ones = parts(pair.running);
            List<?> others = parts(pair.loaded);
            for (int i = 0; ones.size() == others.size() && i < ones.size(); i++) {
                add(pair.field, ones.get(i), others.get(i));
            }
        }
    }

    private static List<?> parts(Object value) {
        return ObjectGraph.items(value)
                .<List<?>>map(ArrayList::new)
                .orElseGet(() -> ObjectGraph.instanceFields(value.getClass()).stream()
                        .filter(ObjectGraph::isStored)
                        .map(field -> ObjectGraph.read(field, value))
                        .toList());
    }
}
