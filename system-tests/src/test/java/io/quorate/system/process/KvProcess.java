package io.quorate.system.process;

import io.quorate.examples.cli.AllCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs {@code ./quorate kv --config FILE} or a {@link LockingNode} in its own process, without the launcher. */
final class KvProcess {
    private static final long END_SECONDS = 120;

    private final Process process;
    private final Path output;

    KvProcess(Path config, KvHost host) {
        this(config, host, KvJvm.options());
    }

    /** Starts a process with other options for the JVM, which include the class path. */
    KvProcess(Path config, KvHost host, List<String> options) {
        try {
            output = Files.createTempFile(
                    config.getParent(), config.getFileName().toString(), ".log");
            List<String> command = new ArrayList<>(java(host, options));
            Class<?> program = host.environment().containsKey(LockingNode.FILE) ? LockingNode.class : AllCommands.class;
            command.addAll(List.of(program.getName(), "kv", "--config", config.toString()));
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().putAll(host.environment());
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts any command. */
    KvProcess(ProcessBuilder builder, Path output) throws IOException {
        this.output = output;
        this.process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** Returns the command that starts a small JVM on a host. */
    static List<String> java(KvHost host, List<String> options) {
        List<String> command = new ArrayList<>(host.launcher());
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xshare:auto"));
        command.addAll(options);
        return command;
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Waits until the process has ended. */
    int exitCode() throws InterruptedException {
        if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("the process does not end; its output is:\n" + output());
        }
        return process.exitValue();
    }

    /** Sends SIGTERM, as the operating system does at shutdown. */
    void terminate() {
        process.destroy();
    }

    /** Sends STOP to pause the process, or CONT to continue it. */
    void signal(String name) {
        signal(process, name);
    }

    static void signal(Process process, String name) {
        try {
            new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process, as {@code kill -9} does. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }
}
