package io.quorate.store.sqlite;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Converts rows to the type that the application has asked for.
 *
 * @param <T> the type of a row
 */
final class RowType<T> {
    /** For each type of a column, a function that leaves a value unchanged if it does not fit. */
    private static final Map<Class<?>, UnaryOperator<Object>> COLUMNS = Map.of(
            Long.class, value -> value,
            Integer.class, value -> value instanceof Long n && n == n.intValue() ? (Object) n.intValue() : value,
            Double.class, value -> value instanceof Long n ? (Object) n.doubleValue() : value,
            Boolean.class, value -> value instanceof Long n && (n == 0 || n == 1) ? (Object) (n == 1) : value,
            String.class, value -> value,
            byte[].class, value -> value);

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return new Layout(type);
        }
    };

    private final Class<T> type;
    private final Layout layout;

    /** The columns of a type. */
    private static final class Layout {
        final Class<?>[] declared;
        final Class<?>[] boxed;

        /** Null unless the type is a record. */
        final Constructor<?> constructor;

        Layout(Class<?> type) {
            declared = type.isRecord()
                    ? Arrays.stream(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new)
                    : new Class<?>[] {type};
            boxed = MethodType.methodType(void.class, declared).wrap().parameterArray();
            if (type.isPrimitive() || !COLUMNS.keySet().containsAll(Arrays.asList(boxed))) {
                throw new IllegalArgumentException(type.getTypeName() + " is no type for a row: use Long, Integer,"
                        + " Double, Boolean, String, byte[], or a record of these and their primitive types");
            }
            constructor = type.isRecord() ? constructor(type, declared) : null;
        }

        private static Constructor<?> constructor(Class<?> type, Class<?>[] components) {
            try {
                Constructor<?> canonical = type.getDeclaredConstructor(components);
                canonical.setAccessible(true);
                return canonical;
            } catch (NoSuchMethodException e) {
                throw new IllegalArgumentException(type.getName() + " has no canonical constructor", e);
            }
        }
    }

    RowType(Class<T> type, int columns) {
        this.type = type;
        this.layout = LAYOUTS.get(type);
        if (columns != layout.declared.length) {
            throw new IllegalArgumentException("the statement returns " + columns + " columns, but "
                    + type.getSimpleName() + " needs " + layout.declared.length);
        }
    }

    /** Converts the result of {@link Prepared#row}, and overwrites it. */
    T convert(Object[] row) {
        for (int i = 0; i < row.length; i++) {
            Object value = COLUMNS.get(layout.boxed[i]).apply(row[i]);
            if (value == null ? layout.declared[i].isPrimitive() : !layout.boxed[i].isInstance(value)) {
                throw new IllegalArgumentException("column " + (i + 1) + " is " + describe(value) + ", which is no "
                        + layout.declared[i].getSimpleName() + ": change the type, or use cast or coalesce");
            }
            row[i] = value;
        }
        try {
            return type.cast(layout.constructor == null ? row[0] : layout.constructor.newInstance(row));
        } catch (ReflectiveOperationException e) {
            Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
            if (cause instanceof Error error) {
                throw error;
            }
            throw new IllegalArgumentException("the constructor of " + type.getSimpleName() + " threw " + cause, e);
        }
    }

    private static String describe(Object value) {
        if (value == null) {
            return "NULL";
        }
        if (value instanceof Number) {
            return "the number " + value;
        }
        return value instanceof String ? "text" : "a blob";
    }
}
