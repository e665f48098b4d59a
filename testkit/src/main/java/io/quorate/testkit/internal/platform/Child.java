package io.quorate.testkit.internal.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A process that a test has started. Closing kills it, with the processes that it has started. */
public final class Child implements AutoCloseable {
    /** Starts a JVM at little cost. Most children end before the optimizing compiler would pay off. */
    public static final List<String> JAVA = List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xshare:auto",
            "-XX:-UsePerfData");

    private final Process process;
    private final Redirect log;
    private final Duration limit;

    /** The end of a process. The output includes the errors. */
    public record Result(int exitCode, String output) {}

    private Child(ProcessBuilder builder, Redirect log, Duration limit) throws IOException {
        this.process = builder.start();
        this.log = log;
        this.limit = limit;
    }

    /** Describes a process of any program. */
    public static Command command(String... words) {
        return command(List.of(words));
    }

    /** Describes a process of any program. */
    public static Command command(List<String> words) {
        return new Command().add(words);
    }

    /** Describes a JVM. The caller adds the class path and the program. */
    public static Command java() {
        return command(JAVA);
    }

    /** Describes a JVM that runs a program with the class path of this one. The caller adds the arguments. */
    public static Command java(Class<?> program, String... options) {
        return java().add(options).add("-cp", System.getProperty("java.class.path"), program.getName());
    }

    /** Returns the process, for what this class does not offer. */
    public Process process() {
        return process;
    }

    /** Returns the number of the process. */
    public long pid() {
        return process.pid();
    }

    /** Returns true until the process has ended. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the present content of the log, which is empty if the process has none. */
    public String output() {
        try {
            return log.file() == null
                    ? ""
                    : new String(Files.readAllBytes(log.file().toPath()), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes to the input of the process. */
    public void tell(String text) throws IOException {
        process.getOutputStream().write(text.getBytes(UTF_8));
        process.getOutputStream().flush();
    }

    /** Returns the output of a process that {@link Command#converse} has started. A read ignores interrupts. */
    public BufferedReader answers() {
        return process.inputReader(UTF_8);
    }

    /** Passes on each line of the {@link #answers}, in a thread of its own. The future ends with them. */
    public CompletableFuture<Void> listen(Consumer<String> listener) {
        return CompletableFuture.runAsync(() -> answers().lines().forEach(listener), task -> {
            Thread reader = new Thread(task, "answers of process " + pid());
            reader.setDaemon(true);
            reader.start();
        });
    }

    /** Waits for the end of the process. Returns false if the limit of its command passes first. */
    public boolean ends() throws InterruptedException {
        return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits for the end of the process. Fails if the limit of its command passes first. */
    public int exitCode() throws InterruptedException {
        if (!ends()) {
            throw new AssertionError("the process does not end within " + limit + "; its output is:\n" + output());
        }
        return process.exitValue();
    }

    /** Sends a signal, such as STOP to pause the process, or CONT to continue it. */
    public void signal(String name) {
        try {
            command("kill", "-" + name, Long.toString(pid()))
                    .builder()
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends SIGTERM, as the operating system does at shutdown. */
    public void terminate() {
        process.destroy();
    }

    /** Kills this process alone and without delay, as {@code kill -9} does, and waits until it is gone. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        List<ProcessHandle> descendants = isAlive() ? process.descendants().toList() : List.of();
        kill();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Describes a process. It can be started several times. */
    public static final class Command {
        private final ProcessBuilder builder = new ProcessBuilder(new ArrayList<>());
        private Duration limit = Duration.ofMillis(Long.MAX_VALUE);

        private Command() {}

        /** Appends words to the command line. */
        public Command add(String... words) {
            return add(List.of(words));
        }

        /** Appends words to the command line. */
        public Command add(List<String> words) {
            builder.command().addAll(words);
            return this;
        }

        /** Lets another command, such as {@code unshare}, start this one. */
        public Command through(List<String> launcher) {
            builder.command().addAll(0, launcher);
            return this;
        }

        /** Sets the working directory. */
        public Command in(Path directory) {
            builder.directory(directory.toFile());
            return this;
        }

        /** Adds variables to the environment. */
        public Command with(Map<String, String> variables) {
            builder.environment().putAll(variables);
            return this;
        }

        /** Limits each wait for the end of the process. Otherwise, only the timeout of the test does. */
        public Command within(Duration limit) {
            this.limit = limit;
            return this;
        }

        /** Returns the builder, for what this class does not offer. */
        public ProcessBuilder builder() {
            return builder;
        }

        /** Starts a process that appends its output and its errors to a log. */
        public Child start(Path log) throws IOException {
            Redirect file = Redirect.appendTo(log.toFile());
            return new Child(builder.redirectErrorStream(true).redirectOutput(file), file, limit);
        }

        /** Starts a process whose output and errors are its {@link Child#answers}. */
        public Child converse() throws IOException {
            return new Child(builder.redirectErrorStream(true).redirectOutput(Redirect.PIPE), Redirect.PIPE, limit);
        }

        /** Starts a process whose output is its {@link Child#answers}, and that appends its errors to a log. */
        public Child converse(Path log) throws IOException {
            Redirect file = Redirect.appendTo(log.toFile());
            builder.redirectErrorStream(false).redirectOutput(Redirect.PIPE).redirectError(file);
            return new Child(builder, file, limit);
        }

        /** Runs a process without input to its end. */
        public Result run() throws IOException {
            return run("");
        }

        /** Runs a process to its end. An interrupt kills it. */
        public Result run(String input) throws IOException {
            // A thread that reads a pipe ignores the interrupt with which JUnit ends a test that takes too long.
            Path log = Files.createTempFile("quorate-child", ".log");
            try (Child child = start(log)) {
                child.tell(input);
                child.process.getOutputStream().close();
                return new Result(child.exitCode(), child.output());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for " + builder.command());
            } finally {
                log.toFile().delete(); // On Windows, a process that the child has left may still have it open.
            }
        }
    }
}
