package io.quorate.internal.format;

import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Recognizes the classes whose objects cannot change. In doubt, a class is mutable. */
final class Immutability {
    /** A regular expression for the immutable and the persistent collections of well-known libraries. */
    static final String PERSISTENT = "(?!.*Builder)((com.google.common.collect|org.eclipse.collections)..*Immutable.*"
            + "|kotlinx.collections.immutable..*Persistent.+|(org.pcollections|io.vavr.collection).\\w+)";

    private static final ClassValue<Boolean> FROZEN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.getName()
                    .matches(
                            "java.util.(ImmutableCollections.+|Collections.(Empty|Singleton).+)|kotlin.collections.Empty.+|"
                                    + PERSISTENT);
        }
    };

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

    /** True for a collection whose items are fixed for good, unlike those of an unmodifiable view. */
    static boolean isFrozen(Class<?> collection) {
        return FROZEN.get(collection);
    }

    /** True for such a collection if its declared items cannot change either. */
    static boolean isDeeplyFrozen(GenericType collection) {
        List<GenericType> items = Groups.itemTypes(collection);
        return isFrozen(collection.raw())
                && !items.isEmpty()
                && items.stream().allMatch(item -> isDeeplyFrozen(item) || isFixed(item.raw(), new HashSet<>()));
    }

    /** True for an immutable class that declares {@code equals}, so that only {@code ==} can tell an object from its copy. */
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
                .allMatch(field -> Modifier.isStatic(field.getModifiers())
                        || (Modifier.isFinal(field.getModifiers()) && isFixed(field.getType(), around)));
        around.remove(type);
        return isFixed;
    }

    /** True if no value of a declared type can change. */
    private static boolean isFixed(Class<?> type, Set<Class<?>> around) {
        if (isBuffer(type)) {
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
