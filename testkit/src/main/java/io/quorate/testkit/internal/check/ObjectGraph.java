package io.quorate.testkit.internal.check;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the objects of an application by reflection. */
final class ObjectGraph {
    private static final int MAX_OBJECTS = 100_000;

    private ObjectGraph() {}

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    static boolean isGroup(Object value) {
        return value instanceof Collection || value instanceof Map;
    }

    static boolean isStored(Field field) {
        return !Modifier.isTransient(field.getModifiers()) && !field.isSynthetic();
    }

    /** Returns the readable fields of a class and its superclasses, including static ones. */
    static Stream<Field> allFields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, one -> one != null && !isOfJdk(one), Class::getSuperclass)
                .flatMap(one -> Arrays.stream(one.getDeclaredFields()))
                .filter(Field::trySetAccessible);
    }

    static List<Field> instanceFields(Class<?> type) {
        return allFields(type)
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toList();
    }

    static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be read", e);
        }
    }

    static Object createRecord(Class<?> type, Object[] components) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(components);
    }

    /** Returns the elements of a collection, an array of objects or an {@code Optional}, or the entries of a map. */
    static Optional<Collection<?>> items(Object value) {
        if (value instanceof Object[] array) {
            return Optional.of(Arrays.asList(array));
        } else if (value instanceof Optional<?> optional) {
            return Optional.of(optional.stream().toList());
        } else if (value instanceof Map<?, ?> map) {
            return Optional.of(map.entrySet());
        }
        return value instanceof Collection<?> group ? Optional.of(group) : Optional.empty();
    }

    /** Returns a value and the objects within it, as a set that compares by identity. */
    static Set<Object> reachableFrom(Object value) {
        Set<Object> found = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> open = new ArrayDeque<>(Stream.ofNullable(value).toList());
        while (!open.isEmpty() && found.size() < MAX_OBJECTS) {
            Object next = open.remove();
            if (found.add(next)) {
                parts(next).stream().filter(Objects::nonNull).forEach(open::add);
            }
        }
        return found;
    }

    private static Collection<?> parts(Object value) {
        if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        }
        return items(value)
                .orElseGet(() -> instanceFields(value.getClass()).stream()
                        .map(field -> read(field, value))
                        .toList());
    }
}
