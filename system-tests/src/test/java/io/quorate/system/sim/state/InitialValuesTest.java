package io.quorate.system.sim.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.Application;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.shape.ShapeDoubts;
import io.quorate.internal.shape.ShapeEdits;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tells an edited initial value from one that comes from a setting, wherever its code lies. Each release is compiled. */
@Tag("slow")
class InitialValuesTest {
    private static final String SETTING = "initial-values-test";
    private static final String SOURCE = """
            import io.quorate.api.*;
            import java.util.*;
            import java.util.function.*;

            public class Main {
                public static StateMachine<?> machine() {
                    long captured = Computed.value();
                    return StateMachine.of(() -> new Bank(101, captured)).value(1, Terms.class);
                }
            }
            class Bank extends Base {
                long given, captured;
                Terms terms = Terms.DEFAULT;
                long far = Near.value();
                long overridden = Plans.USUAL.fee();
                long referenced = Near.SOURCE.getAsLong();
                long set = Long.getLong("initial-values-test", 0);
                final List<String> listed = new ArrayList<>(Near.names());
                final Set<String> linked = new LinkedHashSet<>(List.of("a", "b"));
                final LinkedHashMap<String, Long> mapped = Near.fees();
                Bank(long given, long captured) { this.given = given; this.captured = captured; }
                Object later() { return Set.of(Unrelated.value()); }
            }
            class Base { long inherited = Inherited.value(); }
            record Terms(long welcome) { static final Terms DEFAULT = new Terms(102); }
            class Near {
                static final LongSupplier SOURCE = Referenced::value;
                static long value() { return Far.value(); }
                static List<String> names() { return List.of("north", "south"); }
                static LinkedHashMap<String, Long> fees() {
                    var fees = new LinkedHashMap<String, Long>();
                    for (String name : List.of("x", "y")) fees.put(name, 1L);
                    return fees;
                }
            }
            interface Plan { long fee(); }
            class Plans { static final Plan USUAL = new Cheap(); }
            class Cheap implements Plan { public long fee() { return Fee.value(); } }
            class Far { static long value() { return 103; } }
            class Fee { static long value() { return 104; } }
            class Referenced { static long value() { return 105; } }
            class Computed { static long value() { return 106; } }
            class Inherited { static long value() { return 107; } }
            class Unrelated { static long value() { return 108; } }
            """;

    @TempDir
    private static Path directory;

    private static Path released;
    private static Shape stored;

    @BeforeAll
    static void runTheFirstRelease() throws Exception {
        released = compile(SOURCE);
        stored = Shape.parse(Shape.NONE.running(shape(released)).text());
    }

    @AfterEach
    void clearTheSetting() {
        System.clearProperty(SETTING);
    }

    private static Path compile(String source) throws IOException {
        Path classes = Files.createTempDirectory(directory, "release");
        String file = Files.writeString(classes.resolve("Main.java"), source).toString();
        String path = System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", path, file))
                .isZero();
        return classes;
    }

    private static Shape shape(Path classes) throws IOException, ReflectiveOperationException {
        URL[] urls = {classes.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(urls, InitialValuesTest.class.getClassLoader())) {
            Object machine = loader.loadClass("Main").getMethod("machine").invoke(null);
            return new Application<>((StateMachine<?>) machine).shape();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            given      | 101              | 250
            terms      | 102              | 250
            far        | 103              | 250
            overridden | 104              | 250
            referenced | 105              | 250
            captured   | 106              | 250
            inherited  | 107              | 250
            listed     | "north", "south" | "south", "north"
            linked     | "a", "b"         | "b", "a"
            mapped     | "x", "y"         | "y", "x"
            """)
    void anEditIsRefusedAtTheStartByMembersAndInTheBuild(String field, String before, String after) throws Exception {
        Shape edited = shape(compile(SOURCE.replace(before, after)));
        String refusal = "field " + field + " of the state: ";
        assertThat(ShapeEdits.ofDirectory(stored, edited).line()).startsWith(refusal);
        assertThat(ShapeEdits.ofMember(stored, edited).line()).startsWith(refusal);
        assertThat(ShapeEdits.ofSuccessor(stored.withoutCode(), edited.withoutCode())
                        .line())
                .startsWith(refusal);
    }

    private static void assertStartsWithAWarning(Shape before, Shape release) {
        assertThat(ShapeEdits.ofDirectory(before, release).line()).isEmpty();
        assertThat(ShapeDoubts.of(before, release)).singleElement().asString().startsWith("field set ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Long.getLong("initial-values-test", 0)
            Settings.read()
            Settings.READ
            """)
    void aSettingStaysAWarningWhenAnotherClassChanges(String initializer) throws Exception {
        String source = SOURCE.replace("Long.getLong(\"initial-values-test\", 0)", initializer)
                        .replace("return 103;", "return Settings.FIXED;")
                + """
                class Settings {
                    static final long READ = read();
                    static final long FIXED = Long.valueOf(103);
                    static long read() { return Long.parseLong(System.getProperty("initial-values-test", "0")); }
                }
                """;
        Shape before = Shape.NONE.running(shape(compile(source)));
        Shape unmarked = Shape.parse(before.text().replace(" v3 ", " v1 "));
        System.setProperty(SETTING, "5");
        Shape release = shape(compile(source.replace("class Far {", "class Far { int added;")));
        assertStartsWithAWarning(before, release);
        assertStartsWithAWarning(unmarked, release);
        assertThat(ShapeEdits.ofMember(before, release).line()).isEmpty();
        assertThat(ShapeEdits.ofDirectory(before, shape(compile(source.replace("103", "250"))))
                        .line())
                .startsWith("field far ")
                .doesNotContain("field set ");
    }

    @Test
    void aSettingIsRefusedWhenTheClassOfItsFieldChanges() throws Exception {
        Shape edited = shape(compile(SOURCE.replace("test\", 0)", "test\", 1)")));
        assertThat(ShapeEdits.ofDirectory(stored, edited).line()).startsWith("field set ");
    }

    @Test
    void anotherSettingIsAWarningUnlessTheCodeOfTheEmptyStateHasChangedToo() throws Exception {
        System.setProperty(SETTING, "5");
        assertStartsWithAWarning(stored, shape(released));
        assertStartsWithAWarning(stored, shape(compile(SOURCE.replace("108", "250"))));
    }

    @Test
    void aDirectoryWithoutOrdersAndCodeOpens() throws Exception {
        Shape earlier = Shape.parse(stored.text()
                .lines()
                .filter(line -> !line.contains("-order ") && !line.contains("-code "))
                .collect(Collectors.joining("\n")));
        assertThat(earlier.text()).isNotEqualTo(stored.text());
        System.setProperty(SETTING, "5");
        assertStartsWithAWarning(earlier, shape(released));
        assertThat(earlier.hasRun(shape(released))).isTrue();
    }

    @Test
    void theOrderOfASetThatDiffersInEachProcessIsNotCompared() throws Exception {
        Shape shuffled = shape(compile(SOURCE.replace("List.of(\"a\"", "Set.of(\"a\"")));
        assertThat(shuffled.text()).contains("listed.initial-order").doesNotContain("linked.initial-order");
    }
}
