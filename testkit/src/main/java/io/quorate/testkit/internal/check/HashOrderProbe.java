package io.quorate.testkit.internal.check;

import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Finds a hash table whose order a codec, a mapping or a snapshot format stores. It lets the tables in a copy of the state grow, which
 * changes their order but not their content. Code that sorts them then writes the same bytes as before.
 */
final class HashOrderProbe {
    private static final int MAX_TABLES = 64;
    private static final int KEYS_FOR_GROWTH = 400;

    /** A table with very few keys has the same order at any size. */
    private static final int EXTRA_KEYS = 12;

    private HashOrderProbe() {}

    /** Probes the state after each entry, and returns a warning for each affected field. */
    static Collection<String> doubts(CheckedRun<?> run, List<Entry> entries) {
        if (run.machine.snapshots().isEmpty() && ReloadedMachine.isExact(run.machine)) {
            return List.of();
        }
        Map<Field, String> doubts = new HashMap<>();
        MachineCopy<?> control = new MachineCopy<>(run.machine);
        MachineCopy<?> probed = new MachineCopy<>(run.machine);
        control.reset(run.firstVersion());
        for (int i = 0; i < entries.size() && control.attempt(entries.get(i)).isEmpty(); i++) {
            List<Entry> applied = entries.subList(0, i + 1);
            Runnable replay = () -> {
                probed.reset(run.firstVersion());
                applied.forEach(probed::attempt);
            };
            for (Field field : control.fields().keySet()) {
                if (!doubts.containsKey(field)
                        && IntStream.of(0, EXTRA_KEYS)
                                .anyMatch(extra -> storesOrder(field, control, probed, replay, extra))) {
                    doubts.put(field, warning(field));
                }
            }
        }
        return doubts.values();
    }

    private static String warning(Field field) {
        return "the field " + field.getName() + " of "
                + field.getDeclaringClass().getName()
                + " contains a HashMap, a HashSet or another hash table, and snapshots store its iteration order. A restart can"
                + " change that order, so replicas will differ. Let the codec, mapping or snapshot format write it in a fixed order, or use a"
                + " TreeMap, TreeSet, LinkedHashMap or LinkedHashSet";
    }

    private static boolean storesOrder(
            Field field, MachineCopy<?> control, MachineCopy<?> probed, Runnable replay, int extraKeys) {
        try {
            Set<Object> ofControl = ObjectGraph.reachableFrom(control.fields().get(field));
            if (ofControl.stream().noneMatch(HashOrderProbe::mayBeHashed)) {
                return false;
            }
            replay.run();
            List<Object> tables = ObjectGraph.reachableFrom(probed.fields().get(field)).stream()
                    .filter(one -> !ofControl.contains(one)) // A constant must keep its order for other tests.
                    .filter(HashOrderProbe::mayBeHashed)
                    .limit(MAX_TABLES)
                    .toList();
            tables.forEach(table -> add(table, 0, extraKeys));
            ByteBuffer before = probed.state();
            boolean isReordered = false;
            for (Object table : tables) {
                isReordered |= reorder(table);
            }
            return isReordered && !before.equals(probed.state());
        } catch (RuntimeException | AssertionError e) {
            return false; // The application need not accept keys that no command has created.
        }
    }

    static boolean mayBeHashed(Object value) {
        boolean isOrdered = value instanceof SortedMap
                || value instanceof SortedSet
                || value instanceof LinkedHashMap
                || value instanceof LinkedHashSet;
        return (value instanceof Map || value instanceof Set)
                && !isOrdered
                && !keys(value).isEmpty();
    }

    private static Set<?> keys(Object table) {
        return table instanceof Map<?, ?> map ? map.keySet() : (Set<?>) table;
    }

    /** Returns true if the order has changed. */
    private static boolean reorder(Object table) {
        List<?> before = new ArrayList<>(keys(table));
        Set<?> content = new HashSet<>(before);
        add(table, EXTRA_KEYS, KEYS_FOR_GROWTH);
        if (keys(table).size() != before.size()) {
            keys(table).retainAll(content);
        }
        if (!content.equals(keys(table))) {
            throw new IllegalStateException("the table has evicted keys");
        }
        return !before.equals(new ArrayList<>(keys(table)));
    }

    /** Adds keys that resemble the first one. Stops at the first key that the table refuses. */
    @SuppressWarnings("unchecked") // The keys leave the table again, or the copy is dropped.
    private static void add(Object table, int from, int to) {
        try {
            Object first = keys(table).iterator().next();
            for (int i = from; i < to; i++) {
                Object key = Objects.requireNonNullElseGet(similar(first, i + 1), Object::new);
                if (table instanceof Map<?, ?> map) {
                    ((Map<Object, Object>) map).putIfAbsent(key, map.get(first));
                } else {
                    ((Set<Object>) table).add(key);
                }
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            return; // The table is unmodifiable, or the key is invalid.
        }
    }

    /** Returns another key of the same class, or null if the class is unknown. */
    private static Object similar(Object key, int number) throws ReflectiveOperationException {
        int step = number * 7_919;
        if (key instanceof String text) {
            return text + step;
        } else if (key instanceof Integer value) {
            return value + step;
        } else if (key instanceof Long value) {
            return value + step;
        } else if (key instanceof UUID id) {
            return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() + step);
        } else if (!(key instanceof Record)) {
            return null;
        }
        Object[] components = ObjectGraph.instanceFields(key.getClass()).stream()
                .map(field -> ObjectGraph.read(field, key))
                .toArray();
        for (int i = 0; i < components.length; i++) {
            Object other = similar(components[i], number);
            if (other != null) {
                components[i] = other;
                return ObjectGraph.createRecord(key.getClass(), components);
            }
        }
        return null;
    }
}
