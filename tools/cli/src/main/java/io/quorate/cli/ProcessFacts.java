package io.quorate.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads what Linux shows about a process beyond {@link ProcessHandle}. On other systems, each answer is false. */
final class ProcessFacts {
    /** Positions in {@code /proc/PID/stat}, after the name of the program. */
    private static final int STATE = 0;

    private static final int GROUP = 2;
    private static final int SESSION = 3;
    private static final int THREADS = 17;

    private ProcessFacts() {}

    /** True if the process has ended, but nobody has reaped it. In a container without an init, nobody ever does. */
    static boolean isZombie(ProcessHandle process) {
        return stat(process)
                .filter(fields -> fields[STATE].equals("Z") && Integer.parseInt(fields[THREADS]) <= 1)
                .isPresent();
    }

    static boolean isInOtherGroup(ProcessHandle process) {
        return differsFromThisProcess(process, GROUP);
    }

    static boolean isInOtherSession(ProcessHandle process) {
        return differsFromThisProcess(process, SESSION);
    }

    private static boolean differsFromThisProcess(ProcessHandle process, int field) {
        Optional<String> own = stat(ProcessHandle.current()).map(fields -> fields[field]);
        return stat(process)
                .filter(fields -> !own.equals(Optional.of(fields[field])))
                .isPresent();
    }

    /** True if the process has the mark of a {@link JobStarter}. */
    static boolean hasMark(ProcessHandle process, long mark) {
        return read(process, "limits")
                .filter(limits -> limits.contains(" " + mark + " "))
                .isPresent();
    }

    private static Optional<String[]> stat(ProcessHandle process) {
        return read(process, "stat")
                .map(line -> line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1))
                .filter(fields -> fields.length > THREADS);
    }

    private static Optional<String> read(ProcessHandle process, String file) {
        try {
            return Optional.of(Files.readString(
                    Path.of("/proc", Long.toString(process.pid()), file), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
