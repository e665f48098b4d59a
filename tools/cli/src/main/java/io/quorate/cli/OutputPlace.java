package io.quorate.cli;

import io.quorate.internal.config.NodeModules;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.spi.plugin.StorageInspector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the place of a new file before a command does any work. */
record OutputPlace(ReplicaBuilder builder) {
    /** These names look like regular files if the shell has redirected the stream to one. */
    private static final Pattern STREAMS = Pattern.compile("-|/dev/std(in|out|err)|(/dev|/proc/[^/]+)/fd/\\d+");

    void checkFile(Path file) {
        UsageException.check(
                !Files.isDirectory(file),
                file + " is a directory; name a file, for instance " + file.resolve("quorate.backup"));
        UsageException.check(
                !STREAMS.matcher(file.normalize().toString()).matches()
                        && (Files.isRegularFile(file) || !Files.exists(file)),
                "cannot write to " + file
                        + ": pipes, devices and the standard output are not supported. Name a file, and"
                        + " pass it on when the command has ended");
        Path directory = file.toAbsolutePath().getParent();
        UsageException.check(
                Files.isDirectory(directory),
                "cannot write " + file + ": there is no directory " + directory + "; create it, or choose another one");
        UsageException.check(
                Files.isWritable(directory),
                "cannot write " + file + ": this user may not write in " + directory + "; choose another directory");
        checkIsNoLog(directory);
    }

    /** Checks a directory that the command creates if it is missing. */
    void checkDirectory(Path directory) {
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        checkIsNoLog(existing);
    }

    private void checkIsNoLog(Path directory) {
        UsageException.check(
                !hasLog(directory),
                directory + " is the directory of a node, which does not start with other files in it; choose another"
                        + " directory");
    }

    /** An inspector also claims a directory in which its storage could begin. */
    private boolean hasLog(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            if (files.noneMatch(file ->
                    Files.isRegularFile(file) && !file.getFileName().toString().matches("\\..*|.*~"))) {
                return false;
            }
            for (StorageInspector inspector : new NodeModules(builder).services(StorageInspector.class)) {
                if (inspector.ownership(directory) == StorageInspector.Ownership.OWN) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false; // A user may be allowed to write where it cannot read.
        }
    }
}
