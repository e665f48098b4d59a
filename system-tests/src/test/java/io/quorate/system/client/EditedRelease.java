package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.tools.ToolProvider;

/**
 * A release of a small application that sends and returns one value, in every kind of container.
 *
 * @param give returns the value of this release
 * @param take contains that value, and returns it as the node has read it, as text
 * @param ask answers like {@code give}
 * @param tell answers like {@code take}
 * @param await answers like {@code give}
 * @param count returns the number of applied commands
 * @param seen the text of the other release's value, as this one should read it; empty if it cannot
 */
public record EditedRelease(
        StateMachine<Object> machine,
        Command<Object, Object> give,
        Command<Object, String> take,
        Query<Object, Object> ask,
        Query<Object, String> tell,
        Query<Object, Optional<Object>> await,
        Query<Object, Long> count,
        Optional<String> seen) {
    private static final String TEMPLATE = """
            import io.quorate.api.*;
            import java.math.*;
            import java.time.*;
            import java.util.*;
            import io.quorate.system.client.EditedRelease;

            public class NAME implements java.util.function.Supplier<EditedRelease> {
                DECLARATIONS
                static class Shop { long applied; }
                sealed interface Any {}
                record One(TYPE value, long end) implements Any {}
                record Box<T>(T value, long end) {}
                record Nest(TYPE plain, List<TYPE> list, Map<String, TYPE> map, Optional<TYPE> optional, Any any,
                        Box<TYPE> box, One[] array, String end) {
                    static Nest of(TYPE value) {
                        return new Nest(value, List.of(value, value), Map.of("key", value), Optional.of(value),
                                new One(value, 1), new Box<>(value, 2), new One[] {new One(value, 3), new One(value, 4)}, "end");
                    }
                    public String toString() {
                        return List.of(plain, list, map, optional, any, box, List.of(array), end).toString();
                    }
                }
                static Nest own() { return Nest.of(VALUE); }
                record Give() implements Command<Shop, Nest> {
                    public Nest apply(Shop shop, Context context) { shop.applied++; return own(); }
                }
                record Take(Nest nest) implements Command<Shop, String> {
                    public String apply(Shop shop, Context context) { shop.applied++; return nest.toString(); }
                }
                record Ask() implements Query<Shop, Nest> { public Nest ask(Shop shop) { return own(); } }
                record Tell(Nest nest) implements Query<Shop, String> { public String ask(Shop shop) { return nest.toString(); } }
                record Await() implements Query<Shop, Optional<Nest>> {
                    public Optional<Nest> ask(Shop shop) { return Optional.of(own()); }
                }
                record Count() implements Query<Shop, Long> { public Long ask(Shop shop) { return shop.applied; } }
                static class Whole {}

                public EditedRelease get() {
                    StateMachine<Shop> shop = StateMachine.of(Shop::new)
                            .command(1, Give.class).command(2, Take.class)
                            .query(3, Ask.class).query(4, Tell.class).query(5, Await.class).query(6, Count.class)
                            .value(7, One.class).value(8, Box.class).value(9, Nest.class) NUMBERS;
                    TYPE seen = SEEN;
                    return new EditedRelease((StateMachine) MACHINE, (Command) new Give(), (Command) new Take(own()),
                            (Query) new Ask(), (Query) new Tell(own()), (Query) new Await(), (Query) new Count(),
                            Optional.ofNullable(seen).map(Nest::of).map(Nest::toString));
                }
            }
            """;

    /**
     * The Java code in which releases differ.
     *
     * @param numbers the calls that end the state machine
     * @param value an expression of the type
     * @param seen the value of the other release, as this one should read it; {@code null} if it cannot
     * @param machine makes the application from the state machine {@code shop}
     */
    record Source(String declarations, String numbers, String type, String value, String seen, String machine) {
        /** Begins a release whose value has the type {@code V}, with number 20. */
        static Source of(String declarations, String value, String seen) {
            return new Source(declarations, ".value(20, V.class)", "V", value, seen, "shop");
        }

        Source and(String more) {
            return new Source(declarations, numbers + more, type, value, seen, machine);
        }

        Source typed(String otherType, String otherNumbers) {
            return new Source(declarations, otherNumbers, otherType, value, seen, machine);
        }

        Source within(String otherMachine) {
            return new Source(declarations, numbers, type, value, seen, otherMachine);
        }

        private String text(String name) {
            String text = TEMPLATE;
            for (var gap : Map.of(
                            "NAME", name,
                            "DECLARATIONS", declarations,
                            "NUMBERS", numbers,
                            "TYPE", type,
                            "VALUE", value,
                            "SEEN", seen,
                            "MACHINE", machine)
                    .entrySet()) {
                text = text.replaceAll("\\b" + gap.getKey() + "\\b", gap.getValue());
            }
            return text;
        }
    }

    /** Compiles releases in a directory, all in one run of the compiler. */
    static List<EditedRelease> compile(List<Source> sources, Path directory)
            throws IOException, ReflectiveOperationException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        for (int i = 0; i < sources.size(); i++) {
            Path file = directory.resolve("Release" + i + ".java");
            arguments.add(
                    Files.writeString(file, sources.get(i).text("Release" + i)).toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        ClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, EditedRelease.class.getClassLoader());
        List<EditedRelease> releases = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            Object release = loader.loadClass("Release" + i).getConstructor().newInstance();
            releases.add((EditedRelease) ((Supplier<?>) release).get());
        }
        return releases;
    }
}
