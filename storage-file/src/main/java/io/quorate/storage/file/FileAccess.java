package io.quorate.storage.file;

import io.quorate.spi.disk.PortableFiles;
import io.quorate.spi.logging.ForeignText;
import io.quorate.spi.logging.GuardedLogger;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;

/**
 * Protects the files of a node from other users and programs, by the means of their file system.
 *
 * <p>With POSIX, the directory has mode 0700 and files have mode 0600. On Windows, they inherit the access control list
 * of the directory above, and no program can remove or rename a file while it is open for writing.
 */
final class FileAccess {
    private static final GuardedLogger LOG = new GuardedLogger(FileAccess.class);
    private static final FileAttribute<?> ONLY_OWNER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    private static final Set<PosixFilePermission> ONLY_OWNER_ENTERS = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("------rwx");

    private FileAccess() {}

    /** Opens or creates a file. A reader protects nothing, so that an inspection does not hinder a running node. */
    static FileChannel open(Path file, Set<OpenOption> options) throws IOException {
        if (PortableFiles.isPosix(file)) {
            return FileChannel.open(file, options, ONLY_OWNER);
        }
        return FileChannel.open(file, options.contains(StandardOpenOption.WRITE) ? keepingTheName(options) : options);
    }

    private static Set<OpenOption> keepingTheName(Set<OpenOption> options) {
        Set<OpenOption> all = new HashSet<>(options);
        try {
            all.add((OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("NOSHARE_DELETE")
                    .get(null));
        } catch (ReflectiveOperationException e) {
            LOG.debug("without the module jdk.unsupported, other programs can remove open files", e);
        }
        return all;
    }

    /** Creates a directory and those above it. */
    static void createDirectories(Path directory) throws IOException {
        if (PortableFiles.isPosix(directory)) {
            Files.createDirectories(directory, PosixFilePermissions.asFileAttribute(ONLY_OWNER_ENTERS));
        } else {
            Files.createDirectories(directory);
        }
    }

    /** Only the owner may do this. A volume of another user is still good if only its group has access. */
    static void closeToOthers(Path directory) throws IOException {
        if (!PortableFiles.isPosix(directory)) {
            return;
        }
        try {
            Files.setPosixFilePermissions(directory, ONLY_OWNER_ENTERS);
        } catch (FileSystemException e) {
            if (Files.getPosixFilePermissions(directory).stream().anyMatch(OTHERS::contains)) {
                throw new IOException(
                        directory + " is open to other users, and this user cannot change that; name a new directory"
                                + " within it, or let its owner run: " + closingCommand(directory),
                        e);
            }
        }
    }

    /** Throws if the permissions of a file or directory let all users in. */
    static void refuseOthers(Path path) throws IOException {
        if (!PortableFiles.isPosix(path)) {
            return;
        }
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        if (permissions.stream().anyMatch(OTHERS::contains)) {
            throw new IOException(path + " is open to other users (" + PosixFilePermissions.toString(permissions)
                    + "), who could read or change the log: " + closingCommand(path));
        }
    }

    private static String closingCommand(Path path) {
        return "chmod o-rwx " + ForeignText.shellWord(path.toString());
    }
}
