package io.quorate.internal.format;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Uses a state as commands could. With one seed, two states get the same operations as long as their answers are equal. */
final class RandomUse {
    private final Random random;
    private final RandomValues values;

    RandomUse(long seed) {
        random = new Random(seed);
        values = new RandomValues(random, true);
    }

    /** Uses each field once, and returns the answers. */
    List<String> next(Object state) {
        List<String> answers = new ArrayList<>();
        for (Field field : fields(state)) {
            GenericType type = GenericType.of(field.getGenericType());
            Object value = Reflection.get(field, state);
            if (!Modifier.isFinal(field.getModifiers()) && (value == null || random.nextInt(8) == 0)) {
                Reflection.set(field, state, values.of(type));
            }
            answers.add(field.getName() + ": " + use(Reflection.get(field, state), type));
        }
        return answers;
    }

    private static List<Field> fields(Object owner) {
        return Arrays.stream(owner.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .map(Reflection::open)
                .toList();
    }

    private String use(Object value, GenericType type) {
        if (value instanceof Record) {
            return fields(value).stream()
                    .map(one -> use(Reflection.get(one, value), GenericType.of(one.getGenericType())))
                    .toList()
                    .toString();
        }
        return text(change(value, type)) + " leaves " + text(value);
    }

    private Object change(Object value, GenericType type) {
        if (value instanceof Map<?, ?> map) {
            return change(map, type);
        }
        if (value instanceof Collection<?> items) {
            return change(items, type);
        }
        if (value instanceof ByteBuffer buffer) {
            return change(buffer);
        }
        if (value instanceof BitSet bits) {
            bits.flip(random.nextInt(200));
            return bits.length();
        }
        if (value != null && value.getClass().isArray() && Array.getLength(value) > 0) {
            Object item = values.of(GenericType.of(value.getClass().getComponentType()));
            Array.set(value, random.nextInt(Array.getLength(value)), item);
        }
        return value instanceof AtomicLong count ? count.incrementAndGet() : "nothing";
    }

    private Object change(Map<?, ?> map, GenericType type) {
        List<GenericType> types = Groups.itemTypes(type);
        return switch (random.nextInt(5)) {
            case 0, 1 -> values.add(map, type);
            case 2 -> map.remove(values.of(types.get(0)));
            default -> use(map.get(values.of(types.get(0))), types.get(1));
        };
    }

    private Object change(Collection<?> items, GenericType type) {
        if (random.nextInt(5) < 3) {
            return values.add(items, type);
        }
        return items instanceof Queue<?> queue
                ? queue.poll()
                : items.remove(values.of(Groups.itemTypes(type).get(0)));
    }

    private Object change(ByteBuffer buffer) {
        List<Supplier<Object>> operations = List.of(
                () -> buffer.remaining() < 2 ? buffer.flip() : buffer.putShort((short) random.nextInt()),
                () -> buffer.remaining() < 2 ? buffer.clear() : buffer.getShort(),
                () -> buffer.remaining() < 1 ? buffer.compact() : buffer.put((byte) random.nextInt()),
                () -> buffer.order(random.nextBoolean() ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN),
                () -> buffer.limit(random.nextInt(buffer.position(), buffer.capacity() + 1)),
                buffer::clear);
        return operations.get(random.nextInt(operations.size())).get();
    }

    /** Describes all that code can observe of a value without changing it. */
    static String text(Object value) {
        if (value instanceof Record) {
            return text(fields(value).stream()
                    .map(one -> Reflection.get(one, value))
                    .toList());
        }
        if (value instanceof Collection || value instanceof Map || value instanceof Optional) {
            return Groups.items(value).stream().map(RandomUse::text).toList().toString();
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return text(entry.getKey()) + "=" + text(entry.getValue());
        }
        if (value instanceof ByteBuffer buffer) {
            return buffer + " " + buffer.order() + " " + Arrays.toString(buffer.array());
        }
        return value != null && value.getClass().isArray() ? textOfArray(value) : printable(String.valueOf(value));
    }

    private static String printable(String text) {
        return text.chars().allMatch(one -> one >= ' ' && one <= '~')
                ? text
                : Arrays.toString(text.chars().toArray());
    }

    private static String textOfArray(Object array) {
        return text(IntStream.range(0, Array.getLength(array))
                .mapToObj(i -> Array.get(array, i))
                .toList());
    }
}
