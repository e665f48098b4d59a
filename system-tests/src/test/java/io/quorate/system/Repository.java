package io.quorate.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files of this repository, for tests that read documents or the sources of other modules. */
public final class Repository {
    /** The top of the repository. Maven sets the property; an editor runs tests in the directory of their module. */
    public static final Path ROOT =
            Path.of(System.getProperty("tests.root", "..")).toAbsolutePath().normalize();

    /** The directories of all modules, as the root {@code pom.xml} lists them. */
    public static final List<Path> MODULES = readModules();

    /** A build of its own, which uses the installed artifacts. It is no module. */
    public static final Path APPLICATIONS = ROOT.resolve("examples/applications");

    private Repository() {}

    /** Returns the directory of a module by its short name, such as {@code tools/cli} for {@code cli}. */
    public static Path module(String name) {
        return MODULES.stream()
                .filter(directory -> directory.endsWith(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The root pom.xml lists no module " + name));
    }

    /** Returns the root of the main sources of a module, such as {@code runtime}. */
    public static Path sources(String module) {
        return module(module).resolve("src/main/java");
    }

    /** Returns the Java files below a directory of each module, such as {@code src/main}. */
    public static List<Path> javaFiles(String directory) {
        return MODULES.stream()
                .map(module -> module.resolve(directory))
                .filter(Files::isDirectory)
                .flatMap(sources -> javaFilesIn(sources).stream())
                .toList();
    }

    /** Returns the Java files below a directory, which must exist. */
    public static List<Path> javaFilesIn(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the text of a file. */
    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> readModules() {
        try {
            return Pom.read(ROOT.resolve("pom.xml")).modules().stream()
                    .map(Pom::directory)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
