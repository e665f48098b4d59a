package io.quorate.testkit.internal.platform;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Creates directories for the stores of applications, and removes those that remain when the JVM ends. */
public final class TemporaryDirectory {
    private static final Set<Path> REMAINING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> REMAINING.forEach(TemporaryDirectory::remove), "quorate-cleanup"));
    }

    private TemporaryDirectory() {}

    /** Creates an empty directory. */
    public static Path create() {
        try {
            Path directory = Files.createTempDirectory("quorate-store-");
            REMAINING.add(directory);
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException("there is no temporary directory for a store; check java.io.tmpdir", e);
        }
    }

    /** Removes a directory as far as possible. Windows keeps the files of a store that is still open. */
    public static void remove(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            REMAINING.remove(directory);
        } catch (IOException | UncheckedIOException e) {
            return; // An open store has changed its files meanwhile. That is no reason to fail a test.
        }
    }
}
