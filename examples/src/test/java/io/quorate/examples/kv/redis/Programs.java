package io.quorate.examples.kv.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds and runs the programs of others. A missing one skips the test, or fails it with {@code -Dredis.required=true}. */
final class Programs {
    static final Path ROOT = Path.of(System.getProperty("tests.root"));

    private Programs() {}

    /** Returns a program on the PATH. */
    static String find(String name, String debianPackage) {
        Optional<Path> found = Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getenv("PATH"))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
        require(found.isPresent(), name + " is missing; install the package " + debianPackage);
        return found.orElseThrow().toString();
    }

    static void require(boolean present, String message) {
        if (!present && !Boolean.getBoolean("redis.required")) {
            System.out.println("Skipped: " + message);
            assumeTrue(false, message);
        }
        assertThat(present).as(message).isTrue();
    }

    /** Runs a program to its end, and returns its output and its errors. */
    static String run(Child.Command program, String input) throws IOException {
        return program.within(Duration.ofMinutes(1)).run(input).output().strip();
    }
}
