package io.quorate.internal.format;

import io.quorate.api.Command;
import io.quorate.api.Query;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Tells a developer what to write instead of a type that has no format. */
final class TypeAdvice {
    static final String FOR_LOCKS =
            "declare a lock as transient (@Transient in Kotlin), or remove it, because only one thread uses the state";

    private TypeAdvice() {}

    /** Returns the whole message for a type at a place, which may be the command itself. */
    static String at(String place, Class<?> type) {
        boolean isPlainCommand = place.equals("command " + type.getName())
                && !(type.isRecord()
                        || type.isEnum()
                        || Kotlin.wrote(type)
                        || Modifier.isAbstract(type.getModifiers()));
        return isPlainCommand
                ? place + " is not a record. Make it one, or register it with a codec: .command(NUMBER, "
                        + literal(type) + ", CODEC)"
                : place + " has the type " + type.getTypeName() + ", " + of(type);
    }

    /** Returns the end of a sentence that begins with "PLACE has the type NAME, ". */
    static String of(Class<?> type) {
        if (type.isRecord() || type.isEnum() || Kotlin.singleton(type).isPresent()) {
            return "which has no number: add .value(NUMBER, " + literal(type) + ") to the state machine";
        }
        if (type.getPackageName().equals("java.util.concurrent.locks") || type == Semaphore.class) {
            return "which holds no data: " + FOR_LOCKS;
        }
        return ofKotlin(type).orElseGet(() -> ofClass(type));
    }

    /** Returns the remedy for a nested collection with a comparator. A library's collection may have one even for the natural order. */
    static String forComparator(Class<?> collection) {
        return (collection.getName().startsWith("java.")
                        ? "Remove the comparator"
                        : "Use addAll or putAll to copy it into a JDK collection without a comparator")
                + ", and let the elements or keys implement Comparable";
    }

    private static Optional<String> ofKotlin(Class<?> type) {
        return switch (type.getName()) {
            case "kotlin.Lazy" ->
                Optional.of("which cannot be stored: compute the property with get() = instead of by"
                        + " lazy. In the state class itself, you can mark it with @delegate:Transient if its value never"
                        + " depends on stored fields");
            case "kotlin.Pair", "kotlin.Triple" ->
                Optional.of("which is no record: declare a @JvmRecord data class of"
                        + " your own instead, and add it with .value(NUMBER, CLASS)");
            case "kotlin.collections.ArrayDeque" -> Optional.of("which is not of the JDK: import java.util.ArrayDeque");
            default ->
                Kotlin.changingProperty(type)
                        .map(name -> "an object whose property " + name + " can change, but is not stored: move the"
                                + " property into the state, or write a @JvmRecord data class instead of the object");
        };
    }

    private static String ofClass(Class<?> type) {
        boolean isOwn = !isOfLibrary(type);
        if (!isOwn && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))) {
            return "which has no defined order: declare a "
                    + (Map.class.isAssignableFrom(type)
                            ? "TreeMap or LinkedHashMap"
                            : "List, ArrayDeque, TreeSet or LinkedHashSet");
        }
        if (Modifier.isAbstract(type.getModifiers()) && isOwn) {
            return "but the state machine contains no class of this type: add each with .value(NUMBER, CLASS)"
                    + withCodec(type);
        }
        return (canBePlain(type)
                        ? "which has no number: add .value(NUMBER, " + literal(type) + ") to store it field by field."
                                + " Alternatively, "
                        : "which is neither a record nor an enum: ")
                + (isOwn ? asRecord(type) + ", or " : "")
                + "store it as a String, a number or a record with .value(NUMBER, " + literal(type)
                + ", STORED_CLASS, TO_STORED, FROM_STORED)" + (isOwn ? withCodec(type) : "");
    }

    private static boolean canBePlain(Class<?> type) {
        return PlainClass.fits(type)
                && PlainClass.problem(type).isEmpty()
                && !Command.class.isAssignableFrom(type)
                && !Query.class.isAssignableFrom(type);
    }

    private static String withCodec(Class<?> type) {
        return ". For a class with an encoding of its own, such as one of protobuf, write a Codec and add ."
                + (Command.class.isAssignableFrom(type) ? "command" : "value") + "(NUMBER, " + literal(type)
                + ", CODEC)";
    }

    private static String asRecord(Class<?> type) {
        String add = " and add .value(NUMBER, " + literal(type) + ") unless it has a number";
        if (!Kotlin.wrote(type)) {
            return "write it as a record" + add;
        }
        if (!hasData(type)) {
            return "write it as data object " + type.getSimpleName() + add; // A data class needs a property.
        }
        return "write it as @JvmRecord data class " + type.getSimpleName() + " with only val properties"
                + (type.getSuperclass() == Object.class ? "" : ", make its superclass an interface,") + add;
    }

    private static boolean hasData(Class<?> type) {
        return Reflection.lineage(type).stream()
                .flatMap(one -> Arrays.stream(one.getDeclaredFields()))
                .anyMatch(field -> !Modifier.isStatic(field.getModifiers()));
    }

    /** Returns the expression for a class in the language of that class. */
    static String literal(Class<?> type) {
        return type.getSimpleName() + (Kotlin.wrote(type) ? "::class.java" : ".class");
    }

    /** True for the classes of the JDK and of Kotlin, which a developer cannot rewrite. */
    static boolean isOfLibrary(Class<?> type) {
        return type.getPackageName().startsWith("java.") || type.getName().startsWith("kotlin.");
    }
}
