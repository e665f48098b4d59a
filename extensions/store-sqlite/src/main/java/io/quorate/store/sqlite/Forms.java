package io.quorate.store.sqlite;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The form in which SQLite gets each type of value. Databases contain these forms, so none may ever change. */
final class Forms {
    /** Lists the types for a message. */
    static final String TYPES = "a number, Boolean, Character, String, byte[], ByteBuffer, BitSet, UUID, enum or a"
            + " date or time of java.time";

    /** The first that fits is used, so a subclass precedes its superclass. */
    private static final List<Form<?>> ALL = List.of(
            form(Long.class, Long.class, value -> value, column -> column),
            form(Integer.class, Long.class, value -> value, Math::toIntExact),
            form(Short.class, Long.class, Short::intValue, n -> n == n.shortValue() ? (Short) n.shortValue() : null),
            form(Byte.class, Long.class, Byte::intValue, n -> n == n.byteValue() ? (Byte) n.byteValue() : null),
            form(Boolean.class, Long.class, flag -> flag ? 1 : 0, Forms::toBoolean),
            form(Double.class, Number.class, value -> value, Number::doubleValue),
            form(Float.class, Number.class, Float::doubleValue, Forms::toFloat),
            form(BigDecimal.class, Object.class, Decimals::toText, Decimals::fromColumn),
            form(BigInteger.class, Object.class, value -> Decimals.toText(new BigDecimal(value)), Forms::toBigInteger),
            form(String.class, String.class, value -> value, column -> column),
            form(Character.class, String.class, Forms::ofCharacter, Forms::toCharacter),
            form(UUID.class, String.class, UUID::toString, UUID::fromString),
            form(byte[].class, byte[].class, value -> value, column -> column),
            form(ByteBuffer.class, byte[].class, Forms::remaining, ByteBuffer::wrap),
            form(BitSet.class, byte[].class, BitSet::toByteArray, BitSet::valueOf),
            form(Instant.class, String.class, Times::ofInstant, Times::toInstant),
            form(LocalDate.class, String.class, Times::ofDate, LocalDate::parse),
            form(LocalTime.class, String.class, Times::ofTime, LocalTime::parse),
            form(LocalDateTime.class, String.class, Times::ofDateTime, Times::toDateTime),
            form(ZonedDateTime.class, String.class, Times::ofZoned, Times::toZoned),
            form(
                    OffsetDateTime.class,
                    String.class,
                    time -> Times.ofZoned(time.toZonedDateTime()),
                    text -> Times.toZoned(text).toOffsetDateTime()),
            form(
                    OffsetTime.class,
                    String.class,
                    time -> Times.ofTime(time.toLocalTime()) + time.getOffset(),
                    OffsetTime::parse),
            form(YearMonth.class, String.class, Forms::ofYearMonth, YearMonth::parse),
            form(MonthDay.class, String.class, MonthDay::toString, MonthDay::parse),
            form(Period.class, String.class, Period::toString, Period::parse),
            form(ZoneOffset.class, String.class, ZoneOffset::getId, ZoneOffset::of),
            form(ZoneId.class, String.class, ZoneId::getId, ZoneId::of),
            form(Duration.class, Long.class, Duration::toNanos, Duration::ofNanos),
            form(Year.class, Long.class, Year::getValue, n -> Year.of(Math.toIntExact(n))),
            form(Month.class, Long.class, Month::getValue, n -> Month.of(Math.toIntExact(n))),
            form(DayOfWeek.class, Long.class, DayOfWeek::getValue, n -> DayOfWeek.of(Math.toIntExact(n))));

    /** By the class of a value, which may be a subclass of its type. */
    private static final ClassValue<Optional<Function<Object, Object>>> WRITERS = new ClassValue<>() {
        @Override
        protected Optional<Function<Object, Object>> computeValue(Class<?> type) {
            for (Form<?> form : ALL) {
                if (form.type.isAssignableFrom(type)) {
                    return Optional.of(form::write);
                }
            }
            return Enum.class.isAssignableFrom(type)
                    ? Optional.of(value -> ((Enum<?>) value).name())
                    : Optional.empty();
        }
    };

    /** A value has a known type, but its form cannot hold it. */
    static final class OutOfRange extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        OutOfRange(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private record Form<T>(Class<T> type, Function<T, Object> writer, Function<Object, Object> reader) {
        Object write(Object value) {
            return writer.apply(type.cast(value));
        }
    }

    private Forms() {}

    private static <T, C> Form<T> form(Class<T> type, Class<C> stored, Function<T, Object> write, Function<C, T> read) {
        return new Form<>(type, write, column -> {
            try {
                return stored.isInstance(column) ? read.apply(stored.cast(column)) : null;
            } catch (DateTimeException | ArithmeticException | IllegalArgumentException unfit) {
                return null;
            }
        });
    }

    /** Returns each value as null, {@code Long}, {@code Integer}, {@code Double}, {@code String} or {@code byte[]}. */
    static Object[] bindable(Object[] values) {
        // Java passes a lone null as the array.
        Object[] bound = new Object[values == null ? 1 : values.length];
        for (int i = 0; values != null && i < values.length; i++) {
            Object value = values[i] instanceof Optional<?> optional ? optional.orElse(null) : values[i];
            bound[i] = value == null ? null : write(value, i + 1);
        }
        return bound;
    }

    private static Object write(Object value, int number) {
        Optional<Function<Object, Object>> writer = WRITERS.get(value.getClass());
        if (writer.isEmpty()) {
            throw new IllegalArgumentException(
                    "value " + number + " is a " + value.getClass().getTypeName() + ": pass null, " + TYPES);
        }
        try {
            return writer.get().apply(value);
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            // A command may store this message, so it has no text of the JDK.
            throw new OutOfRange(
                    "value " + number + " is beyond the range that SQLite can hold for the type "
                            + value.getClass().getSimpleName(),
                    e);
        }
    }

    /** Returns a function that converts a column which is not {@code NULL}, or returns null if it does not fit the type. */
    static Optional<Function<Object, Object>> reader(Class<?> type) {
        for (Form<?> form : ALL) {
            if (form.type == type) {
                return Optional.of(form.reader);
            }
        }
        if (!type.isEnum()) {
            return Optional.empty();
        }
        Map<Object, Object> constants = Arrays.stream(type.getEnumConstants())
                .collect(Collectors.toMap(constant -> ((Enum<?>) constant).name(), constant -> constant));
        return Optional.of(constants::get);
    }

    private static Boolean toBoolean(long column) {
        return (column == 0 || column == 1) ? (Boolean) (column == 1) : null;
    }

    private static Float toFloat(Number column) {
        float value = column.floatValue();
        return Float.isFinite(value) == Double.isFinite(column.doubleValue()) ? (Float) value : null;
    }

    private static BigInteger toBigInteger(Object column) {
        BigDecimal number = Decimals.fromColumn(column);
        // Text with a large exponent would fill the heap.
        return number == null || number.scale() < 0 || number.scale() > number.precision()
                ? null
                : number.toBigIntegerExact();
    }

    private static String ofCharacter(Character character) {
        if (Character.isSurrogate(character)) {
            throw new IllegalArgumentException("UTF-8 has no form for half of a surrogate pair");
        }
        return character.toString();
    }

    private static Character toCharacter(String text) {
        return text.length() == 1 ? (Character) text.charAt(0) : null;
    }

    private static byte[] remaining(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    private static String ofYearMonth(YearMonth month) {
        Times.checkYear(month.getYear());
        return month.toString();
    }
}
