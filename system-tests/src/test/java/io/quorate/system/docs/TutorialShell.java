package io.quorate.system.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.cli.Main;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** The terminal of the tutorial's reader: one Bash that keeps its functions and jobs, with {@code quorate} on its path. */
final class TutorialShell implements AutoCloseable {
    private static final String END = "end of the command: ";

    private final Process bash;
    private final Writer input;
    private final BufferedReader output;

    record Answer(int exitCode, String output) {}

    TutorialShell(Path directory, Path programs) throws IOException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        script(programs.resolve("java"), "'" + java + "' -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        script(
                programs.resolve("quorate"),
                "java -cp '" + System.getProperty("java.class.path") + "' " + Main.class.getName());
        ProcessBuilder builder =
                new ProcessBuilder("bash").directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", programs + File.pathSeparator + System.getenv("PATH"));
        builder.environment().put("no_proxy", "*");
        bash = builder.start();
        input = bash.outputWriter(UTF_8);
        output = bash.inputReader(UTF_8);
    }

    private static void script(Path file, String command) throws IOException {
        Files.writeString(file, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Runs a line, which cannot read the next ones, and waits until it has ended. */
    Answer type(String command) throws IOException {
        input.write("{ " + command + "\n} < /dev/null; printf '\\n" + END + "%d\\n' $?\n");
        input.flush();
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
        List<ProcessHandle> jobs = bash.descendants().toList();
        jobs.forEach(ProcessHandle::destroyForcibly);
        bash.destroyForcibly();
    }
}
