package io.quorate.system.process;

import io.quorate.system.process.RemoteWorker.Verdict;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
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
    private final Child.Command command;
    private final Path log;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, CompletableFuture<Answer>> open = new ConcurrentHashMap<>();
    private Child process;
    private PrintWriter calls;

    /** The end of a call. Only an answered one has a text. */
    record Answer(Verdict verdict, String text) {}

    /** Starts the process, which writes its log into a directory. */
    WorkerProcess(String name, KvHost host, List<String> seeds, Path directory) {
        this.name = name;
        command = KvJvm.command()
                .add(RemoteWorker.class.getName(), name, String.join(",", seeds))
                .through(host.launcher())
                .with(host.environment());
        log = directory.resolve(name + ".log");
        start();
    }

    String name() {
        return name;
    }

    private synchronized void start() {
        try {
            process = command.converse(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        calls = new PrintWriter(process.process().outputWriter(StandardCharsets.UTF_8), true);
        process.listen(this::complete).exceptionally(failure -> {
            FaultRound.note("no more answers of " + name + ": " + failure.getMessage());
            return null;
        });
    }

    private void complete(String line) {
        String[] words = line.split("\t", 3);
        CompletableFuture<Answer> answer = open.remove(words[0]);
        if (answer != null) {
            answer.complete(new Answer(Verdict.valueOf(words[1]), words[2]));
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
        return answer.orTimeout(Faults.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Kills the process, as {@code kill -9} does, and starts another one. The open calls end as unknown. */
    synchronized void restart() {
        process.kill();
        open.values().forEach(answer -> answer.complete(LOST));
        open.clear();
        start();
    }

    /** Sends STOP to pause the process, or CONT to continue it. */
    synchronized void signal(String signal) {
        process.signal(signal);
    }
}
