package io.quorate.testkit;

import io.quorate.api.StateMachine;
import io.quorate.internal.format.Application;
import io.quorate.internal.shape.Shape;
import io.quorate.internal.shape.ShapeDoubts;
import io.quorate.internal.shape.ShapeEdits;
import io.quorate.spi.MalformedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file in which the build of an application remembers its types. */
final class TypeHistory {
    private TypeHistory() {}

    /** See {@link StateMachineCheck#types}. */
    static void check(StateMachine<?> machine, Path file) {
        Shape release = new Application<>(machine).shape().withoutCode();
        Path path = file.toAbsolutePath();
        try {
            if (Files.notExists(path)) {
                Files.createDirectories(path.getParent());
                Files.writeString(path, release.sharedText());
                throw new AssertionError(
                        path + " was missing, and now has the present types. Commit it, and run the test again.");
            }
            compare(read(path), release, path);
        } catch (IOException e) {
            throw new UncheckedIOException("the types in " + path + " cannot be read or written", e);
        }
    }

    private static Shape read(Path path) throws IOException {
        try {
            return Shape.parse(new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        } catch (MalformedException e) {
            throw new AssertionError(
                    path + " cannot be read: " + e.getMessage() + "\nRestore the file of your last release, as UTF-8.",
                    e);
        }
    }

    private static void compare(Shape stored, Shape release, Path path) throws IOException {
        ShapeEdits edits = ShapeEdits.ofSuccessor(stored, release);
        if (!edits.isEmpty()) {
            throw new AssertionError("This release would misread data with the types in " + path + ":" + edits.text()
                    + "\nIf these types were never released, restore the file of your last release instead.");
        }
        String text = release.with(stored, release).sharedText();
        if (text.equals(stored.sharedText())) {
            return;
        }
        Files.writeString(path, text);
        List<String> doubts = ShapeDoubts.ofSuccessor(stored, release);
        if (!doubts.isEmpty()) {
            throw new AssertionError("These edits are allowed, but only you can tell if they are right:\n- "
                    + String.join("\n- ", doubts) + "\nIf they are, commit " + path + ", and run the test again. If"
                    + " not, restore this file, too.");
        }
    }
}
