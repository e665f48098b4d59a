package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigUtil;
import io.quorate.api.Client;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Restore a backup" in docs/disaster.md for a service with TLS and a worker that keeps running. */
@Tag("slow")
@Timeout(90)
class RestoreWithClientsTest {
    private static final Duration LEASE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final String address = FreePorts.address();

    private static void quorate(Object... args) {
        String[] words = Arrays.stream(args).map(Object::toString).toArray(String[]::new);
        assertThat(Main.commandLine().execute(words)).as("%s", List.of(words)).isZero();
    }

    /** Makes the certificates and the file of a cluster. */
    private Path prepare(String cluster) throws IOException {
        Path certs = directory.resolve(cluster + "-certs");
        quorate("certs", certs, "n1", "--admin", "anna", "--client", "worker", "--cluster", cluster);
        return Files.writeString(
                directory.resolve(cluster + ".conf"),
                "quorate { cluster = " + cluster + ", node = n1, protocol = raft, members.n1 = \"" + address + "\"\n"
                        + "storage-file.directory = " + quoted(directory.resolve(cluster)) + "\n"
                        + "transport-tcp.tls.directory = " + quoted(certs.resolve("n1")) + "\n"
                        + "clients.allow.worker = [coordination] }");
    }

    private static String quoted(Path path) {
        return ConfigUtil.quoteString(path.toString());
    }

    @Test
    void aRunningWorkerFollowsTheRestoredClusterWhenItHasItsNewCertificate() throws IOException, InterruptedException {
        Path backup = directory.resolve("shop.backup");
        Path certificate = directory.resolve("shop-certs/worker");
        Path file = prepare("shop");
        try (Client<?> client =
                        Clients.to(address).tls(certificate).deadline(LEASE).open(Coordination.MACHINE);
                Coordination worker = Coordination.of(client)) {
            Lease lost;
            try (Coordination old = Coordination.start(file)) {
                old.counter("orders").add(5).join().orThrow();
                quorate("admin", "--connect", address, "--tls", directory.resolve("shop-certs/anna"), "backup", backup);
                worker.counter("orders").add(100).join().orThrow();
                lost = worker.lock("report").acquire(LEASE);
            }

            Path next = prepare("copy");
            quorate("restore", backup, "--config", next);
            try (Coordination restored = Coordination.start(next)) {
                await().atMost(LEASE).until(() -> client.health().detail().contains("TLS has failed"));
                for (String name : List.of("ca.pem", "cert.pem", "key.pem")) {
                    Path fresh = directory.resolve("copy-certs/worker").resolve(name);
                    Files.copy(fresh, certificate.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                }

                assertThat(worker.counter("orders").add(1).join().orThrow()).isEqualTo(6);
                assertThat(lost.held()).isFalse();
                lost.lost().toCompletableFuture().join();
                Lease present = restored.lock("report").acquire(LEASE);
                lost.close();
                assertThat(present.number()).isGreaterThan(lost.number());
                assertThat(worker.lock("report").tryAcquire(LEASE)).isEmpty();
            }
        }
    }

    private Path prepareWithoutTls(String cluster) throws IOException {
        return Files.writeString(
                directory.resolve(cluster + ".conf"),
                "quorate { cluster = " + cluster + ", node = n1, protocol = raft, members.n1 = \"" + address + "\"\n"
                        + "storage-file.directory = " + quoted(directory.resolve(cluster)) + "\n"
                        + "clients.allow.anonymous = [coordination] }");
    }

    @Test
    void noClientFollowsACopyEvenIfItsClusterIsDown() throws IOException {
        Path backup = directory.resolve("shop.backup");
        Path file = prepareWithoutTls("shop");
        try (Client<?> client = Clients.to(address).deadline(LEASE).open(Coordination.MACHINE);
                Coordination worker = Coordination.of(client)) {
            try (Coordination original = Coordination.start(file)) {
                worker.counter("orders").add(5).join().orThrow();
                quorate("admin", "--connect", address, "backup", backup);
            }

            Path staging = prepareWithoutTls("staging");
            quorate("restore", backup, "--copy", "--config", staging);
            try (Coordination copy = Coordination.start(staging)) {
                assertThat(copy.counter("orders").add(100).join().orThrow()).isEqualTo(105);
                await().atMost(LEASE).until(() -> !client.isAlive());
            }

            try (Coordination original = Coordination.start(file)) {
                assertThat(worker.counter("orders").add(1).join().orThrow()).isEqualTo(6);
            }
        }
    }
}
