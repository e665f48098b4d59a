package io.quorate.system.mutants;

import io.quorate.system.Repository;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the Java files of all modules by the simple name of their class. */
final class SourceFiles {
    /** The number of names in {@code MODULE/src/main/java} and {@code MODULE/src/test/java}. */
    private static final int SOURCE_ROOT_DEPTH = 4;

    private static final List<Path> ALL = scan();

    private SourceFiles() {}

    static Optional<Path> in(String module, String className) {
        return single(named(className).filter(file -> moduleOf(file).equals(module)));
    }

    static Optional<Path> anywhere(String className) {
        return single(named(className));
    }

    static String moduleOf(Path file) {
        return Repository.ROOT.relativize(file).getName(0).toString();
    }

    static String qualifiedName(Path file) {
        Path relative = Repository.ROOT.relativize(file);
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

    private static List<Path> scan() {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Repository.ROOT)) {
            for (Path sources : modules.map(module -> module.resolve("src"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(sources)) {
                    files.filter(file -> file.toString().endsWith(".java")).forEach(found::add);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(found);
    }
}
