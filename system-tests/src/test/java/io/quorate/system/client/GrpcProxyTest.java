package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.client.Clients;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.tls.CredentialSource;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.transport.grpc.GrpcDialer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All connections of a cluster pass through nginx. Without nginx, the test is skipped, or fails with {@code -Dnginx.required}. */
@Tag("process")
@Tag("search")
final class GrpcProxyTest {
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The same as in docs/grpc.md. */
    private static final String SERVER = """
            server {
              listen %s http2;
              location /quorate.Transport/ {
                grpc_pass %s;
                grpc_set_header X-Forwarded-For $remote_addr;
                client_max_body_size 0;
                client_body_buffer_size 4m;
              }
            }
            """;

    @TempDir
    Path directory;

    private final List<String> proxied =
            Stream.generate(FreePorts::address).limit(3).toList();
    private final List<String> direct =
            Stream.generate(FreePorts::address).limit(3).toList();
    private final List<Replica<Bank>> replicas = new ArrayList<>();

    @AfterEach
    void closeReplicas() {
        replicas.forEach(Replica::close);
    }

    @Test
    void nodesAndClientsPassTheProxyButDoNotCountAsLocal() throws IOException {
        assumeTrue(Files.isExecutable(NGINX) || Boolean.getBoolean("nginx.required"), "nginx is not installed");
        IntStream.range(0, 3).forEach(this::start);
        Clients clients = Clients.to(proxied.get(0) + "/7")
                .dialer(new GrpcDialer(CredentialSource.none()))
                .deadline(TIMEOUT);
        try (Child nginx = startProxy();
                Client<Bank> client = clients.connect(Bank.MACHINE)) {
            // Together, these commands exceed every buffer and window on their way.
            Bank.Deposit large = new Bank.Deposit("x".repeat(60_000), 1);
            for (int i = 1; i <= 100; i++) {
                assertThat(client.propose(large).join().orThrow()).isEqualTo(i);
            }
            assertThatThrownBy(() -> new GrpcDialer(CredentialSource.none()).dial(proxied.get(0) + "/7", TIMEOUT))
                    .hasMessageContaining("refuses administration from other machines");
            new GrpcDialer(CredentialSource.none())
                    .dial(direct.get(0) + "/7", TIMEOUT)
                    .close();

            for (int i = 0; i < 3; i++) {
                replicas.get(i).close();
                assertThat(client.propose(large).join().orThrow()).isEqualTo(101 + i);
                Replica<Bank> restarted = start(i);
                await().atMost(TIMEOUT).until(() -> restarted.status().canServe());
            }
            assertThat(nginx.output()).doesNotContain("too large");
        }
    }

    @Test
    void aClientThatReachesOnlyTheBalancerLosesNoCommandWhenThatRestarts() throws IOException {
        assumeTrue(Files.isExecutable(NGINX) || Boolean.getBoolean("nginx.required"), "nginx is not installed");
        IntStream.range(0, 3).forEach(this::start);
        String balancer = FreePorts.address();
        String servers = "upstream nodes { server " + String.join("; server ", direct) + "; }\n"
                + String.format(Locale.ROOT, SERVER, balancer, "nodes");
        Dialer grpc = new GrpcDialer(CredentialSource.none()).forClients();
        Dialer firewall = (address, timeout) -> address.startsWith(balancer)
                ? grpc.dial(address, timeout)
                : new CompletableFuture<Dialer.Conversation>()
                        .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
        try (Child members = startProxy();
                Client<Bank> client =
                        Clients.to(balancer + "/7").dialer(firewall).open(Bank.MACHINE)) {
            await().atMost(TIMEOUT)
                    .until(() -> replicas.stream().allMatch(one -> one.status().canServe()));
            for (int sum = 1; sum <= 5; sum++) {
                try (Child restarted = startNginx("balancer", servers)) {
                    assertThat(client.propose(new Bank.Deposit("anna", 1)).join())
                            .as(() -> members.output() + restarted.output())
                            .hasFieldOrPropertyWithValue("result", (long) sum);
                }
            }
        }
    }

    private Replica<Bank> start(int index) {
        String text = String.format(
                Locale.ROOT, """
                quorate {
                  cluster = "bank/7", protocol = raft, node = n%d, members { n0 = "%s/7", n1 = "%s/7", n2 = "%s/7" }
                  transport = grpc, transport-grpc.bind = "%s", storage-file.directory = "%s/n%1$d"
                  transport-grpc.tls.plain = accepted
                  clients { insecure = true, allow.anonymous = [Deposit] }
                }
                """, index, proxied.get(0), proxied.get(1), proxied.get(2), direct.get(index), directory);
        Replica<Bank> replica = Quorate.start(ConfigFactory.parseString(text), Bank.MACHINE);
        replicas.add(replica);
        return replica;
    }

    private Child startProxy() throws IOException {
        return startNginx(
                "proxy",
                IntStream.range(0, 3)
                        .mapToObj(i -> String.format(Locale.ROOT, SERVER, proxied.get(i), direct.get(i)))
                        .collect(Collectors.joining()));
    }

    private Child startNginx(String name, String servers) throws IOException {
        StringBuilder text = new StringBuilder("daemon off; master_process off; pid " + name
                + ".pid; error_log stderr; events {} http { access_log off;\n");
        for (String kind : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
            text.append(kind).append("_temp_path temp;\n");
        }
        Files.writeString(
                directory.resolve(name + ".conf"), text.append(servers).append("}"));
        return Child.command(NGINX.toString(), "-p", directory.toString(), "-c", name + ".conf")
                .start(directory.resolve(name + ".log"));
    }
}
