package io.quorate.system.stored;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Copies and deletes directories, as an operator does. */
final class Directories {
    private Directories() {}

    static Path copy(Path from, Path to) throws IOException {
        for (Path file : tree(from, Comparator.naturalOrder())) {
            Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return to;
    }

    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            for (Path file : tree(directory, Comparator.reverseOrder())) {
                Files.delete(file);
            }
        }
    }

    private static List<Path> tree(Path directory, Comparator<Path> order) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(order).toList();
        }
    }
}
