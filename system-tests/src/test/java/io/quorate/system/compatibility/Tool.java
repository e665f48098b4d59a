package io.quorate.system.compatibility;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs git or Maven to its end. */
final class Tool {
    private Tool() {}

    /** Throws an exception with the output of the command if it cannot start or does not succeed. */
    static void run(Path directory, List<String> command) throws IOException {
        // A thread that reads a pipe ignores the interrupt with which JUnit ends a test that takes too long.
        Path output = Files.createTempFile("quorate-tool", ".log");
        try {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            int status = await(builder.start());
            if (status != 0) {
                throw new IOException("'" + String.join(" ", command) + "' ended with status " + status + ":\n"
                        + new String(Files.readAllBytes(output), Charset.defaultCharset()));
            }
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
