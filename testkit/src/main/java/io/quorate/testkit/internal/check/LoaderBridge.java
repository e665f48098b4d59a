package io.quorate.testkit.internal.check;

import com.esotericsoftware.kryo.kryo5.objenesis.Objenesis;
import com.esotericsoftware.kryo.kryo5.objenesis.ObjenesisStd;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies a value into the classes of another loader. Codecs and mappings are bound to the original classes, so a
 * {@link ReloadedMachine} can use them only through such copies. A copy lacks comparators, and unusual values make it throw.
 */
final class LoaderBridge {
    /** Its cache would confuse classes with the same name. */
    private static final Objenesis INSTANCES = new ObjenesisStd(false);

    private final ClassLoader target;
    private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

    private LoaderBridge(ClassLoader target) {
        this.target = target;
    }

    static Object copy(Object value, ClassLoader target) {
        return new LoaderBridge(target).copyOf(value);
    }

    private Object copyOf(Object value) {
        if (value == null || copies.containsKey(value)) {
            return copies.get(value);
        }
        try {
            if (value instanceof Enum<?> constant) {
                return Arrays.stream(counterpart(constant.getDeclaringClass()).getEnumConstants())
                        .filter(other -> ((Enum<?>) other).name().equals(constant.name()))
                        .findFirst()
                        .orElseThrow();
            }
            Class<?> type = counterpart(value.getClass());
            if (value instanceof Object[] array) {
                return Arrays.stream(array).map(this::copyOf).toList().toArray((Object[])
                        Array.newInstance(type.getComponentType(), 0));
            } else if (type == value.getClass()) {
                return copyContainer(value);
            }
            return type.isRecord() ? copyRecord(value, type) : copyObject(value, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private Class<?> counterpart(Class<?> type) throws ClassNotFoundException {
        return ObjectGraph.isOfJdk(type) ? type : Class.forName(type.getName(), false, target);
    }

    private Object copyContainer(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, Object> copy = LoaderBridge.<Map<Object, Object>>emptyLike(value, new LinkedHashMap<>());
            map.forEach((key, item) -> copy.put(copyOf(key), copyOf(item)));
            return copy;
        } else if (value instanceof Collection<?> items) {
            Collection<Object> copy = LoaderBridge.<Collection<Object>>emptyLike(
                    value, value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>());
            items.forEach(item -> copy.add(copyOf(item)));
            return copy;
        }
        return value instanceof Optional<?> optional ? optional.map(this::copyOf) : value;
    }

    @SuppressWarnings("unchecked") // The new object has the class of the group.
    private static <G> G emptyLike(Object group, G otherwise) {
        try {
            return (G) group.getClass().getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            return otherwise;
        }
    }

    private Object copyRecord(Object value, Class<?> type) throws ReflectiveOperationException {
        return ObjectGraph.createRecord(
                type,
                ObjectGraph.instanceFields(value.getClass()).stream()
                        .map(field -> copyOf(ObjectGraph.read(field, value)))
                        .toArray());
    }

    private Object copyObject(Object value, Class<?> type) throws IllegalAccessException {
        Object copy = INSTANCES.newInstance(type);
        copies.put(value, copy);
        Iterator<Field> sources = ObjectGraph.instanceFields(value.getClass()).iterator();
        for (Field field : ObjectGraph.instanceFields(type)) {
            field.set(copy, copyOf(ObjectGraph.read(sources.next(), value)));
        }
        return copy;
    }
}
