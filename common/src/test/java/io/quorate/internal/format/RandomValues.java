package io.quorate.internal.format;

import io.quorate.internal.format.Everything.Branch;
import io.quorate.internal.format.Everything.Colour;
import io.quorate.internal.format.Everything.Leaf;
import io.quorate.internal.format.Everything.Tree;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Creates values of the types in {@link Everything}, often at the ends of their ranges. Uses none of the formats. */
final class RandomValues {
    private static final Map<Class<?>, Class<?>> CLASSES = Map.of(
            List.class, ArrayList.class,
            Deque.class, ArrayDeque.class,
            Set.class, LinkedHashSet.class,
            Map.class, LinkedHashMap.class,
            SortedSet.class, TreeSet.class,
            NavigableSet.class, TreeSet.class,
            SortedMap.class, TreeMap.class,
            NavigableMap.class, TreeMap.class);

    private final Map<Class<?>, Supplier<?>> simple = new HashMap<>();
    private final Random random;
    /** True if groups may have an order of their own, which only the state allows. */
    private final boolean hasOrders;

    RandomValues(Random random, boolean hasOrders) {
        this.random = random;
        this.hasOrders = hasOrders;
        addNumbers();
        addTimes();
        simple.put(Void.class, () -> null);
        simple.put(String.class, () -> oneOf("", "a", "A", "b", "Bb", "cc", "dd", "\u00df\uD83D\uDE00", "\uD83D"));
        simple.put(UUID.class, () -> new UUID(whole(), whole()));
        simple.put(BitSet.class, () -> BitSet.valueOf(new long[] {whole(), whole()}));
        simple.put(ByteBuffer.class, () -> ByteBuffer.wrap(huge().toByteArray()));
        simple.put(AtomicLong.class, () -> new AtomicLong(whole()));
        simple.put(StringBuilder.class, () -> new StringBuilder().append(whole()));
        simple.put(Tree.class, () -> random.nextInt(4) == 0 ? of(Branch.class) : of(Leaf.class));
    }

    private void addNumbers() {
        simple.put(Boolean.class, random::nextBoolean);
        simple.put(Byte.class, () -> (byte) whole());
        simple.put(Short.class, () -> (short) whole());
        simple.put(Character.class, () -> (char) whole());
        simple.put(Integer.class, () -> oneOf((int) whole(), Integer.MIN_VALUE, Integer.MAX_VALUE));
        simple.put(Long.class, this::whole);
        simple.put(Float.class, () -> oneOf(random.nextFloat(), -0f, 0f, Float.NaN, Float.MIN_VALUE));
        simple.put(Double.class, () -> oneOf(random.nextDouble(), -0d, 0d, Double.NaN, Double.NEGATIVE_INFINITY));
        simple.put(BigInteger.class, this::huge);
        simple.put(BigDecimal.class, () -> new BigDecimal(huge(), oneOf(0, 2, -3, 40, Integer.MAX_VALUE)));
    }

    private void addTimes() {
        simple.put(Instant.class, () -> oneOf(Instant.MIN, Instant.MAX, zoned().toInstant()));
        simple.put(Duration.class, () -> Duration.ofSeconds(whole(), time().getNano()));
        simple.put(Period.class, () -> Period.of((int) whole(), (int) whole(), (int) whole()));
        simple.put(LocalDate.class, this::date);
        simple.put(LocalTime.class, this::time);
        simple.put(LocalDateTime.class, () -> date().atTime(time()));
        simple.put(OffsetTime.class, () -> time().atOffset(offset()));
        simple.put(OffsetDateTime.class, () -> date().atTime(time()).atOffset(offset()));
        simple.put(ZonedDateTime.class, this::zoned);
        simple.put(ZoneId.class, this::zone);
        simple.put(ZoneOffset.class, this::offset);
        simple.put(Year.class, () -> Year.from(date()));
        simple.put(YearMonth.class, () -> YearMonth.from(date()));
        simple.put(MonthDay.class, () -> MonthDay.from(date()));
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private long whole() {
        return oneOf(0L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, random.nextLong(), (long) random.nextInt(300));
    }

    private BigInteger huge() {
        return BigInteger.valueOf(whole()).multiply(BigInteger.valueOf(oneOf(1L, 100L, whole())));
    }

    private LocalDate date() {
        return oneOf(LocalDate.MIN, LocalDate.MAX, LocalDate.of(2024, 2, 29), LocalDate.ofEpochDay(random.nextInt()));
    }

    private LocalTime time() {
        return oneOf(LocalTime.MIN, LocalTime.MAX, LocalTime.ofNanoOfDay(random.nextLong(86_400_000_000_000L)));
    }

    private ZoneOffset offset() {
        return oneOf(ZoneOffset.MIN, ZoneOffset.MAX, ZoneOffset.UTC, ZoneOffset.ofTotalSeconds(random.nextInt(9_999)));
    }

    private ZoneId zone() {
        return oneOf(ZoneId.of("Europe/Berlin"), ZoneId.of("UTC"), ZoneId.of("GMT+02:00"), offset());
    }

    /** In Berlin, this local time occurs twice. */
    private ZonedDateTime zoned() {
        ZonedDateTime time = LocalDateTime.of(2024, 10, 27, 2, 30).atZone(zone());
        return random.nextBoolean() ? time.withLaterOffsetAtOverlap() : time;
    }

    <T> T of(Class<T> type) {
        return type.cast(of(GenericType.of(type)));
    }

    Object of(GenericType type) {
        Class<?> raw = MethodType.methodType(type.raw()).wrap().returnType();
        try {
            if (simple.containsKey(raw)) {
                return simple.get(raw).get();
            }
            if (raw.isEnum()) {
                return oneOf(raw.getEnumConstants());
            }
            if (raw.isArray()) {
                return array(raw.getComponentType());
            }
            return raw.isRecord() ? record(raw) : group(type);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("no value of " + type, e);
        }
    }

    private Object orNull(GenericType type) {
        return !type.raw().isPrimitive() && random.nextInt(10) == 0 ? null : of(type);
    }

    private Object array(Class<?> item) {
        Object array = Array.newInstance(item, random.nextInt(3));
        for (int i = 0; i < Array.getLength(array); i++) {
            Array.set(array, i, orNull(GenericType.of(item)));
        }
        return array;
    }

    private Object record(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        return type.getDeclaredConstructors()[0].newInstance(Arrays.stream(components)
                .map(one -> orNull(GenericType.of(one.getGenericType())))
                .toArray());
    }

    private Object group(GenericType type) throws ReflectiveOperationException {
        if (type.raw() == Optional.class) {
            return Optional.ofNullable(orNull(Groups.itemTypes(type).get(0)));
        }
        Object group = empty(CLASSES.getOrDefault(type.raw(), type.raw()));
        for (int left = random.nextInt(4); left > 0; left--) {
            add(group, type);
        }
        return group;
    }

    private Object empty(Class<?> type) throws ReflectiveOperationException {
        if (type == EnumSet.class || type == EnumMap.class) {
            return type == EnumSet.class ? EnumSet.noneOf(Colour.class) : new EnumMap<Colour, Object>(Colour.class);
        }
        boolean hasOrder = hasOrders && random.nextBoolean();
        if (hasOrder && type == LinkedHashMap.class) {
            return new LinkedHashMap<>(4, 0.75f, true);
        }
        boolean isSorted = Arrays.stream(type.getConstructors())
                .anyMatch(one -> List.of(one.getParameterTypes()).equals(List.of(Comparator.class)));
        Comparator<String> order =
                oneOf(Comparator.naturalOrder(), Comparator.reverseOrder(), String.CASE_INSENSITIVE_ORDER);
        return hasOrder && isSorted
                ? type.getConstructor(Comparator.class).newInstance(order)
                : type.getConstructor().newInstance();
    }

    /** Adds an item to a collection or an entry to a map, and returns the answer. */
    @SuppressWarnings("unchecked") // The items have the types that the group declares.
    Object add(Object group, GenericType type) {
        List<GenericType> items = Groups.itemTypes(type);
        return group instanceof Map
                ? ((Map<Object, Object>) group).put(of(items.get(0)), of(items.get(1)))
                : ((Collection<Object>) group).add(of(items.get(0)));
    }
}
