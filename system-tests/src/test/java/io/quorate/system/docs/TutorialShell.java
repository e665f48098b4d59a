package io.quorate.system.docs;

import io.quorate.cli.Main;
import io.quorate.testkit.internal.platform.Child;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** The terminal of the tutorial's reader: one Bash that keeps its functions and jobs, with {@code quorate} on its path. */
final class TutorialShell implements AutoCloseable {
    private static final String END = "end of the command: ";

    private final Child bash;

    record Answer(int exitCode, String output) {}

    TutorialShell(Path directory, Path programs) throws IOException {
        script(programs.resolve("java"), "'" + String.join("' '", Child.JAVA) + "' -Xmx256m");
        script(
                programs.resolve("quorate"),
                "java -cp '" + System.getProperty("java.class.path") + "' " + Main.class.getName());
        bash = Child.command("bash")
                .in(directory)
                .with(Map.of("PATH", programs + File.pathSeparator + System.getenv("PATH"), "no_proxy", "*"))
                .converse();
    }

    private static void script(Path file, String command) throws IOException {
        Files.writeString(file, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Runs a line, which cannot read the next ones, and waits until it has ended. */
    Answer type(String command) throws IOException {
        bash.tell("{ " + command + "\n} < /dev/null; printf '\\n" + END + "%d\\n' $?\n");
        BufferedReader output = bash.answers();
        StringBuilder text = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(END)) {
                return new Answer(Integer.parseInt(line.substring(END.length())), text.toString());
            }
            text.append(line).append('\n');
        }
        throw new EOFException("the shell has ended at " + command + ":\n" + text);
    }

    @Override
    public void close() {
        bash.close();
    }
}
