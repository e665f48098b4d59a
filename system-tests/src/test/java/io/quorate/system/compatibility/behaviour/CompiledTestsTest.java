package io.quorate.system.compatibility.behaviour;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompiledTestsTest {
    private static final String PACKAGE = "io.quorate.shop.";

    @TempDir
    private Path directory;

    @Test
    void findsUnpublishedNamesInTestsAndTheirHelpers() throws IOException {
        write("main", "Shop", "public class Shop { public Shop() {} Shop(int size) {} static final int SIZE = 1; }");
        write("main", "Till", "public class Till {}");
        compile("main", List.of(), "Shop", "Till");
        write("test", "Plain", "class Plain { Object shop = new Shop(); PlainTest test; }");
        write("test", "PlainTest", "class PlainTest extends Plain {}");
        write("test", "TypeTest", "class TypeTest { java.util.List<Till> tills; }");
        write("test", "ConstantTest", "class ConstantTest { int size = Shop.SIZE; }");
        write("test", "Fixture", "class Fixture { static class Inner { Runnable open = () -> new Shop(1); } }");
        write("test", "HelperTest", "class HelperTest { Fixture.Inner inner; }");

        CompiledTests tests = compile(
                "test",
                List.of(directory.resolve("main-classes")),
                "PlainTest",
                "TypeTest",
                "ConstantTest",
                "HelperTest");

        assertThat(tests.unpublishedNames(PACKAGE + "PlainTest")).isEmpty();
        assertThat(tests.unpublishedNames(PACKAGE + "TypeTest")).containsExactly(PACKAGE + "Till");
        assertThat(tests.unpublishedNames(PACKAGE + "ConstantTest")).containsExactly(PACKAGE + "Shop.SIZE");
        assertThat(tests.unpublishedNames(PACKAGE + "HelperTest")).containsExactly(PACKAGE + "Shop.<init>");
    }

    @Test
    void aTestThatDoesNotCompileIsAnError() throws IOException {
        write("test", "BrokenTest", "class BrokenTest { org.library.Missing missing; }");

        assertThatThrownBy(() -> compile("test", List.of(), "BrokenTest"))
                .hasMessageContainingAll("do not compile", "org.library");
    }

    private void write(String root, String name, String declaration) throws IOException {
        Path folder = Files.createDirectories(directory.resolve(root).resolve("io/quorate/shop"));
        Files.writeString(folder.resolve(name + ".java"), "package io.quorate.shop; " + declaration);
    }

    private CompiledTests compile(String root, List<Path> classPath, String... names) throws IOException {
        CompiledTests tests = new CompiledTests(directory.resolve(root), Set.of(PACKAGE + "Shop"));
        tests.compile(Stream.of(names).map(PACKAGE::concat).toList(), classPath, directory.resolve(root + "-classes"));
        return tests;
    }
}
