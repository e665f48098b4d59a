package io.quorate.testkit.disk;

import io.quorate.testkit.internal.platform.Child;
import io.quorate.testkit.internal.platform.Linux;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A library that stands between a real process and the C library. It makes the disk of the process fail on demand, and records
 * which files and directories the process syncs. Needs Linux and gcc.
 */
public final class FaultyLibc {
    private static final String SOURCE = "disk_faults.c";

    private final Path library;

    private FaultyLibc(Path library) {
        this.library = library;
    }

    /**
     * True if this system is Linux, and a C compiler is installed.
     *
     * @return false if {@link #compile} would fail
     */
    public static boolean isAvailable() {
        return Linux.isThisSystem()
                && Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(directory -> Files.isExecutable(Path.of(directory, "gcc")));
    }

    /**
     * Compiles the library. Blocks until the compiler has finished.
     *
     * @param directory the directory for the source and the library
     * @return the library
     * @throws IOException if the compiler fails
     * @throws InterruptedException if the caller is interrupted
     */
    public static FaultyLibc compile(Path directory) throws IOException, InterruptedException {
        Path source = directory.resolve(SOURCE);
        Path library = directory.resolve("disk_faults.so");
        try (InputStream text = FaultyLibc.class.getResourceAsStream(SOURCE)) {
            Files.copy(text, source);
        }
        // Only Quorate's own gate sets this property. A new compiler's warning must not fail the tests of a user's
        // plugin.
        String warnings = Boolean.getBoolean("linux.required") ? "-Werror" : "-Wno-error";
        try (Child gcc = Child.command("gcc", "-shared", "-fPIC", "-Wall", warnings, "-o", library.toString())
                .add(source.toString(), "-ldl", "-lpthread")
                .converse()) {
            String errors = gcc.answers().lines().collect(Collectors.joining("\n"));
            if (gcc.exitCode() != 0) {
                throw new IOException("gcc cannot compile " + source + ":\n" + errors);
            }
        }
        return new FaultyLibc(library);
    }

    /**
     * Returns the environment variables for a process with a faulty disk.
     *
     * @param files the path with which the names of all its files begin
     * @param trigger a file that holds the name of the fault: {@code sync}, {@code space} or {@code short}. While it
     *     is missing, nothing fails. {@code kill 7}, {@code full 7} and {@code error 7} strike at the seventh call that
     *     changes or syncs a file, and add a line to the trace that begins with {@code step}
     * @param trace a file that gets a line for each sync and each statx: the name of the call and the path
     * @return variables to add to the environment of the process
     */
    public Map<String, String> environment(String files, Path trigger, Path trace) {
        return Map.of(
                "LD_PRELOAD", library.toString(),
                "DISK_FAULT_DIRECTORY", files,
                "DISK_FAULT_TRIGGER", trigger.toString(),
                "DISK_FAULT_TRACE", trace.toString());
    }
}
