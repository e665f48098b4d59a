package io.quorate.cli;

import io.quorate.spi.logging.ForeignText;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts the job of {@code lock} as the caller would have, and marks it so that all its descendants can be found.
 *
 * <p>flock(1) marks a job with an open file, which Java cannot pass on. The mark here is a random, huge value of the limit on
 * file locks. Linux does not enforce this limit, shows it to all users, and keeps it through {@code setsid} and
 * {@code env -i}. The tools that prepare the job replace themselves with it. Each is left out where it does not work.
 *
 * @param signalReset the words before a command that unblock QUIT, which Java 17 blocks in its children, and that restore
 *     the real-time signals, which the launchers ignore
 * @param mark the limit of the job; empty if it cannot be set
 */
record JobStarter(List<String> signalReset, OptionalLong mark) {
    static final int NOT_EXECUTABLE = 126;
    static final int NOT_FOUND = 127;

    private static final String FENCING_NUMBER = "QUORATE_FENCING_NUMBER";
    private static final long MIN_MARK = 1L << 62;
    private static final int FIRST_REAL_TIME = 34;
    private static final int LAST_REAL_TIME = 64;

    /** The job cannot be started. */
    static final class Failure extends Exception {
        private static final long serialVersionUID = 1;
        final int exitCode;

        Failure(int exitCode, String message) {
            super(message);
            this.exitCode = exitCode;
        }
    }

    /** Tries which tools this machine has. */
    static JobStarter ofThisMachine() throws InterruptedException {
        long mark = MIN_MARK + new SecureRandom().nextLong(MIN_MARK / 2);
        if (!Files.exists(Path.of("/proc/self/limits")) || !works(marking(mark))) {
            return new JobStarter(List.of(), OptionalLong.empty());
        }
        List<String> reset = List.of(
                "/usr/bin/env",
                IntStream.rangeClosed(FIRST_REAL_TIME, LAST_REAL_TIME)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",", "--default-signal=QUIT,", "")));
        return new JobStarter(works(reset) ? reset : List.of(), OptionalLong.of(mark));
    }

    /** Comes last before the job, because env would take a program with = in its name for a variable. */
    private static List<String> marking(long mark) {
        return List.of("/usr/bin/prlimit", "--locks=" + mark + ":", "--");
    }

    private static boolean works(List<String> tool) throws InterruptedException {
        try {
            return new ProcessBuilder(join(tool, List.of("/bin/sh", "-c", ":")))
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    List<String> withDefaultSignals(List<String> command) {
        return join(signalReset, command);
    }

    Process start(List<String> command, long fencingNumber) throws Failure {
        if (File.separatorChar == '/') {
            checkProgram(command.get(0));
        }
        ProcessBuilder builder = new ProcessBuilder(
                        mark.isEmpty() ? command : withDefaultSignals(join(marking(mark.getAsLong()), command)))
                .inheritIO();
        CallerEnvironment.restore(builder.environment());
        builder.environment().put(FENCING_NUMBER, Long.toString(fencingNumber));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new Failure(
                    NOT_FOUND, e.getMessage() + "; give an executable program and its arguments, or sh -c 'SCRIPT'");
        }
    }

    /** Searches as a shell does. Java reports both failures with the same exception. */
    private static void checkProgram(String program) throws Failure {
        List<File> found = program.contains("/")
                ? Stream.of(new File(program)).filter(File::exists).toList()
                : Arrays.stream(System.getenv()
                                .getOrDefault("PATH", "/bin:/usr/bin")
                                .split(":", -1))
                        .map(directory -> new File(directory.isEmpty() ? "." : directory, program))
                        .filter(File::isFile)
                        .toList();
        String cannot = "Cannot run program \"" + program + "\": ";
        if (found.isEmpty()) {
            throw new Failure(
                    NOT_FOUND,
                    cannot + (program.contains("/") ? "it does not exist" : "it is not on the PATH")
                            + "; give an executable program and its arguments, or sh -c 'SCRIPT'");
        } else if (found.stream().noneMatch(file -> file.isFile() && file.canExecute())) {
            File file = found.get(0);
            throw new Failure(
                    NOT_EXECUTABLE,
                    cannot
                            + (file.isFile()
                                    ? "it is not executable; run: chmod +x " + ForeignText.shellWord(file.getPath())
                                    : "it is not a file; name a program"));
        }
    }
}
