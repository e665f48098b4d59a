package io.quorate.system.compatibility;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs git or Maven to its end. */
public final class Tool {
    private Tool() {}

    /** Returns the output of the command. Throws an exception with it if the command does not succeed. */
    public static String run(Path directory, List<String> command) throws IOException {
        // A thread that reads a pipe ignores the interrupt with which JUnit ends a test that takes too long.
        Path output = Files.createTempFile("quorate-tool", ".log");
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            // As for the present build: Maven has ended before the optimizing JIT compiler pays off.
            builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (own, added) -> own + " " + added);
            int status = await(builder.start());
            String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            if (status != 0) {
                throw new IOException("'" + String.join(" ", command) + "' ended with status " + status + ":\n" + text);
            }
            return text;
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static int await(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for process " + process.pid());
        }
    }
}
