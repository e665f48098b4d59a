package io.quorate.system.process;

import io.quorate.system.process.RemoteWorker.Verdict;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Runs a {@link RemoteWorker} on a host. Thread-safe. */
final class WorkerProcess {
    private static final Answer LOST = new Answer(Verdict.UNKNOWN, "");

    private final String name;
    private final ProcessBuilder builder;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, CompletableFuture<Answer>> open = new ConcurrentHashMap<>();
    private Process process;
    private PrintWriter calls;

    /** The end of a call. Only an answered one has a text. */
    record Answer(Verdict verdict, String text) {}

    /** Starts the process, which writes its log into a directory. */
    WorkerProcess(String name, KvHost host, List<String> seeds, Path directory) {
        this.name = name;
        List<String> command = new ArrayList<>(KvProcess.java(host, KvJvm.options()));
        command.addAll(List.of(RemoteWorker.class.getName(), name, String.join(",", seeds)));
        builder = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(name + ".log").toFile()));
        builder.environment().putAll(host.environment());
        start();
    }

    String name() {
        return name;
    }

    private synchronized void start() {
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        calls = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        BufferedReader answers = process.inputReader(StandardCharsets.UTF_8);
        Thread reader = new Thread(() -> read(answers), "answers of " + name);
        reader.setDaemon(true);
        reader.start();
    }

    private void read(BufferedReader answers) {
        try (answers) {
            for (String line = answers.readLine(); line != null; line = answers.readLine()) {
                String[] words = line.split("\t", 3);
                CompletableFuture<Answer> answer = open.remove(words[0]);
                if (answer != null) {
                    answer.complete(new Answer(Verdict.valueOf(words[1]), words[2]));
                }
            }
        } catch (IOException e) {
            FaultRound.note("no more answers of " + name + ": " + e.getMessage());
        }
    }

    /** Sends a call and waits for its end. Throws if there is none, because a client ends each call at its deadline. */
    Answer call(KvCall call) {
        String number = Long.toString(numbers.incrementAndGet());
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        synchronized (this) {
            if (!process.isAlive()) {
                throw new AssertionError(name + " has ended without a reason; see " + name + ".log");
            }
            open.put(number, answer);
            calls.println(String.join("\t", number, call.op().name(), call.key(), call.value()));
        }
        return answer.orTimeout(Faults.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Kills the process, as {@code kill -9} does, and starts another one. The open calls end as unknown. */
    synchronized void restart() {
        process.destroyForcibly().onExit().join();
        open.values().forEach(answer -> answer.complete(LOST));
        open.clear();
        start();
    }

    /** Sends STOP to pause the process, or CONT to continue it. */
    synchronized void signal(String signal) {
        KvProcess.signal(process, signal);
    }
}
