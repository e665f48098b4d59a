package io.quorate.testkit.sim;

import io.quorate.api.StateMachine;
import io.quorate.testkit.internal.platform.TemporaryDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The part of a simulated disk with the store of a user's application. It becomes a real directory when a node needs it. */
final class UserDatabase {
    private Optional<Path> directory = Optional.empty();
    /** The files with which the directory begins, by their relative paths. */
    private Map<Path, byte[]> image = Map.of();

    /** Returns the setting {@code state.directory} for a release; empty if its state is in memory. */
    Optional<Path> directoryFor(StateMachine<?> release) {
        if (release.store().isEmpty()) {
            return Optional.empty();
        }
        directory = directory.or(() -> Optional.of(create()));
        return directory;
    }

    private Path create() {
        Path root = TemporaryDirectory.create();
        try {
            for (Map.Entry<Path, byte[]> file : image.entrySet()) {
                Path path = root.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return root;
    }

    /** Takes the files of another database, as a crash at this moment would leave them. */
    void become(UserDatabase other) {
        image = other.directory.map(UserDatabase::read).orElse(other.image);
    }

    /** Begins again if a background thread of the store removes a file meanwhile. */
    private static Map<Path, byte[]> read(Path root) {
        Map<Path, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path file : all.filter(path -> !Files.isDirectory(path)).toList()) {
                files.put(root.relativize(file), Files.readAllBytes(file));
            }
            return files;
        } catch (IOException e) {
            if (e instanceof NoSuchFileException && Files.exists(root)) {
                return read(root);
            }
            throw new UncheckedIOException(e);
        }
    }

    /**
     * True once a release with a store was started. The simulator does not see its commits, and its snapshots differ from
     * those of nodes that still have the state in memory.
     */
    boolean exists() {
        return directory.isPresent();
    }

    /** Removes the directory. Its store must be closed. */
    void remove() {
        directory.ifPresent(TemporaryDirectory::remove);
    }
}
