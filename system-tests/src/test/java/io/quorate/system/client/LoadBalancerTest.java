package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.ConfigFactory;
import io.quorate.MonitoringServer;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.SharedCounter;
import io.quorate.system.Repository;
import io.quorate.testkit.FreePorts;
import io.quorate.testkit.internal.platform.Child;
import io.quorate.testsupport.fake.Relay;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the balancer configurations of docs/clients.md, with only their addresses and ports replaced. The clients cannot reach the members
 * directly. Without the balancer, a test is skipped, or fails with {@code -Dnginx.required} or {@code -Dhaproxy.required}.
 */
@Tag("process")
@Tag("search")
final class LoadBalancerTest {
    private static final String NGINX_STREAM = "/usr/lib/nginx/modules/ngx_stream_module.so";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final int CLIENTS = 9;

    @TempDir
    Path directory;

    private final int port = FreePorts.next();
    private final int healthPort = FreePorts.next();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<Client<?>> clients = new ArrayList<>();
    private final List<Coordination> users = new ArrayList<>();
    private Child follower;
    private Child balancer;

    /** Runs a node in its own process. */
    static final class Node {
        public static void main(String[] arguments) throws IOException {
            Replica<?> replica = start(arguments[0]);
            MonitoringServer.start(replica, new InetSocketAddress(host(3), Integer.parseInt(arguments[1])));
            awaitService(replica);
            System.out.println("the follower serves");
            System.in.read();
        }
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }

    @ParameterizedTest
    @CsvSource({"haproxy, /usr/sbin/haproxy", "nginx, " + NGINX_STREAM})
    void strayBackendsAndAHungFollowerCostNoWriteAndNoLease(String program, Path installed) throws Exception {
        assumeTrue(Files.exists(installed) || Boolean.getBoolean(program + ".required"), installed + " is missing");
        startCluster();
        startBalancer(program, 0);
        Relay front = own(new Relay(host(9) + ":" + port, Relay.Stall.NONE));
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(own(Clients.to(front.address()).connect(Coordination.MACHINE)));
            users.add(own(Coordination.of(clients.get(i))));
        }

        reconnectBesideStray(program, front, 4, "shop");
        reconnectBesideStray(program, front, 5, "other");

        startBalancer(program, 0);
        List<Lease> leases = new ArrayList<>();
        for (Coordination user : users) {
            leases.add(user.lock("job" + leases.size()).acquire(LEASE));
        }
        follower.signal("STOP");
        await().during(LEASE.plusSeconds(2))
                .atMost(LEASE.plusSeconds(5))
                .until(() -> leases.stream().allMatch(Lease::held));
        users.forEach(user -> user.counter("orders").add(1).join().orThrow());
    }

    @ParameterizedTest
    @CsvSource({"haproxy, /usr/sbin/haproxy", "nginx, " + NGINX_STREAM})
    void aClusterWithoutAQuorumLosesNoClientToAStrayBackend(String program, Path installed) throws Exception {
        assumeTrue(Files.exists(installed) || Boolean.getBoolean(program + ".required"), installed + " is missing");
        List<Replica<?>> first = startCluster();
        startBalancer(program, 0);
        Client<?> client = own(Clients.to(host(9) + ":" + port).connect(Coordination.MACHINE));
        SharedCounter orders = own(Coordination.of(client)).counter("orders");
        orders.add(1).join().orThrow();
        Replica<?> stray = startHere(4, "shop", "n4 = \"" + host(4) + ":" + port + "\"");
        awaitService(stray);
        startBalancer(program, 4);
        SharedCounter strayOrders = own(Coordination.of(stray)).counter("orders");

        first.forEach(Replica::close);

        await().during(Duration.ofSeconds(20)).atMost(Duration.ofSeconds(25)).until(() -> {
            var unused = orders.add(1);
            return strayOrders.get().join().orThrow() == 0;
        });
    }

    private void reconnectBesideStray(String program, Relay front, int number, String cluster) throws IOException {
        Replica<?> stray = startHere(number, cluster, "n" + number + " = \"" + host(number) + ":" + port + "\"");
        awaitService(stray);
        startBalancer(program, number);
        List<Long> millis = new ArrayList<>();
        long before = users.get(0).counter("orders").add(1_000).join().orThrow();
        for (int round = 0; round < 4; round++) {
            // A client shortens its pauses again once a node has served it for a second.
            await().during(Duration.ofMillis(1_500)).atMost(TIMEOUT).until(this::areAllServed);
            int connections = front.connections();
            long began = System.nanoTime();
            front.disconnect();
            var writes =
                    users.stream().map(user -> user.counter("orders").add(1)).toList();
            writes.forEach(write -> assertThat(write.join().orThrow()).isGreaterThan(before));
            millis.add(Duration.ofNanos(System.nanoTime() - began).toMillis());
            assertThat(front.connections() - connections)
                    .as("some clients have met the stray node")
                    .isGreaterThan(CLIENTS);
        }
        System.out.println(program + " reconnects all clients in " + millis + " ms");
        assertThat(millis.stream().filter(one -> one >= 1_000))
                .as("slow reconnects, of which a busy machine may cause one")
                .hasSizeLessThan(2);
        assertThat(own(Coordination.of(stray)).counter("orders").get().join().orThrow())
                .isZero();
    }

    private boolean areAllServed() {
        return clients.stream().allMatch(client -> client.health().state() == Health.State.SERVING);
    }

    /** Returns the first two nodes. The third one has a long election timeout, and so stays a follower. */
    private List<Replica<?>> startCluster() throws IOException {
        List<Relay> firewalls = new ArrayList<>();
        StringBuilder members = new StringBuilder();
        for (int i = 1; i <= 3; i++) {
            firewalls.add(own(new Relay(host(i) + ":" + port, Relay.Stall.NONE)));
            members.append("n" + i + " = \"" + firewalls.get(i - 1).address() + "\"\n");
        }
        List<Replica<?>> first =
                List.of(startHere(1, "shop", members.toString()), startHere(2, "shop", members.toString()));
        follower = own(Child.java(Node.class)
                .add(settings(3, "shop", members.toString()), Integer.toString(healthPort))
                .start(directory.resolve("n3.log")));
        await().atMost(TIMEOUT).until(() -> follower.output().contains("the follower serves"));
        await().during(Duration.ofSeconds(2))
                .atMost(TIMEOUT)
                .until(() -> first.stream().allMatch(one -> one.status().canServe()));
        firewalls.forEach(Relay::ignoreNewConnections);
        return first;
    }

    private Replica<?> startHere(int number, String cluster, String members) throws IOException {
        Replica<?> replica = own(start(settings(number, cluster, members)));
        own(MonitoringServer.start(replica, new InetSocketAddress(host(number), healthPort)));
        return replica;
    }

    private String settings(int number, String cluster, String members) {
        return String.format(
                Locale.ROOT, """
                quorate {
                  cluster = %s, node = n%d, members { %s }
                  protocol = raft, protocol-raft.election-timeout = %ds
                  transport-tcp.bind = "%s:%d", storage-file.directory = "%s/n%2$d"
                  clients.allow.anonymous = [coordination]
                }
                """, cluster, number, members, number == 3 ? 30 : 3, host(number), port, directory);
    }

    private static Replica<?> start(String settings) {
        return Quorate.start(ConfigFactory.parseString(settings), Coordination.MACHINE);
    }

    private static void awaitService(Replica<?> replica) {
        await().atMost(TIMEOUT).until(() -> replica.status().canServe());
    }

    private static String host(int number) {
        return "127.0.0.1" + number;
    }

    /** Starts or restarts the balancer. Unless {@code stray} is 0, the pool also has the node with that number. */
    private void startBalancer(String program, int stray) throws IOException {
        String page = Repository.read(Repository.ROOT.resolve("docs/clients.md"));
        String stanza = page.split("```" + program + "\n")[1].split("```")[0];
        if (stray > 0) {
            stanza = stanza.replaceFirst(
                    "(?m)^( *server )(n3 )?10.0.0.3(.*\n)",
                    "$0$1" + (program.equals("haproxy") ? "stray " : "") + "10.0.0." + stray + "$3");
        }
        stanza = stanza.replace("10.0.0.", "127.0.0.1")
                .replaceAll("(?<=:)7400\\b", Integer.toString(port))
                .replace("port 9401", "port " + healthPort);
        Path file = directory.resolve(program + ".conf");
        Child.Command command;
        if (program.equals("haproxy")) {
            Files.writeString(file, stanza);
            command = Child.command("/usr/sbin/haproxy", "-db", "-f", file.toString());
        } else {
            Files.writeString(
                    file,
                    "load_module " + NGINX_STREAM
                            + "; daemon off; master_process off; pid nginx.pid; error_log stderr; events {}\n"
                            + stanza);
            command = Child.command("/usr/sbin/nginx", "-p", directory.toString(), "-c", file.toString());
        }
        if (balancer != null) {
            balancer.close();
        }
        balancer = own(command.start(directory.resolve(program + ".log")));
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            assertThat(balancer.isAlive()).as(balancer::output).isTrue();
            new Socket(host(9), port).close();
        });
        await().during(Duration.ofMillis(200)).atMost(TIMEOUT).until(this::areAllServed);
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }
}
