package io.quorate.testkit.internal.check;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what other classes can see of a value, so that equivalent values get equal texts. It leaves out what may differ
 * harmlessly: the order of sets and maps, the objects of libraries, and fields that a class keeps to itself, such as caches.
 */
final class VisibleContent {
    private static final int MAX_DEPTH = 12;

    /** Beyond this size, a collection behind a reference between two objects is only counted. Each of its items may lead back to it. */
    private static final int MAX_DISTANT_ITEMS = 100;

    private static final List<Class<?>> PLAIN_VALUES = List.of(
            CharSequence.class,
            Number.class,
            Boolean.class,
            Character.class,
            UUID.class,
            TemporalAccessor.class,
            TemporalAmount.class);

    private final VaryingCalls code;
    private final Optional<URL> home;
    private final Map<Class<?>, Map<String, UnaryOperator<Object>>> properties = new HashMap<>();

    VisibleContent(VaryingCalls code, Class<?> state) {
        this.code = code;
        this.home = VaryingCalls.place(state);
    }

    String of(Object value) {
        return text(value, new ArrayDeque<>());
    }

    /** Describes the answer to a question, or its exception. */
    String ofAnswer(Supplier<?> question) {
        try {
            return of(question.get());
        } catch (RuntimeException | AssertionError e) {
            return e.getClass().getName();
        }
    }

    /** An object within one of its own class is left out, because links among such objects would multiply the work. */
    private String text(Object value, Deque<Class<?>> path) {
        if (value instanceof Map.Entry<?, ?> entry) {
            String item = text(entry.getValue(), path);
            // Commands often leave such entries behind in an index, where a rebuilt one has none.
            return item.equals("[]") || item.equals("0") ? "" : text(entry.getKey(), path) + "=" + item;
        } else if (value == null || value instanceof Enum) {
            return Texts.of(value);
        } else if (path.size() > MAX_DEPTH) {
            return "...";
        }
        boolean isRecursive = path.contains(value.getClass());
        path.push(value.getClass());
        String text = ObjectGraph.items(value)
                .map(items -> ofItems(items, path))
                .orElseGet(() -> isRecursive ? "..." : ofObject(value, path));
        path.pop();
        return text;
    }

    private String ofItems(Collection<?> items, Deque<Class<?>> path) {
        if (items.size() > MAX_DISTANT_ITEMS
                && path.stream()
                                .filter(type -> !ObjectGraph.isOfJdk(type) && !type.isRecord() && !type.isArray())
                                .count()
                        > 1) {
            return items.size() + " items";
        }
        Stream<String> texts = items.stream().map(item -> text(item, path)).filter(text -> !text.isEmpty());
        return (items instanceof List || items instanceof Deque ? texts : texts.sorted())
                .toList()
                .toString();
    }

    private String ofObject(Object value, Deque<Class<?>> path) {
        Class<?> type = value.getClass();
        if (type.isArray()
                || (ObjectGraph.isOfJdk(type) && PLAIN_VALUES.stream().anyMatch(plain -> plain.isInstance(value)))) {
            return Texts.of(value);
        }
        return properties.computeIfAbsent(type, this::propertiesOf).entrySet().stream()
                .map(property ->
                        property.getKey() + "=" + text(property.getValue().apply(value), path))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private Map<String, UnaryOperator<Object>> propertiesOf(Class<?> type) {
        Map<String, UnaryOperator<Object>> found = new TreeMap<>();
        for (Field field : ObjectGraph.instanceFields(type)) {
            if (ObjectGraph.isStored(field) && isOfApplication(field.getDeclaringClass())) {
                reader(field).ifPresent(reader -> found.put(field.getName(), reader));
            }
        }
        return found;
    }

    boolean isOfApplication(Class<?> type) {
        Optional<String> place = VaryingCalls.place(type).map(URL::toString);
        return place.equals(home.map(URL::toString))
                || place.filter(url -> url.endsWith("/")).isPresent();
    }

    /** Prefers a getter, which computes a lazy value. */
    private Optional<UnaryOperator<Object>> reader(Field field) {
        for (Method method : field.getDeclaringClass().getDeclaredMethods()) {
            if (isGetter(method, field) && method.trySetAccessible()) {
                return Optional.of(owner -> call(method, owner));
            }
        }
        boolean isVisible =
                (field.getModifiers() & (Modifier.PRIVATE | Modifier.PROTECTED)) == 0 && !code.isUsedInternally(field);
        return isVisible ? Optional.of(owner -> ObjectGraph.read(field, owner)) : Optional.empty();
    }

    private static boolean isGetter(Method method, Field field) {
        return method.getParameterCount() == 0
                && method.getReturnType() != void.class
                && !Modifier.isPrivate(method.getModifiers())
                && Stream.of("", "get", "is")
                        .anyMatch(prefix -> method.getName().equalsIgnoreCase(prefix + field.getName()));
    }

    private static Object call(Method getter, Object owner) {
        try {
            return getter.invoke(owner);
        } catch (ReflectiveOperationException e) {
            return "an exception";
        }
    }
}
