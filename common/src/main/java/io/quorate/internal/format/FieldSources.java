package io.quorate.internal.format;

import io.quorate.internal.format.ClassFile.Member;
import io.quorate.internal.format.ClassFile.Step;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The methods from which the initial value of a field comes. It follows calls and other fields, but no parameters, local
 * variables or overriding methods, so a source that it does not find may still exist.
 */
final class FieldSources {
    private static final Pattern SHUFFLED = Pattern.compile(
            "java/util/((Set|Map)\\.(of|ofEntries|copyOf)|stream/Collectors\\.toUnmodifiable(Set|Map))");
    private static final Pattern HASHED = Pattern.compile(
            "java/util/((concurrent/Concurrent)?Hash(Set|Map)\\..*|stream/Collectors\\.(toSet|toMap|groupingBy))");
    private static final Pattern LISTED = Pattern.compile("java/util/(List\\.of|Arrays\\.asList|stream/Stream\\.of)");
    private static final Pattern OUTSIDE = Pattern.compile(String.join(
            "|",
            "java/lang/System\\.(currentTimeMillis|nanoTime|getenv|getProperty|getProperties)",
            "java/lang/(Long\\.getLong|Integer\\.getInteger|Boolean\\.getBoolean|ProcessHandle\\..*)",
            "java/lang/Runtime\\.(availableProcessors|maxMemory)",
            "java/time/(\\w+\\.now|(Clock|InstantSource)\\.(instant|millis)|ZoneId\\.systemDefault)",
            "java/util/(Properties\\.getProperty|UUID\\.randomUUID|Date\\.getTime|Calendar\\.getInstance)",
            "java/nio/file/Files\\.read.*|java/net/InetAddress\\.getLocalHost|com/typesafe/config/Config\\.get.*"));

    /** For a method, the members that it uses. For a field, those that are used just before it is assigned. */
    private final Map<Member, List<Member>> inputs = new HashMap<>();
    /** The steps that read a field, and so may add items to it. */
    private final Map<Member, List<Step>> readers = new HashMap<>();

    private final Set<Member> fields = new HashSet<>();

    /** Adds the constructors of a class, and its methods with these names. */
    void add(String owner, ClassFile file, Set<String> called) {
        Member inherited = new Member(file.supertypes().get(0), "<init>");
        for (Step step : file.steps()) {
            if (step.method().equals("<init>") || called.contains(step.method())) {
                listOf(inputs, new Member(owner, step.method())).addAll(step.used());
                step.used().forEach(used -> listOf(readers, used).add(step));
                step.field().ifPresent(field -> {
                    fields.add(field);
                    step.used().stream().filter(used -> !used.equals(inherited)).forEach(listOf(inputs, field)::add);
                });
            }
        }
    }

    private static <T> List<T> listOf(Map<Member, List<T>> all, Member member) {
        return all.computeIfAbsent(member, first -> new ArrayList<>());
    }

    /** True for a method such as {@code Set.of}, whose result has another order in each process. */
    static boolean shuffles(Member method) {
        return matches(SHUFFLED, method);
    }

    /** True if the value of a field comes from a clock, a setting or the machine. */
    boolean isFromOutside(Field field) {
        return has(OUTSIDE, of(field, false));
    }

    /** True if the items of a field come from a method such as {@code List.of}, and none from one that {@link #shuffles}. */
    boolean isListed(Field field) {
        return has(LISTED, of(field, false)) && !has(SHUFFLED, of(field, true));
    }

    /** True if the items of a field may come from a hash table. */
    boolean isHashed(Field field) {
        return has(HASHED, of(field, true));
    }

    private Set<Member> of(Field field, boolean withReaders) {
        List<Member> open = new ArrayList<>();
        open.add(new Member(field.getDeclaringClass().getName().replace('.', '/'), field.getName()));
        Set<Member> found = new HashSet<>();
        while (!open.isEmpty()) {
            Member next = open.remove(open.size() - 1);
            if (found.add(next)) {
                open.addAll(inputs.getOrDefault(next, List.of()));
                if (withReaders && fields.contains(next)) {
                    readers.getOrDefault(next, List.of()).forEach(step -> open.addAll(step.used()));
                }
            }
        }
        return found;
    }

    private static boolean has(Pattern methods, Set<Member> members) {
        return members.stream().anyMatch(one -> matches(methods, one));
    }

    private static boolean matches(Pattern methods, Member member) {
        return methods.matcher(member.owner() + "." + member.name()).matches();
    }
}
