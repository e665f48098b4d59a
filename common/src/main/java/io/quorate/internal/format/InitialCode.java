package io.quorate.internal.format;

import io.quorate.internal.format.ClassFile.Member;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The code that may run while an empty state is created: its supplier, its constructors, and the methods and static
 * initializers that these reach. The JDK and Quorate are left out, so that their upgrade is no edit of the application.
 *
 * @param checksum the checksum of all these class files
 * @param shuffles true if the code uses a collection whose order differs in each process, such as {@code Set.of}
 * @param sources tells what this code uses for each field
 */
record InitialCode(int checksum, boolean shuffles, FieldSources sources) {
    /** Limits the time of a start. The nearest classes come first. */
    private static final int MAX_CLASSES = 300;

    /** By the class of the supplier, and then that of the state. A simulation starts many replicas. */
    private static final ClassValue<ClassValue<InitialCode>> KNOWN = new ClassValue<>() {
        @Override
        protected ClassValue<InitialCode> computeValue(Class<?> supplier) {
            return new ClassValue<>() {
                @Override
                protected InitialCode computeValue(Class<?> state) {
                    return new Search(supplier, state).run();
                }
            };
        }
    };

    /** Synchronized, because replicas that start together would otherwise all run the same search. */
    static synchronized InitialCode of(Class<?> supplier, Class<?> state) {
        return KNOWN.get(supplier).get(state);
    }

    /** Follows a call to each method of that name in the classes that it has reached, because any of them may override it. */
    private static final class Search {
        private final Class<?> supplier;
        private final Class<?> state;
        private final Map<String, Optional<ClassFile>> classes = new LinkedHashMap<>();
        private final Set<String> called = new HashSet<>(Set.of("<clinit>"));
        private final Set<Member> seen = new HashSet<>();
        private final Deque<Member> open = new ArrayDeque<>();
        private int checksum;
        private int files;

        Search(Class<?> supplier, Class<?> state) {
            this.supplier = supplier;
            this.state = state;
        }

        InitialCode run() {
            add(List.of(new Member(pathOf(state), "<init>")));
            reach(pathOf(supplier).replaceFirst("\\$\\$Lambda.*", "")).ifPresent(this::addSupplier);
            while (!open.isEmpty()) {
                Member next = open.remove();
                reach(next.owner()).ifPresent(file -> add(file, next.name()));
                if (!next.name().equals("<init>") && called.add(next.name())) {
                    classes.values().forEach(file -> file.ifPresent(one -> add(one, next.name())));
                }
            }
            FieldSources sources = new FieldSources();
            classes.forEach((name, file) -> file.ifPresent(one -> sources.add(name, one, called)));
            return new InitialCode(checksum, seen.stream().anyMatch(FieldSources::shuffles), sources);
        }

        private static String pathOf(Class<?> type) {
            return type.getName().replace('.', '/');
        }

        /** Any method of its class may have computed the values that a supplier has captured. */
        private void addSupplier(ClassFile file) {
            add(file.handles());
            add(file, "get");
            if (supplier.getDeclaredFields().length > 0) {
                file.uses().keySet().stream().sorted().forEach(method -> add(file, method));
            }
        }

        private void add(ClassFile file, String method) {
            add(file.uses().getOrDefault(method, List.of()));
        }

        private void add(List<Member> members) {
            members.stream().filter(seen::add).forEach(open::add);
        }

        private Optional<ClassFile> reach(String name) {
            if (!classes.containsKey(name)) {
                Optional<ClassFile> found =
                        files < MAX_CLASSES && isOfApplication(name) ? read(name) : Optional.empty();
                classes.put(name, found);
                found.ifPresent(file -> {
                    file.supertypes().forEach(above -> add(List.of(new Member(above, "<clinit>"))));
                    file.uses().keySet().stream()
                            .filter(called::contains)
                            .sorted()
                            .forEach(method -> add(file, method));
                });
            }
            return classes.get(name);
        }

        /** The examples and extensions of Quorate are applications, too. */
        private boolean isOfApplication(String name) {
            String inPackage =
                    name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
            return name.startsWith("io/quorate/")
                    ? inPackage.equals(state.getPackageName()) || inPackage.equals(supplier.getPackageName())
                    : ClassLoader.getPlatformClassLoader().getResource(name + ".class") == null;
        }

        private Optional<ClassFile> read(String name) {
            Optional<ClassLoader> loader = Stream.of(supplier, state)
                    .flatMap(type -> Stream.ofNullable(type.getClassLoader()))
                    .filter(one -> one.getResource(name + ".class") != null)
                    .findFirst();
            if (loader.isEmpty()) {
                return Optional.empty();
            }
            try (InputStream in = loader.get().getResourceAsStream(name + ".class")) {
                byte[] bytes = in == null ? new byte[0] : in.readAllBytes();
                checksum = 31 * checksum + InitialValues.checksum(bytes);
                files++;
                return Optional.of(new ClassFile(bytes));
            } catch (IOException | IllegalArgumentException e) {
                return Optional.empty(); // The search cannot look into it.
            }
        }
    }
}
