package io.quorate.system.compatibility.programs;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The documented types and members of a build, which the first promise covers.
 *
 * <ol>
 *   <li>A public type outside {@code internal} is documented if the {@link Manual} shows it. So are {@code AdminClient}
 *       and {@code ChangeRequest}.
 *   <li>A documented type's public member or nested type is documented if the manual has its name as a word.
 *       Constructors, interface methods, abstract and protected members, record components and enum constants always are.
 *   <li>Outside {@code internal}, a member whose signature names an internal type never is.
 *   <li>Nor is a type or member with the Javadoc tag {@code hidden}.
 *   <li>Public supertypes, permitted subtypes and the types in documented signatures are documented too.
 * </ol>
 */
final class PublishedTypes {
    private static final Set<String> DOCUMENTED_INTERNALS =
            Set.of("io.quorate.internal.admin.AdminClient", "io.quorate.internal.change.ChangeRequest");

    private static final Pattern TYPE_NAME = Pattern.compile("io\\.quorate(\\.[a-z]\\w*)*\\.[A-Z][\\w$]*");

    private final Build build;
    private final Manual manual;
    private final SortedMap<String, Class<?>> types = new TreeMap<>();
    private final Map<Member, List<String>> exposedInternals = new LinkedHashMap<>();
    private final Deque<Class<?>> unexplored = new ArrayDeque<>();

    PublishedTypes(Build build, Manual manual) {
        this.build = build;
        this.manual = manual;
        for (Artifact artifact : build.artifacts()) {
            artifact.classNames().stream()
                    .filter(name -> !name.contains("$"))
                    .filter(name -> isInternal(name) ? DOCUMENTED_INTERNALS.contains(name) : manual.showsType(name))
                    .forEach(this::add);
        }
        while (!unexplored.isEmpty()) {
            explore(unexplored.remove());
        }
    }

    List<Class<?>> all() {
        return List.copyOf(types.values());
    }

    /** Returns the accessible members of documented types outside {@code internal} that name internal types, with those types. */
    Map<Member, List<String>> exposedInternals() {
        return exposedInternals;
    }

    /** Tells whether a type belongs to the artifacts although programs cannot rely on its name. */
    boolean hides(String name) {
        return !types.containsKey(name) && build.classFile(name).isPresent();
    }

    /** Tells whether a member that a documented type declares or inherits is documented. */
    boolean documents(Class<?> type, Member member) {
        return isAccessible(member.getModifiers())
                && !member.isSynthetic()
                && !manual.hidden().contains(member)
                && (isAlwaysDocumented(member) || manual.showsMember(type, member.getName()))
                && internalsIn(type, member).isEmpty();
    }

    static boolean isAccessible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    static List<Member> declaredMembers(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
                .flatMap(Stream::of)
                .toList();
    }

    /** Returns the declaration of a field, a method or a constructor, with its generic types. */
    static String declaration(Member member) {
        return member instanceof Field field ? field.toGenericString() : ((Executable) member).toGenericString();
    }

    /** Returns a type and all its supertypes, the superclasses before the interfaces. */
    static Set<Class<?>> hierarchy(Class<?> type) {
        List<Class<?>> all = new ArrayList<>();
        for (Class<?> next = type; next != null; next = next.getSuperclass()) {
            all.add(next);
        }
        for (int i = 0; i < all.size(); i++) {
            all.addAll(List.of(all.get(i).getInterfaces()));
        }
        return new LinkedHashSet<>(all);
    }

    private static boolean isAlwaysDocumented(Member member) {
        Class<?> owner = member.getDeclaringClass();
        return member instanceof Constructor
                || (member instanceof Method && owner.isInterface())
                || Modifier.isAbstract(member.getModifiers())
                || Modifier.isProtected(member.getModifiers())
                || (member instanceof Field field && field.isEnumConstant())
                || (owner.isRecord()
                        && Stream.of(owner.getRecordComponents())
                                .anyMatch(component -> component.getAccessor().equals(member)));
    }

    static boolean isInternal(String name) {
        return name.contains(".internal.");
    }

    private static List<String> internalsIn(Class<?> type, Member member) {
        return isInternal(type.getName())
                ? List.of()
                : namesIn(signature(member)).filter(PublishedTypes::isInternal).toList();
    }

    /** Returns the declaration without the name of the declaring class, which may be a hidden supertype. */
    private static String signature(Member member) {
        return declaration(member).replace(member.getDeclaringClass().getName() + "." + member.getName(), "");
    }

    /** Reads the names from the text of a signature, which includes type arguments, bounds and exceptions. */
    private static Stream<String> namesIn(String signature) {
        return TYPE_NAME.matcher(signature).results().map(MatchResult::group);
    }

    private void add(String name) {
        if (!types.containsKey(name)) {
            build.type(name)
                    .filter(type -> isAccessible(type.getModifiers())
                            && !manual.hidden().contains(type))
                    .ifPresent(type -> {
                        types.put(name, type);
                        unexplored.add(type);
                    });
        }
    }

    private void explore(Class<?> type) {
        namesIn(type.toGenericString()).forEach(this::add);
        Stream.concat(
                        Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Stream::of),
                        Stream.ofNullable(type.getDeclaringClass()))
                .forEach(related -> add(related.getName()));
        for (Class<?> owner : hierarchy(type)) {
            // An internal type does not offer its supertypes: they would freeze the requests on the wire.
            if (!isInternal(type.getName())) {
                Stream.concat(Stream.ofNullable(owner.getGenericSuperclass()), Stream.of(owner.getGenericInterfaces()))
                        .map(Type::getTypeName)
                        .flatMap(PublishedTypes::namesIn)
                        .forEach(this::add);
            }
            if (owner == type || !isInternal(owner.getName())) {
                exploreMembers(type, owner);
            }
        }
    }

    private void exploreMembers(Class<?> type, Class<?> owner) {
        for (Class<?> nested : owner.getDeclaredClasses()) {
            if (Modifier.isProtected(nested.getModifiers()) || manual.showsMember(type, nested.getSimpleName())) {
                add(nested.getName());
            }
        }
        for (Member member : declaredMembers(owner)) {
            if (isAccessible(member.getModifiers()) && (owner == type || !(member instanceof Constructor))) {
                if (!internalsIn(type, member).isEmpty()) {
                    exposedInternals.put(member, internalsIn(type, member));
                }
                if (documents(type, member)) {
                    namesIn(signature(member)).forEach(this::add);
                }
            }
        }
    }
}
