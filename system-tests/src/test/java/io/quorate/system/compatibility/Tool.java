package io.quorate.system.compatibility;

import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs git or Maven to its end. */
public final class Tool {
    private Tool() {}

    /** Returns the output of the command. Throws an exception with it if the command does not succeed. */
    public static String run(Path directory, List<String> command) throws IOException {
        // As for the present build: Maven has ended before the optimizing JIT compiler pays off.
        String maven = System.getenv().getOrDefault("MAVEN_OPTS", "") + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
        Child.Result result = Child.command(command)
                .in(directory)
                .with(Map.of("JAVA_HOME", System.getProperty("java.home"), "MAVEN_OPTS", maven))
                .run();
        if (result.exitCode() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' ended with status " + result.exitCode() + ":\n"
                    + result.output());
        }
        return result.output();
    }
}
