package io.quorate.system.compatibility.programs;

import io.quorate.system.compatibility.Baseline;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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
 * The types that programs may use: the public ones outside {@code internal}, those that the documents offer, and all
 * that their signatures lead to.
 */
public final class PublishedTypes {
    /** The internal types that the documents offer to programs. */
    private static final Set<String> DOCUMENTED =
            Set.of("io.quorate.internal.admin.AdminClient", "io.quorate.internal.change.ChangeRequest");

    /** Methods that are public only because {@code cli} calls them. They may change. */
    private static final Set<String> FOR_CLI = Set.of("io.quorate.internal.config.ReplicaBuilder.directory");

    private static final Pattern TYPE_NAME = Pattern.compile("io\\.quorate(\\.[a-z]\\w*)*\\.[A-Z][\\w$]*");

    private final Build build;
    private final SortedMap<String, Class<?>> types = new TreeMap<>();
    private final SortedMap<String, String> internal = new TreeMap<>();
    private final Deque<Class<?>> unexplored = new ArrayDeque<>();

    PublishedTypes(Build build) {
        this.build = build;
        for (Artifact artifact : build.artifacts()) {
            artifact.classNames().stream()
                    .filter(name -> !name.contains("$") && (!isInternal(name) || DOCUMENTED.contains(name)))
                    .forEach(name -> add(name, "the documents"));
        }
        while (!unexplored.isEmpty()) {
            explore(unexplored.remove());
        }
    }

    /** Returns the binary names of the types that a release published. */
    public static Set<String> namesIn(Baseline release) throws IOException {
        try (Build build = Build.of(release)) {
            return Set.copyOf(new PublishedTypes(build).types.keySet());
        }
    }

    List<Class<?>> all() {
        return List.copyOf(types.values());
    }

    /** Returns the names of the internal types, each with a place that offers it. */
    Map<String, String> internal() {
        return internal;
    }

    /** Tells whether a type belongs to the artifacts although programs cannot rely on its name. */
    boolean hides(String name) {
        return !types.containsKey(name) && build.classFile(name).isPresent();
    }

    public static boolean isForCli(String type, String member) {
        return FOR_CLI.contains(type + "." + member);
    }

    static boolean isAccessible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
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

    private static boolean isInternal(String name) {
        return name.contains(".internal.");
    }

    private void add(String name, String place) {
        if (types.containsKey(name)) {
            return;
        }
        build.type(name).filter(type -> isAccessible(type.getModifiers())).ifPresent(type -> {
            types.put(name, type);
            unexplored.add(type);
            if (isInternal(name)) {
                internal.put(name, place);
            }
        });
    }

    private void explore(Class<?> type) {
        for (Class<?> owner : hierarchy(type)) {
            // An internal type does not offer its supertypes: they would freeze the requests on the wire.
            if (!isInternal(type.getName())) {
                Stream.concat(Stream.ofNullable(owner.getGenericSuperclass()), Stream.of(owner.getGenericInterfaces()))
                        .map(Type::getTypeName)
                        .forEach(supertype -> addAll(supertype, "the supertypes of " + type.getName()));
            }
            if (owner == type || !isInternal(owner.getName())) {
                Stream.of(owner.getDeclaredClasses()).forEach(nested -> add(nested.getName(), type.getName()));
                exploreMembers(type, owner.getDeclaredMethods());
                exploreMembers(type, owner.getDeclaredFields());
            }
        }
        addAll(type.toGenericString(), "the type parameters of " + type.getName());
        exploreMembers(type, type.getDeclaredConstructors());
    }

    private void exploreMembers(Class<?> type, Member[] members) {
        for (Member member : members) {
            if (isAccessible(member.getModifiers())
                    && !member.isSynthetic()
                    && !isForCli(type.getName(), member.getName())) {
                addAll(declaration(member), declaration(member));
            }
        }
    }

    /** Reads the names from the text of a signature, which includes type arguments, bounds and exceptions. */
    private void addAll(String signature, String place) {
        TYPE_NAME.matcher(signature).results().map(MatchResult::group).forEach(name -> add(name, place));
    }
}
