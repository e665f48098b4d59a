package io.quorate.system.mutants;

import io.quorate.system.Repository;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the Java files of all modules by the simple name of their class. */
final class SourceFiles {
    /** The number of names in {@code src/main/java} and {@code src/test/java}. */
    private static final int SOURCE_ROOT_DEPTH = 3;

    private static final List<Path> ALL = Repository.javaFiles("src");

    private SourceFiles() {}

    static Optional<Path> in(String module, String className) {
        return single(named(className).filter(file -> moduleOf(file).equals(module)));
    }

    /** Looks in the given module first, because several modules have tests with the same name. */
    static Optional<Path> nearest(String module, String className) {
        return in(module, className).or(() -> single(named(className)));
    }

    static String moduleOf(Path file) {
        return moduleDirectoryOf(file).getFileName().toString();
    }

    static String qualifiedName(Path file) {
        Path relative = moduleDirectoryOf(file).relativize(file);
        return relative.subpath(SOURCE_ROOT_DEPTH, relative.getNameCount())
                .toString()
                .replaceFirst("\\.java$", "")
                .replace(File.separatorChar, '.');
    }

    private static Stream<Path> named(String className) {
        return ALL.stream().filter(file -> file.endsWith(className + ".java"));
    }

    private static Optional<Path> single(Stream<Path> files) {
        List<Path> found = files.toList();
        if (found.size() > 1) {
            throw new IllegalArgumentException("Several classes have the same name: " + found);
        }
        return found.stream().findFirst();
    }

    private static Path moduleDirectoryOf(Path file) {
        return Repository.MODULES.stream()
                .filter(module -> file.startsWith(module.resolve("src")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(file + " belongs to no module"));
    }
}
