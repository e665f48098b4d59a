package io.quorate.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Another process that uses the storage of a test. */
final class StorageProcess {
    private static final int EXCERPT_LINE = 300;
    private static final int EXCERPT = 700;

    private StorageProcess() {}

    /** Starts a program with the class of the test, the directory and a number as its arguments. */
    static Process start(Class<?> program, StorageCase test, Path directory, int number, String... options)
            throws IOException {
        return java(program, List.of(options), test.getClass().getName(), directory.toString(), Integer.toString(number))
                .start();
    }

    /** Describes a JVM with the class path and the properties {@code contract.*} of this one. */
    static ProcessBuilder java(Class<?> program, List<String> options, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1");
        command.add("-XX:+UseSerialGC");
        command.addAll(options);
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("contract."))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /** Runs a program like {@link #start} and returns its output. Fails unless the program ends with exit code 0. */
    static String run(Class<?> program, StorageCase test, Path directory, int number, String... options)
            throws Exception {
        Process process = start(program, test, directory, number, options);
        try {
            FutureTask<byte[]> reading = new FutureTask<>(process.getInputStream()::readAllBytes);
            new Thread(reading, "output").start(); // A timeout cannot interrupt the read itself.
            String output = new String(reading.get(), StandardCharsets.UTF_8);
            assertThat(process.waitFor())
                    .withFailMessage(
                            "the storage has failed in a process with the options %s:%n%s",
                            List.of(options), excerpt(output))
                    .isZero();
            return output;
        } finally {
            process.destroyForcibly().onExit().join();
        }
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
