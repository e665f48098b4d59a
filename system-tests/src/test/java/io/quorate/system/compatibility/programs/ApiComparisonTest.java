package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.system.Pom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows on small libraries that the comparison finds each kind of break of a documented name, and nothing else. */
@Tag("slow")
class ApiComparisonTest {
    private static final String HIDDEN = "package io.quorate.internal.x; public class Hidden {}";

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            public static class T {}                      | static class T {}                             | T: class less accessible
            public static class T {}                      | ''                                            | T: class removed
            public static class T {}                      | public static final class T {}                | T: class now not extendable
            public void m(int a) {}                       | public void m(long a) {}                      | m(int): method removed
            protected void m() {}                         | void m() {}                                   | m(): method less accessible
            public void m() {}                            | public void m() throws Exception {}           | m(): method now throws checked
            public List<String> m() { return null; }      | public List<Long> m() { return null; }        | generics changed
            public void m(List<List<String>> a) {}        | public void m(List<List<Long>> a) {}          | generics changed
            public void m(List<? extends Number> a) {}    | public void m(List<Number> a) {}              | generics changed
            public <A> void m(List<A> a) {}               | public <A extends Number> void m(List<A> a) {} | generic
            public <A, B> A m(A a, B b) { return a; }     | public <A, B> B m(A a, B b) { return b; }     | generic
            public Api(List<String> a) {}                 | public Api(List<Long> a) {}                   | generics changed
            public List<String> f;                        | public List<Long> f;                          | generics changed
            public static class T<A> {}                   | public static class T<A, B> {}                | generic
            public static class T<A> {}                   | public static class T<A extends Number> {}    | generic
            public void m() throws Exception {}           | public void m() {}                            | no longer throws
            public void m(int... a) {}                    | public void m(int[] a) {}                     | no longer varargs
            public Api() {}                               | public Api(int a) {}                          | Api(): constructor removed
            public interface T {}                         | public interface T { void m(); }              | m(): method added to interface
            public interface T { default void m() {} }    | public interface T { void m(); }              | m(): method now abstract
            public abstract static class T {}             | public abstract static class T { abstract void m(); } | m(): method abstract added
            public interface T {}                         | public interface T extends Runnable {}        | added in a supertype: run()
            public enum T { A, B }                        | public enum T { A }                           | T#B: field removed
            public static final int MAX = 1;              | public static final int MAX = 2;              | MAX: constant changed from 1 to 2
            public record T(int a, int b) {}              | public record T(int b, int a) {}              | from [a, b] to [b, a]
            public interface T {}                         | public sealed interface T {} record A() implements T {} | from [] to [A]
            public sealed interface T {} record A() implements T {} | public sealed interface T {} record A() implements T {} record B() implements T {} | from [A] to [A, B]
            public interface T extends Comparable<T> {}   | public interface T { int compareTo(T t); }    | supertype removed or changed: java.lang.Comparable
            static class B { protected void m() {} } public static class T extends B {} | static class B {} public static class T extends B {} | inherited member removed or changed: protected void m()
            abstract static class B {} public abstract static class T extends B {} | abstract static class B { protected abstract void m(); } public abstract static class T extends B {} | added in a supertype: m()
            """)
    void aBreakingChangeIsReportedWithItsMember(String before, String now, String report) throws IOException {
        assertThat(breaks(before, now)).anySatisfy(line -> assertThat(line).contains("io.quorate.x.Api", report));
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', textBlock = """
            public void m() {}            | @Deprecated public void m() {} public void m(int a) {} public static class T {}
            void m() {} static class T {} | ''
            public interface T {}         | public interface T { default void m() {} static void s() {} }
            public enum T { A }           | public enum T { B {}, A }
            public sealed interface T {} record A(int a) implements T {} | public sealed interface T { int a(); } record A(int a) implements T {}
            static class B { public void m() {} } public static class T extends B {} | static class C { public void m() {} } public static class T extends C {}
            """)
    void anAdditionOrAHiddenChangeIsAccepted(String before, String now) throws IOException {
        assertThat(breaks(before, now)).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            public void other() {}                                        | ''
            public static final int OTHER = 1;                            | ''
            public static class Other {}                                  | ''
            public List<String> other() { return null; }                  | public List<Long> other() { return null; }
            static class B { public void other() {} } public static class T extends B {} | static class B {} public static class T extends B {}
            public void m(io.quorate.internal.x.Hidden hidden) {}         | ''
            """)
    void anUndocumentedMemberMayChange(String before, String now) throws IOException {
        assertThat(breaks(before, now)).isEmpty();
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
            protected void other() {}                                | ''                                | other(): method removed
            public interface T { default void other() {} }           | public interface T {}             | other(): method removed
            public abstract static class T { public abstract void other(); } | public abstract static class T {} | other(): method removed
            public record T(int other) {}                            | public record T(int renamed) {}   | other(): method removed
            public static class T { public T(int[] a, T... b) {} }   | public static class T {}          | T[]): constructor removed
            public static class O {} public List<O[]> m() { return null; } | public static final class O {} public List<O[]> m() { return null; } | O: class now not extendable
            public static class O {} public static class T extends O {} | static class O {} public static class T extends O {} | O: class less accessible
            public sealed interface T {} public record O() implements T {} | public sealed interface T {} record O() implements T {} | O: class less accessible
            """)
    void someNamesAreDocumentedWithoutAMention(String before, String now, String report) throws IOException {
        assertThat(breaks(before, now)).anySatisfy(line -> assertThat(line).contains("io.quorate.x.Api", report));
    }

    @ParameterizedTest(name = "{1} in {0}")
    @CsvSource(delimiter = '|', textBlock = """
            docs/page.md           | Call `Api.m`.                                  | true
            docs/page.md           | ~~~\\nApi.m\\n~~~                              | true
            docs/page.md           | Call\\n\\n    Api.m                            | true
            docs/page.md           | [`m`](Api.html)                                | true
            docs/page.md           | [the source](../module/Linked.java)            | true
            docs/page.md           | <!-- source: module/Linked.java#region -->     | true
            examples/Example.kt    | import io.quorate.x.Api\\nm()                  | true
            testkit/src/main/java/io/quorate/testkit/package-info.java | <td>{@link io.quorate.x} | true
            docs/page.md           | Call Api.m, or `Apis.m`.                       | false
            docs/internals/page.md | Call `Api.m`.                                  | false
            CHANGELOG.md           | Call `Api.m`.                                  | false
            examples/Example.java  | Api.m();                                       | false
            module/Other.java      | import io.quorate.x.Api;\\nm();                | false
            """)
    void onlyCodeInPagesAndExamplesDocumentsAName(String file, String text, boolean documents) throws IOException {
        Manual manual = manual(
                Map.of(file, text.translateEscapes(), "module/Linked.java", "import static io.quorate.x.Api.m;"));
        try (Build release = compile("public void m() {}", "");
                Build present = compile("", "")) {
            assertThat(ApiComparison.breaks(release, manual, present)).hasSize(documents ? 1 : 0);
        }
    }

    @Test
    void anInternalTypeInASignatureIsExposedButNotDocumented() throws IOException {
        try (Build build =
                compile("public List<? extends io.quorate.internal.x.Hidden[]> m() { return null; }", HIDDEN)) {
            PublishedTypes published = new PublishedTypes(build, manual());

            assertThat(published.exposedInternals().values()).containsExactly(List.of("io.quorate.internal.x.Hidden"));
            assertThat(published.hides("io.quorate.internal.x.Hidden")).isTrue();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            /** @hidden */ public void m(java.util.Map<String, List<Long>> a, int... b) {} | 0
            /** @hidden */ public Api(int a) {} Api() {}                                   | 0
            /** @hidden */ public int f = 1;                                               | 0
            /** @hidden */ public record T(int a) {}                                       | 0
            /** @hidden */ public void m(int a) {} public void m(long a) {}                | 1
            """)
    void aHiddenNameIsNotDocumentedAlthoughAPageHasItsWord(String members, int breaks) throws IOException {
        Manual manual = manual(Map.of(
                "README.md", "Use `Api`, `T`, `m` and `f`.", "module/src/main/java/io/quorate/x/Api.java", members));
        try (Build release = compile(members, "");
                Build present = compile("", "")) {
            assertThat(ApiComparison.breaks(release, manual, present)).hasSize(breaks);
        }
    }

    @Test
    void aMissingLibraryFailsTheComparison() throws IOException {
        try (Build build = compile("public static class T extends io.quorate.internal.x.Hidden {}", HIDDEN)) {
            Files.delete(build.classPath().get(0).resolve(Artifact.fileOf("io.quorate.internal.x.Hidden")));

            assertThatThrownBy(() -> ApiComparison.breaks(build, manual(), build))
                    .hasMessageContaining("io/quorate/internal/x/Hidden");
        }
    }

    @Test
    void aLostModuleNameServiceOrDependencyIsReported() throws IOException {
        String runtime = "<dependencies><dependency><groupId>io.quorate</groupId><artifactId>runtime</artifactId>"
                + "<scope>%s</scope></dependency></dependencies>";
        Map<String, byte[]> services = Map.of("META-INF/services/S", new byte[] {'P'});
        Artifact before = new Artifact(pom(String.format(Locale.ROOT, runtime, "compile")), "one", services);
        Artifact now = new Artifact(pom(String.format(Locale.ROOT, runtime, "runtime")), "other", Map.of());

        try (Build release = new Build(List.of(before), List.of());
                Build present = new Build(List.of(now), List.of())) {
            assertThat(ApiComparison.breaks(release, manual(), present))
                    .containsExactly(
                            "no longer true: library brings io.quorate:runtime at compile time",
                            "no longer true: library has the module name one",
                            "no longer true: library names P in META-INF/services/S");
        }
    }

    private List<String> breaks(String before, String now) throws IOException {
        try (Build release = compile(before, HIDDEN);
                Build present = compile(now, HIDDEN)) {
            return ApiComparison.breaks(release, manual(), present);
        }
    }

    private Manual manual() throws IOException {
        return manual(Map.of("README.md", "Use `Api`, `T`, `m`, `f` and `MAX`."));
    }

    private Manual manual(Map<String, String> files) throws IOException {
        Path root = Files.createTempDirectory(directory, "manual");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = root.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return new Manual(root);
    }

    /** Compiles a class {@code Api} with these members, and a second file. */
    private Build compile(String members, String hidden) throws IOException {
        Path classes = Files.createTempDirectory(directory, "build");
        String api = "package io.quorate.x; import java.util.List; public class Api { " + members + " }";
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classes.toString()));
        arguments.addAll(List.of("-d", classes.toString()));
        arguments.add(Files.writeString(classes.resolve("Api.java"), api).toString());
        arguments.add(Files.writeString(classes.resolve("Hidden.java"), hidden).toString());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the exit code of the compiler")
                .isZero();
        return new Build(List.of(Artifact.ofDirectory(pom(""), "library", classes)), List.of(classes));
    }

    private Pom pom(String content) throws IOException {
        return Pom.read(Files.writeString(
                directory.resolve("pom.xml"), "<project><artifactId>library</artifactId>" + content + "</project>"));
    }
}
