package io.quorate.store.sqlite;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts rows to the type that the application has asked for.
 *
 * @param <T> the type of a row
 */
final class RowType<T> {
    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return new Layout(type);
        }
    };

    private final Class<T> type;
    private final Layout layout;

    /** The column of each component. Null unless the statement returns more columns. */
    private final int[] selected;

    /** A component of a record, or the type of a single column. */
    private record Component(String name, Class<?> type, boolean isOptional, Function<Object, Object> reader) {
        static Component of(RecordComponent component, Class<?> row) {
            if (component.getType() == Optional.class
                    && component.getGenericType() instanceof ParameterizedType optional
                    && optional.getActualTypeArguments()[0] instanceof Class<?> content) {
                return new Component(component.getName(), content, true, reader(content, row));
            }
            return new Component(component.getName(), component.getType(), false, reader(component.getType(), row));
        }

        static Function<Object, Object> reader(Class<?> type, Class<?> row) {
            return Forms.reader(MethodType.methodType(type).wrap().returnType())
                    .filter(reader -> !row.isPrimitive())
                    .orElseThrow(() ->
                            new IllegalArgumentException(row.getTypeName() + " is no type for a row: use " + Forms.TYPES
                                    + ", or a record of these. Only its components may be primitive or Optional"));
        }

        Object read(Object[] row, int column) {
            Object value = row[column] == null ? null : reader.apply(row[column]);
            if (value == null && (row[column] != null || type.isPrimitive())) {
                throw new IllegalArgumentException("column " + (column + 1) + " is " + describe(row[column])
                        + ", which is no " + type.getSimpleName() + ": " + advice());
            }
            return isOptional ? Optional.ofNullable(value) : value;
        }

        private String advice() {
            return type == BigDecimal.class || type == BigInteger.class
                    ? "it must be exact, but SQL calculates in floating point. Calculate in Java, or store whole cents"
                    : "change the type, or use cast or coalesce";
        }
    }

    /** The columns of a type. */
    private static final class Layout {
        final List<Component> components;
        final List<String> names;

        /** Null unless the type is a record. */
        final Constructor<?> constructor;

        Layout(Class<?> type) {
            if (type.isRecord()) {
                RecordComponent[] declared = type.getRecordComponents();
                components = Arrays.stream(declared)
                        .map(component -> Component.of(component, type))
                        .toList();
                constructor = constructor(
                        type,
                        Arrays.stream(declared).map(RecordComponent::getType).toArray(Class<?>[]::new));
            } else {
                components = List.of(new Component("", type, false, Component.reader(type, type)));
                constructor = null;
            }
            names = components.stream().map(Component::name).toList();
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

    RowType(Class<T> type, Prepared statement) throws SQLException {
        this.type = type;
        this.layout = LAYOUTS.get(type);
        int columns = statement.columns();
        int needed = layout.components.size();
        selected =
                columns > needed ? statement.addedColumns().select(layout.names).orElse(null) : null;
        if (columns != needed && selected == null) {
            throw new IllegalArgumentException("the statement returns " + columns + " columns, but "
                    + type.getSimpleName() + " needs " + needed + ": select one column for each component");
        }
    }

    /** Converts the result of {@link Prepared#row}, and may overwrite it. */
    T convert(Object[] columns) {
        Object[] row = selected == null ? columns : new Object[selected.length];
        for (int i = 0; i < row.length; i++) {
            row[i] = layout.components.get(i).read(columns, selected == null ? i : selected[i]);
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

    /** Names only the kind of a value, because the exception can reach the log output. */
    private static String describe(Object value) {
        if (value == null) {
            return "NULL";
        }
        if (value instanceof Number) {
            return value instanceof Double ? "a floating-point number" : "a 64-bit integer";
        }
        return value instanceof String ? "text" : "a blob";
    }
}
