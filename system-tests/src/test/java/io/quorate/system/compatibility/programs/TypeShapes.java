package io.quorate.system.compatibility.programs;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the breaking changes of a type that japicmp misses.
 *
 * <ul>
 *   <li>Record components and permitted subtypes, on which patterns and exhaustive switches depend.
 *   <li>Generic types, which japicmp compares only in part.
 *   <li>Inherited members. The contracts of the testkit get most of theirs from classes that are not public.
 * </ul>
 */
final class TypeShapes {
    private static final int RELIED_ON = Modifier.PUBLIC | Modifier.PROTECTED | Modifier.STATIC | Modifier.FINAL;

    private static final String MODIFIERS =
            "public|protected|abstract|default|static|final|transient|volatile|synchronized|native";

    private TypeShapes() {}

    static List<String> breaks(Class<?> before, Class<?> now, PublishedTypes published) {
        List<String> breaks = new ArrayList<>();
        if (before.isRecord() && !components(before).equals(components(now))) {
            breaks.add("record components changed from " + components(before) + " to " + components(now));
        }
        if (!permitted(before).equals(permitted(now)) && !Modifier.isFinal(before.getModifiers())) {
            breaks.add("permitted subtypes changed from " + permitted(before) + " to " + permitted(now));
        }
        Predicate<Member> documented = member -> published.documents(before, member);
        Map<String, String> generics = generics(now, member -> !member.isSynthetic());
        generics(before, documented).forEach((erased, generic) -> {
            if (!generics.getOrDefault(erased, generic).equals(generic)) {
                breaks.add("generics changed from " + generic + " to " + generics.get(erased));
            }
        });
        Set<String> lost = members(
                before,
                documented.and(
                        member -> published.hides(member.getDeclaringClass().getName())));
        lost.removeAll(members(now, member -> true));
        lost.forEach(member -> breaks.add("inherited member removed or changed: " + member));
        if (isExtensible(before)) {
            Set<String> demanded = abstractMethods(now, owner -> owner != now);
            demanded.removeAll(abstractMethods(before, owner -> true));
            demanded.forEach(method -> breaks.add("abstract method added in a supertype: " + method));
        }
        Set<String> supertypes = supertypes(before);
        supertypes.removeIf(supertype -> published.hides(supertype.replaceAll("<.*", "")));
        supertypes.removeAll(supertypes(now));
        supertypes.forEach(supertype -> breaks.add("supertype removed or changed: " + supertype));
        return breaks.stream().map(change -> before.getName() + ": " + change).toList();
    }

    private static List<String> components(Class<?> type) {
        return Stream.ofNullable(type.getRecordComponents())
                .flatMap(Stream::of)
                .map(RecordComponent::getName)
                .toList();
    }

    /** An enum whose constants have bodies is sealed, but no program sees its subtypes. */
    private static List<String> permitted(Class<?> type) {
        return type.isSealed() && !type.isEnum()
                ? Stream.of(type.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .sorted()
                        .toList()
                : List.of();
    }

    /** Returns the generic declarations of a type and its members, by their erased ones. */
    private static Map<String, String> generics(Class<?> type, Predicate<Member> chosen) {
        Map<String, String> generics = new TreeMap<>();
        generics.put(type.getName(), type.toGenericString().replaceAll("^[^<]*", ""));
        PublishedTypes.declaredMembers(type).stream()
                .filter(chosen)
                .forEach(member -> generics.put(types(member.toString()), types(PublishedTypes.declaration(member))));
        return generics;
    }

    /** Removes the modifiers and the exceptions, which japicmp judges. */
    private static String types(String declaration) {
        return declaration.replaceAll("^((" + MODIFIERS + ") )+| throws .*", "");
    }

    private static boolean isExtensible(Class<?> type) {
        return !type.isSealed()
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors())
                                .anyMatch(constructor -> PublishedTypes.isAccessible(constructor.getModifiers())));
    }

    private static Set<String> supertypes(Class<?> type) {
        return PublishedTypes.hierarchy(type).stream()
                .flatMap(owner -> Stream.concat(
                        Stream.ofNullable(owner.getGenericSuperclass()), Stream.of(owner.getGenericInterfaces())))
                .map(Type::getTypeName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> members(Class<?> type, Predicate<Member> chosen) {
        Set<String> members = new TreeSet<>();
        for (Method method : methods(type)) {
            if (chosen.test(method)) {
                members.add(Modifier.toString(method.getModifiers() & RELIED_ON) + " "
                        + method.getGenericReturnType().getTypeName() + " " + method.getName()
                        + names(method.getGenericParameterTypes()) + " throws "
                        + names(method.getGenericExceptionTypes()));
            }
        }
        for (Class<?> owner : PublishedTypes.hierarchy(type)) {
            for (Field field : owner.getDeclaredFields()) {
                if (chosen.test(field)) {
                    members.add(Modifier.toString(field.getModifiers() & RELIED_ON) + " "
                            + field.getGenericType().getTypeName() + " " + field.getName());
                }
            }
        }
        return members;
    }

    private static Set<String> abstractMethods(Class<?> type, Predicate<Class<?>> owners) {
        return methods(type).stream()
                .filter(method -> Modifier.isAbstract(method.getModifiers()) && owners.test(method.getDeclaringClass()))
                .map(TypeShapes::signature)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the declared and the inherited methods, without the overridden ones. */
    private static Collection<Method> methods(Class<?> type) {
        Map<String, Method> methods = new LinkedHashMap<>();
        PublishedTypes.hierarchy(type).stream()
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                .filter(method -> !method.isSynthetic())
                .forEach(method -> methods.putIfAbsent(signature(method), method));
        return methods.values();
    }

    private static String signature(Method method) {
        return method.getName() + names(method.getParameterTypes());
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", ", "(", ")"));
    }
}
