package io.quorate.examples.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.testkit.internal.platform.Child;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A server of Debian's PostgreSQL for one test class, on a free loopback port. */
final class PostgresServer {
    private static final String MISSING = "PostgreSQL is missing; install it with apt-get install postgresql";
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path programs = programs();
    private final Path directory;
    private final String url;
    /** Stops the server if the tests are interrupted. */
    private final Thread hook = new Thread(this::shutDown);

    /** Starts a server in an empty directory. Skips the tests if PostgreSQL is missing, unless it is required. */
    PostgresServer(Path directory) throws IOException {
        this.directory = directory;
        String password = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("password"), password);
        if (ROOT) {
            run(List.of("chown", "-R", "postgres", directory.toString()));
        }
        postgres("initdb", "--username=quorate", "--pwfile=password", "--auth=md5", "--locale=C", "-E", "UTF8", "-N");
        int port = freePort();
        url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=quorate&password=" + password;
        String options = "-c listen_addresses=127.0.0.1 -c unix_socket_directories= -p " + port;
        postgres("pg_ctl", "--log=log", "--options=" + options, "--wait", "start");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private static Path programs() {
        File[] versions = new File("/usr/lib/postgresql").listFiles();
        Optional<Path> found = Arrays.stream(versions == null ? new File[0] : versions)
                .map(version -> version.toPath().resolve("bin"))
                .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                .max(Comparator.naturalOrder());
        if (found.isEmpty() && !Boolean.getBoolean("postgresql.required")) {
            System.out.println("Skipped: " + MISSING);
            assumeTrue(false, MISSING);
        }
        return found.orElseThrow(() -> new AssertionError(MISSING));
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** Runs a program of PostgreSQL, which refuses to run as root. */
    private void postgres(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (ROOT) {
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"));
        }
        command.addAll(List.of(programs.resolve(program).toString(), "--pgdata=data"));
        command.addAll(List.of(arguments));
        run(command);
    }

    private void run(List<String> command) throws IOException {
        Child.Result result = Child.command(command).in(directory).run();
        assertThat(result.exitCode())
                .as("the exit code of %s:%n%s", command, result.output())
                .isZero();
    }

    String url() {
        return url;
    }

    void stop() {
        Runtime.getRuntime().removeShutdownHook(hook);
        shutDown();
    }

    private void shutDown() {
        try {
            postgres("pg_ctl", "--mode=immediate", "--wait", "stop");
        } catch (IOException e) {
            throw new AssertionError("the server in " + directory + " cannot be stopped", e);
        }
    }
}
