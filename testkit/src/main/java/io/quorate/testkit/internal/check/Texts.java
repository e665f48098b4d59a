package io.quorate.testkit.internal.check;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows values in messages. */
final class Texts {
    /** The number of characters before and after the first difference of two texts. */
    static final int SHOWN = 100;

    private static final int MAX_DEPTH = 12;

    private final Deque<Object> path = new ArrayDeque<>();

    /** The objects that refer to others of their class, or are referred to. Each is shown only once. */
    private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();

    private final Deque<Object> postponed = new ArrayDeque<>();
    private int links;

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

    /**
     * Returns a text with the fields of objects, because their own text may lack some, or show only their identity. An object within
     * one of its own class appears as a number and follows at the end, so cycles and long chains give a text of linear size.
     */
    static String deep(Object value) {
        Texts texts = new Texts();
        StringBuilder text = new StringBuilder(texts.describe(value));
        while (!texts.postponed.isEmpty()) {
            Object next = texts.postponed.remove();
            text.append(", #").append(texts.numbers.get(next)).append('=').append(texts.expand(next));
        }
        return text.toString();
    }

    private String describe(Object value) {
        if (value == null || value instanceof Enum) {
            return of(value);
        } else if (!numbers.containsKey(value) && isLink(value)) {
            numbers.put(value, numbers.size() + 1);
            postponed.add(value);
        }
        if (numbers.containsKey(value)) {
            links++;
            return "#" + numbers.get(value);
        }
        int linksBefore = links;
        String text = path.size() > MAX_DEPTH ? "..." : expand(value);
        if (links > linksBefore && hasIdentity(value)) {
            return "#" + numbers.computeIfAbsent(value, any -> numbers.size() + 1) + "=" + text;
        }
        return text;
    }

    private boolean isLink(Object value) {
        return hasIdentity(value) && path.stream().anyMatch(outer -> outer.getClass() == value.getClass());
    }

    private static boolean hasIdentity(Object value) {
        return !(value instanceof Record || value instanceof Object[] || ObjectGraph.isOfJdk(value.getClass()));
    }

    private String expand(Object value) {
        path.push(value);
        String text = ObjectGraph.items(value)
                .map(items -> items.stream().map(this::describe).collect(Collectors.joining(", ")))
                .map(items -> value instanceof Map ? "{" + items + "}" : "[" + items + "]")
                .orElseGet(() -> ofObject(value));
        path.pop();
        return text;
    }

    private String ofObject(Object value) {
        Class<?> type = value.getClass();
        if (value instanceof Map.Entry<?, ?> entry) {
            return describe(entry.getKey()) + "=" + describe(entry.getValue());
        } else if (ObjectGraph.isOfJdk(type) || isOfFramework(type)) {
            return of(value).replace("@" + Integer.toHexString(System.identityHashCode(value)), "");
        }
        return ObjectGraph.instanceFields(type).stream()
                .filter(ObjectGraph::isStored)
                .map(field -> field.getName() + "=" + describe(ObjectGraph.read(field, value)))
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
            if (ObjectGraph.isStored(field)) {
                texts.put(field.getName(), deep(value));
            }
        });
        return texts;
    }
}
