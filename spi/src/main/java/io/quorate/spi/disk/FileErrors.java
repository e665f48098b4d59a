package io.quorate.spi.disk;

import io.quorate.spi.logging.ForeignText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Explains failures of file operations to operators. The message of many exceptions of the JDK is only a path. */
public final class FileErrors {
    /** The name that the JVM reports for a user without one, as in many containers. */
    private static final String NAMELESS = "?";

    private static final Map<Class<?>, String> REASONS = Map.of(
            NoSuchFileException.class, "it does not exist",
            FileAlreadyExistsException.class, "it exists already",
            NotDirectoryException.class, "it is not a directory",
            DirectoryNotEmptyException.class, "it is a directory that is not empty");

    private FileErrors() {}

    /**
     * Describes a failure. If access is denied, reads the owner of the file, so it may block.
     *
     * @param failure any exception; not null
     * @return the file and the reason, with a remedy if one is known. For other exceptions their message, or their type
     *     if they have none
     */
    public static String explain(Throwable failure) {
        if (!(failure instanceof FileSystemException file) || file.getFile() == null) {
            return failure.getMessage() == null ? failure.toString() : failure.getMessage();
        }
        if (file instanceof AccessDeniedException) {
            return ForeignText.line(file.getMessage() + ": access is denied. " + remedy(file.getFile()));
        }
        String reason = REASONS.getOrDefault(file.getClass(), file.getClass().getSimpleName());
        return ForeignText.line(file.getMessage() + (file.getReason() == null ? ": " + reason : ""));
    }

    /** Suggests no command for a directory, which may be {@code /var/lib} or belong to another node. */
    private static String remedy(String file) {
        String user = System.getProperty("user.name", NAMELESS);
        try {
            Path path = Path.of(file).toAbsolutePath();
            Path obstacle = nearestExisting(path);
            PosixFileAttributes found = Files.readAttributes(obstacle, PosixFileAttributes.class);
            String owner = found.owner().getName();
            String facts = (obstacle.equals(path) ? "It" : obstacle.toString()) + " belongs to " + owner + " ("
                    + PosixFilePermissions.toString(found.permissions()) + ")"
                    + (user.equals(NAMELESS) ? ". " : ", and this process runs as " + user + ". ");
            return found.isRegularFile() && !owner.equals(user)
                    ? facts + "Use the user that runs the node. If this is that user, let root run: "
                            + chown(user, path)
                    : facts + "Give this user access with chown or chmod, or name a place where it may write";
        } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
            return "Check its owner and its permissions";
        }
    }

    private static Path nearestExisting(Path path) {
        return path.getParent() == null || Files.exists(path) ? path : nearestExisting(path.getParent());
    }

    private static String chown(String user, Path path) {
        return "chown " + ForeignText.shellWord(user.equals(NAMELESS) ? "USER" : user) + " "
                + ForeignText.shellWord(path.toString());
    }
}
