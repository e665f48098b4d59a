package io.quorate.benchmarks.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.benchmarks.stored.StoredNode.Request;
import io.quorate.internal.admin.AdminClient;
import io.quorate.transport.tcp.TcpDialer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts, asks and kills the process of one {@link StoredNode}. */
final class NodeHandle {
    private static final int LOG_LINES = 20;

    private final String name;
    private final String address;
    private final Path directory;
    private final StoredTrial.Settings settings;
    private Process process;
    private BufferedReader answers;

    NodeHandle(String name, String address, Path parent, StoredTrial.Settings settings) {
        this.name = name;
        this.address = address;
        this.directory = parent.resolve(name);
        this.settings = settings;
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    Path directory() {
        return directory;
    }

    Path file() {
        return directory.resolve("node.conf");
    }

    AdminClient admin() {
        return new AdminClient(new TcpDialer(), address, settings.limit());
    }

    /** Starts a process without a replica. */
    void launch() throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-XX:-UsePerfData"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-XX:+DisplayVMOutputToStderr"));
        // A killed process leaves the native library that it has unpacked.
        command.addAll(List.of("-Djava.io.tmpdir=" + directory, "-Dquorate.log=INFO"));
        command.add("-Duser.home=" + System.getProperty("user.home")); // The default secret is there.
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), StoredNode.class.getName()));
        command.addAll(List.of(settings.database().name(), file().toString(), Long.toString(settings.rows())));
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
        answers = process.inputReader(UTF_8);
    }

    long ask(Request request) throws IOException {
        return ask(request, 0);
    }

    long ask(Request request, long argument) throws IOException {
        send(request, argument);
        return answer(request);
    }

    void send(Request request, long argument) throws IOException {
        try {
            process.getOutputStream().write((request + " " + argument + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw failure("has ended before " + request, e);
        }
    }

    /** Waits for the answer to a request that was sent. */
    long answer(Request request) throws IOException {
        FutureTask<Long> line = new FutureTask<>(() -> Long.valueOf(answers.readLine()));
        new Thread(line, "answer of " + name).start();
        Duration limit = settings.limit();
        try {
            return line.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw failure("has not answered " + request + " within " + limit.toSeconds() + " s (--limit)", e);
        } catch (ExecutionException e) {
            throw failure("has ended during " + request, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("was still busy with " + request + " when the run was interrupted", e);
        }
    }

    private IOException failure(String what, Exception cause) throws IOException {
        List<String> lines =
                new String(Files.readAllBytes(log()), UTF_8).lines().toList();
        List<String> last = lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
        return new IOException(name + " " + what + ". Its log ends with:\n" + String.join("\n", last), cause);
    }

    private Path log() {
        return directory.resolve("output.txt");
    }

    /** Kills the process, if there is one, as {@code kill -9} does. */
    void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
