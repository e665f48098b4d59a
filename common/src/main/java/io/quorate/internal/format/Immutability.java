package io.quorate.internal.format;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/** Recognizes the classes whose objects cannot change. In doubt, a class is mutable. */
final class Immutability {
    private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                return hasFixedFields(type, new HashSet<>());
            } catch (LinkageError e) {
                return false; // A library's class may name an optional dependency.
            }
        }
    };

    private Immutability() {}

    /** True if the objects of exactly this class never change, nor does anything that they refer to. */
    static boolean isImmutable(Class<?> type) {
        return IMMUTABLE.get(type);
    }

    /** True if, in addition, the class declares {@code equals}, so that only {@code ==} can tell an object from its copy. */
    static boolean isValue(Class<?> type) {
        try {
            return isImmutable(type) && type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException | LinkageError e) {
            return false;
        }
    }

    /** A class that refers to itself counts as mutable, because its chains can be too long for a recursion. */
    private static boolean hasFixedFields(Class<?> type, Set<Class<?>> around) {
        if (type.isArray() || type.isInterface() || type.isPrimitive() || !around.add(type)) {
            return false;
        }
        boolean isFixed = Reflection.lineage(type).stream()
                .flatMap(one -> Arrays.stream(one.getDeclaredFields()))
                .allMatch(field -> Modifier.isStatic(field.getModifiers()) || isFixed(field, around));
        around.remove(type);
        return isFixed;
    }

    private static boolean isFixed(Field field, Set<Class<?>> around) {
        Class<?> type = field.getType();
        if (!Modifier.isFinal(field.getModifiers()) || isBuffer(type)) {
            return false;
        }
        return type.isEnum()
                || Formats.isBuiltIn(type)
                || (Modifier.isFinal(type.getModifiers()) && hasFixedFields(type, around));
    }

    /** True for the mutable classes that have a built-in format and are no collections. */
    static boolean isBuffer(Class<?> type) {
        return type.isArray() || type == ByteBuffer.class || type == BitSet.class;
    }
}
