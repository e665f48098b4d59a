package io.quorate.internal.format;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Tells from its type if a result can never be large: it has no text, array or group, and no subtypes. */
public final class SmallResults {
    private static final int MAX_DEPTH = 2;
    private static final Set<Class<?>> FIXED = Set.of(
            Void.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            UUID.class,
            Instant.class,
            Duration.class);

    private SmallResults() {}

    /** True if a class of commands has only small results. */
    public static boolean of(Class<?> command) {
        return isFixed(CommandFormat.resultOf(command).raw(), 0);
    }

    private static boolean isFixed(Class<?> type, int depth) {
        if (type.isRecord()) {
            return depth < MAX_DEPTH
                    && Stream.of(type.getRecordComponents())
                            .map(RecordComponent::getType)
                            .allMatch(component -> isFixed(component, depth + 1));
        }
        return type.isPrimitive() || type.isEnum() || FIXED.contains(type);
    }
}
