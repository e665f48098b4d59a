package io.quorate.system.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A node with its settings and its directory. Its replica can move from one {@link HostProcess} to another. */
final class Node implements Caller {
    private final String name;
    private final String address;
    private final Path file;
    private final String settings;
    private final Application application;
    private volatile HostProcess host;
    private volatile int newestVersion;
    private volatile String transport = "";
    private volatile String further = "";

    /** The part of a replica's status that the tests need. */
    record Status(
            boolean serves,
            String leader,
            long epoch,
            String protocol,
            int version,
            long base,
            long snapshot,
            long applied,
            String health) {}

    Node(String name, String address, Path file, String settings, Application application) {
        this.name = name;
        this.address = address;
        this.file = file;
        this.settings = settings;
        this.application = application;
        writeSettings();
    }

    String name() {
        return name;
    }

    String address() {
        return address;
    }

    Path file() {
        return file;
    }

    /** Returns the directory of its log and its snapshots. */
    Path directory() {
        return file.resolveSibling(name);
    }

    /** Returns the process of its last start. */
    HostProcess host() {
        return host;
    }

    String cluster() {
        return file.getParent().getFileName().toString();
    }

    /** Sets the newest version of the application that the node accepts from its next start on. */
    void limitVersion(int newest) {
        newestVersion = newest;
        writeSettings();
    }

    /** Returns the argument of {@link #limitVersion}, or 0 without a limit. */
    int newestVersion() {
        return newestVersion;
    }

    /** Returns the settings with which this node was created. */
    String settings() {
        return settings;
    }

    /** Replaces TCP from the next start on. The argument has the settings of another transport, or is empty. */
    void useTransport(String lines) {
        transport = lines;
        writeSettings();
    }

    String transport() {
        return transport;
    }

    /** Adds settings from the next start on. They replace those of the previous call. */
    void useSettings(String lines) {
        further = lines;
        writeSettings();
    }

    private void writeSettings() {
        String limit = newestVersion == 0 ? "" : "quorate.max-application-version = " + newestVersion + "\n";
        try {
            Files.writeString(file, settings + transport + limit + further);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the command {@code quorate admin} for this node. */
    List<String> admin(String... arguments) {
        return adminWith(file, arguments);
    }

    /** Returns the same command with another node's file, which it needs only for a transport other than TCP. */
    List<String> adminWith(Path configuration, String... arguments) {
        List<String> command = new ArrayList<>(List.of("quorate", "admin", "--connect", address));
        if (!transport.isEmpty()) {
            command.addAll(List.of("--config", configuration.toString()));
        }
        command.addAll(List.of(arguments));
        return command;
    }

    /** Appends a line, and asserts that the ledger begins with earlier lines. Returns the ledger. */
    List<Line> assertContinues(List<Line> earlier) {
        assertServes();
        ask("append", "upgraded." + name);
        List<Line> lines = lines();
        assertThat(lines).as("the ledger of %s", this).startsWith(earlier.toArray(Line[]::new));
        assertThat(lines).extracting(Line::name).doesNotHaveDuplicates();
        assertThat(lines).extracting(Line::time).as("the time of the cluster").isSorted();
        return lines;
    }

    void start(HostProcess process) {
        start(process, application.program());
    }

    /** Starts another release of the application, by the name of its class below the package {@code program}. */
    void start(HostProcess wanted, String program) {
        HostProcess process = wanted.hostOf(this);
        process.ask(words("start", program));
        host = process;
    }

    /** Closes the replica, and returns the last index of its log. */
    long stop() {
        return number("stop");
    }

    /** Closes the replica, and starts it in the same process with its present settings. */
    void restart() {
        stop();
        start(host);
    }

    /** Closes the replica, and waits until it serves in another process. */
    void moveTo(HostProcess process) {
        stop();
        start(process);
        assertServes();
    }

    /** Returns the output of {@code admin status}, in the build of this node. */
    String adminStatus() {
        List<String> command = admin("status");
        // The command fails while the node cannot serve, as during an election.
        return await("prints its status")
                .ignoreException(AssertionError.class)
                .until(() -> host.ask(command), text -> !text.isEmpty());
    }

    /** Returns the output of {@code admin status} in any process, even if the node cannot serve. */
    String adminStatus(HostProcess operator, String... options) {
        List<String> command = admin("status");
        command.addAll(List.of(options));
        return operator.send(command).exceptionally(Throwable::toString).join().replaceAll("\\s+", " ");
    }

    CompletableFuture<String> send(String operation, Object... args) {
        return host.send(words(operation, args));
    }

    @Override
    public String ask(String operation, Object... args) {
        return host.ask(words(operation, args));
    }

    /** Lets this node lead. A busy machine can cause another election at any time. */
    void lead() {
        await("leads").until(() -> {
            ask("lead");
            return leads();
        });
    }

    boolean leads() {
        return status().leader().equals(name);
    }

    /** A replica that cannot read its data stays degraded, so the test need not wait for the timeout. */
    void assertServes() {
        Status status = await("serves", now -> now.serves() || now.health().matches(".*(DEGRADED|HALTED).*"));
        assertThat(status.serves())
                .as("%s serves; it reports %s", this, status.health())
                .isTrue();
    }

    /** Takes snapshots until the log begins after the index. The log keeps what a connected member still needs. */
    void cutLogAfter(long index) {
        await("cuts its log after index " + index).until(() -> {
            ask("snapshot");
            return status().base() > index;
        });
    }

    Status status() {
        String[] parts = ask("status").split(" ", 9);
        return new Status(
                Boolean.parseBoolean(parts[0]),
                parts[1],
                Long.parseLong(parts[2]),
                parts[3],
                Integer.parseInt(parts[4]),
                Long.parseLong(parts[5]),
                Long.parseLong(parts[6]),
                Long.parseLong(parts[7]),
                parts[8]);
    }

    /** Waits for a status. A failure shows the last one. */
    Status await(String what, Predicate<Status> condition) {
        return await(what).until(this::status, condition);
    }

    private List<String> words(String operation, Object... args) {
        return Stream.concat(Stream.of(operation, file), Stream.of(args))
                .map(String::valueOf)
                .toList();
    }

    @Override
    public String toString() {
        return name + " of " + cluster();
    }
}
