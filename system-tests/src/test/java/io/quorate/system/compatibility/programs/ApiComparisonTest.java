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

/** Shows on small libraries that the comparison finds each kind of break, and accepts additions. */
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

    @Test
    void anInternalTypeIsCoveredIfASignatureLeadsToIt() throws IOException {
        String members = "public List<? extends io.quorate.internal.x.Hidden[]> m() { return null; }";
        try (Build release = compile(members, HIDDEN);
                Build present = compile(members, HIDDEN.replace("class", "final class"))) {
            assertThat(new PublishedTypes(release).internal()).containsOnlyKeys("io.quorate.internal.x.Hidden");
            assertThat(ApiComparison.breaks(release, present))
                    .containsExactly("io.quorate.internal.x.Hidden: class now not extendable");
        }
    }

    @Test
    void aMissingLibraryFailsTheComparison() throws IOException {
        try (Build build = compile("public static class T extends io.quorate.internal.x.Hidden {}", HIDDEN)) {
            Files.delete(build.classPath().get(0).resolve(Artifact.fileOf("io.quorate.internal.x.Hidden")));

            assertThatThrownBy(() -> ApiComparison.breaks(build, build))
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
            assertThat(ApiComparison.breaks(release, present))
                    .containsExactly(
                            "no longer true: library brings io.quorate:runtime at compile time",
                            "no longer true: library has the module name one",
                            "no longer true: library names P in META-INF/services/S");
        }
    }

    private List<String> breaks(String before, String now) throws IOException {
        try (Build release = compile(before, "");
                Build present = compile(now, "")) {
            return ApiComparison.breaks(release, present);
        }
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
