package io.quorate.testkit.internal.check;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows values in messages. */
final class Texts {
    /** The number of characters before and after the first difference of two texts. */
    static final int SHOWN = 100;

    private static final int MAX_DEPTH = 12;

    private Texts() {}

    /** Returns the value's own text. */
    static String of(Object value) {
        String text = Arrays.deepToString(new Object[] {value});
        return text.substring(1, text.length() - 1);
    }

    static String part(String text, int from) {
        int to = Math.min(text.length(), from + 2 * SHOWN);
        return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
    }

    /** Returns a text with the fields of objects, because their own text may lack some, or show only their identity. */
    static String deep(Object value) {
        return deep(value, new ArrayDeque<>());
    }

    private static String deep(Object value, Deque<Object> path) {
        if (value == null || value instanceof Enum) {
            return of(value);
        } else if (path.size() > MAX_DEPTH || path.stream().anyMatch(outer -> outer == value)) {
            return "...";
        }
        path.push(value);
        String text = ObjectGraph.items(value)
                .map(items -> items.stream().map(item -> deep(item, path)).collect(Collectors.joining(", ")))
                .map(items -> value instanceof Map ? "{" + items + "}" : "[" + items + "]")
                .orElseGet(() -> ofObject(value, path));
        path.pop();
        return text;
    }

    private static String ofObject(Object value, Deque<Object> path) {
        Class<?> type = value.getClass();
        if (value instanceof Map.Entry<?, ?> entry) {
            return deep(entry.getKey(), path) + "=" + deep(entry.getValue(), path);
        } else if (ObjectGraph.isOfJdk(type) || isOfFramework(type)) {
            return of(value).replace("@" + Integer.toHexString(System.identityHashCode(value)), "");
        }
        return ObjectGraph.instanceFields(type).stream()
                .filter(field -> !field.isSynthetic() && !Modifier.isTransient(field.getModifiers()))
                .map(field -> field.getName() + "=" + deep(ObjectGraph.read(field, value), path))
                .collect(Collectors.joining(", ", type.getSimpleName() + "[", "]"));
    }

    /** True for classes such as protobuf messages, which inherit a good text, and whose fields are mostly caches. */
    private static boolean isOfFramework(Class<?> type) {
        try {
            Class<?> author = type.getMethod("toString").getDeclaringClass();
            return author != type && author != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the texts of the state's fields that are not transient, by their names. */
    static Map<String, String> ofStoredFields(MachineCopy<?> copy) {
        Map<String, String> texts = new TreeMap<>();
        copy.fields().forEach((field, value) -> {
            if (!Modifier.isTransient(field.getModifiers()) && !field.isSynthetic()) {
                texts.put(field.getName(), deep(value));
            }
        });
        return texts;
    }
}
