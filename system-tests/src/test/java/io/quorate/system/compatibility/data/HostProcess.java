package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Quorate;
import io.quorate.coordination.Coordination;
import io.quorate.raft.RaftFactory;
import io.quorate.storage.file.FileLogStorage;
import io.quorate.system.compatibility.data.program.Host;
import io.quorate.testkit.internal.platform.Child;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/** A running {@link Host}. The directory of its log is also its home. Any thread may send requests. */
final class HostProcess implements AutoCloseable {
    /** The limit of every wait. Only a failing test reaches it. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Build build;
    private final Path log;
    private final Child child;
    private final PrintWriter requests;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, CompletableFuture<String>> open = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> listening;
    private volatile Function<Node, HostProcess> hosts = node -> this;

    HostProcess(Build build, Path log) throws IOException {
        this(build, log, Map.of());
    }

    HostProcess(Build build, Path log, Map<String, String> variables) throws IOException {
        this.build = build;
        this.log = log;
        Child.Command command = Child.command(build.command(log.getParent()));
        build.setup().prepare(command.builder().environment());
        child = command.with(variables).converse(log);
        requests = new PrintWriter(child.process().outputWriter(StandardCharsets.UTF_8), true);
        listening = child.listen(line -> complete(line.split("\t", 3)));
        listening.whenComplete((nothing, failure) -> failOpenRequests());
    }

    Build build() {
        return build;
    }

    /** Passes the starts of some nodes on to another process. One member that runs the baseline keeps the way back open. */
    void leave(Predicate<Node> nodes, HostProcess other) {
        hosts = node -> nodes.test(node) ? other : this;
    }

    HostProcess hostOf(Node node) {
        return hosts.apply(node);
    }

    /** Sends a request. The future fails if the operation fails, or if the process ends first. */
    CompletableFuture<String> send(List<String> words) {
        String number = String.valueOf(numbers.incrementAndGet());
        CompletableFuture<String> answer = new CompletableFuture<>();
        open.put(number, answer);
        requests.println(number + "\t" + String.join("\t", words));
        if (listening.isDone()) {
            failOpenRequests();
        }
        return answer.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Sends a request and waits for the answer. */
    String ask(List<String> words) {
        try {
            return send(words).join();
        } catch (CompletionException e) {
            throw new AssertionError(
                    "Build " + build.name() + " failed at " + words + ": " + e.getCause() + ". Its log is " + log, e);
        }
    }

    /** Asserts that the process runs the shared program on the classes of the expected build. */
    void assertRuns(Build expected) {
        assertThat(origin(Host.class)).isEqualTo(real(expected.program()));
        for (Class<?> type : List.of(Quorate.class, RaftFactory.class, FileLogStorage.class, Coordination.class)) {
            assertThat(origin(type))
                    .as("the origin of %s", type)
                    .isIn(expected.libraries().stream()
                            .filter(Files::exists)
                            .map(HostProcess::real)
                            .toList());
        }
    }

    private Path origin(Class<?> type) {
        return real(Path.of(URI.create(ask(List.of("origin", type.getName())))));
    }

    /** The repository may be reached through a symbolic link, which the JVM resolves. */
    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void complete(String[] words) {
        // The JVM itself may print a warning, and a killed process may leave a part of a line.
        if (words.length < 3 || !open.containsKey(words[0])) {
            return;
        }
        CompletableFuture<String> answer = open.remove(words[0]);
        if (words[1].equals("ok")) {
            answer.complete(words[2]);
        } else {
            answer.completeExceptionally(new IllegalStateException(words[2]));
        }
    }

    private void failOpenRequests() {
        open.values()
                .forEach(answer -> answer.completeExceptionally(new IllegalStateException("the process has ended")));
    }

    /** Ends the process like {@code kill -9}, and waits until it is gone. */
    void kill() {
        child.kill();
    }

    @Override
    public void close() {
        kill();
    }
}
