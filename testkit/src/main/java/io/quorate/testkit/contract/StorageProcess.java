package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.LogStorage;
import io.quorate.testkit.internal.platform.Child;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Another process that uses the storage of a test. */
final class StorageProcess {
    private static final int EXCERPT_LINE = 300;
    private static final int EXCERPT = 700;

    private StorageProcess() {}

    /** Describes a program with the class of the test, the directory and a number as its arguments. */
    static Child.Command command(Class<?> program, StorageCase test, Path directory, int number, String... options) {
        return java(program, options).add(test.getClass().getName(), directory.toString(), Integer.toString(number));
    }

    /** Describes a JVM with the class path and the properties {@code contract.*} of this one. */
    static Child.Command java(Class<?> program, String... options) {
        Stream<String> properties = System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("contract."))
                .map(name -> "-D" + name + "=" + System.getProperty(name));
        return Child.java(program, Stream.concat(Stream.of(options), properties).toArray(String[]::new));
    }

    /** Runs a program like {@link #command} and returns its output. Fails unless the program ends with exit code 0. */
    static String run(Class<?> program, StorageCase test, Path directory, int number, String... options)
            throws Exception {
        Child.Result result = command(program, test, directory, number, options).run();
        assertThat(result.exitCode())
                .withFailMessage(
                        "the storage has failed in a process with the options %s:%n%s",
                        List.of(options), excerpt(result.output()))
                .isZero();
        return result.output();
    }

    /** Returns the end of a process's output, with only the first frame of each stack trace. */
    static String excerpt(CharSequence output) {
        StringBuilder text = new StringBuilder();
        boolean inTrace = false;
        for (String line : output.toString().lines().toList()) {
            boolean frame = line.startsWith("\tat ") || line.startsWith("\t... ");
            if (!frame || !inTrace) {
                text.append(line, 0, Math.min(line.length(), EXCERPT_LINE)).append('\n');
            }
            inTrace = frame;
        }
        return text.length() > EXCERPT ? "..." + text.substring(text.length() - EXCERPT) : text.toString();
    }

    /** Creates the storage in the other process. */
    static LogStorage storage(String... args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            try {
                failure.printStackTrace(System.out);
            } finally {
                Runtime.getRuntime().halt(1); // Threads of the database would keep the process alive.
            }
        });
        Constructor<?> test = Class.forName(args[0]).getDeclaredConstructor();
        test.setAccessible(true);
        return ((StorageCase) test.newInstance()).open(Path.of(args[1]));
    }
}
