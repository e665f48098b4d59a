package io.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Looks at the directory of a database. Only the application has the store that can open it. */
final class DatabaseDirectory {
    private DatabaseDirectory() {}

    /** True if the directory is missing, or has only hidden files and what a new file system contains. */
    static boolean isEmpty(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(one -> one.getFileName().toString())
                    .allMatch(name -> name.startsWith(".") || name.equals("lost+found"));
        }
    }
}
