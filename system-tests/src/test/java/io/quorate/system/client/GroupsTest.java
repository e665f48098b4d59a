package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus.Health;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.client.Clients;
import io.quorate.internal.admin.AdminClient;
import io.quorate.spi.tls.CertifiedName.Role;
import io.quorate.system.Certificates;
import io.quorate.system.client.Bank.Balance;
import io.quorate.system.client.Bank.Deposit;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs whole replicas of several groups behind one port and one certificate for each node. */
@Tag("slow")
@Timeout(120)
class GroupsTest {
    private static final List<String> FIRST = List.of("n1", "n2", "n3");
    private static final StateMachine<Fragile> FRAGILE =
            StateMachine.of(Fragile::new).command(1, Break.class);

    private final Map<String, String> ports = new TreeMap<>();
    private final Map<String, Path> issued = new TreeMap<>();
    private final Map<String, Replica<?>> replicas = new TreeMap<>();

    @TempDir
    private Path directory;

    private Certificates certificates;
    private Path worker;

    static final class Fragile {}

    record Break() implements Command<Fragile, Void> {
        @Override
        public Void apply(Fragile state, Context context) {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    @BeforeEach
    void issueCertificates() throws IOException {
        certificates = new Certificates(directory, "shop");
        worker = certificates.issue(Role.CLIENT, "worker");
        for (String node : List.of("n1", "n2", "n3", "n4")) {
            ports.put(node, FreePorts.address());
            issued.put(node, certificates.issue(Role.NODE, node));
        }
    }

    @AfterEach
    void close() {
        replicas.values().forEach(Replica::close);
    }

    private String address(String node, int group) {
        return ports.get(node) + "/" + group;
    }

    private String members(int group) {
        return FIRST.stream()
                .map(node -> node + " = \"" + address(node, group) + "\"")
                .collect(Collectors.joining(", ", "members { ", " }"));
    }

    private <S> Replica<S> start(String node, int group, StateMachine<S> machine, String settings) {
        String text = String.join(
                "\n",
                "quorate { cluster = \"shop/" + group + "\", node = " + node,
                "protocol = " + (group % 2 == 0 ? "omnipaxos" : "raft"),
                "storage-file.directory = " + quoted(directory.resolve(node + "-" + group)),
                "transport-tcp.tls.directory = " + quoted(issued.get(node)),
                machine == FRAGILE ? "" : "clients.allow.worker = [Deposit, Balance]",
                settings,
                "}");
        Replica<S> replica = Quorate.start(ConfigFactory.parseString(text), machine);
        replicas.put(node + "/" + group, replica);
        return replica;
    }

    private static String quoted(Path path) {
        return ConfigUtil.quoteString(path.toString());
    }

    private <S> List<Replica<S>> form(int group, StateMachine<S> machine, String settings) {
        List<Replica<S>> all = FIRST.stream()
                .map(node -> start(node, group, machine, members(group) + "\n" + settings))
                .toList();
        all.forEach(GroupsTest::awaitServing);
        return all;
    }

    private static void awaitServing(Replica<?> replica) {
        await().atMost(Members.TIMEOUT).until(() -> replica.status().canServe());
    }

    private Clients clients(String address) {
        return Clients.to(address).tls(worker).deadline(Members.TIMEOUT);
    }

    @Test
    void groupsWithDifferentProtocolsKeepTheirOwnStates() throws IOException {
        form(1, Bank.MACHINE, "");
        form(2, Bank.MACHINE, "");
        try (var one = clients(address("n1", 1)).connect(Bank.MACHINE);
                var two = clients(address("n1", 2)).connect(Bank.MACHINE)) {
            assertThat(one.propose(new Deposit("a", 1)).join().orThrow()).isEqualTo(1);
            assertThat(two.propose(new Deposit("a", 20)).join().orThrow()).isEqualTo(20);

            replicas.get("n1/1").close();
            assertThat(one.query(new Balance("a")).join().orThrow())
                    .as("the client has learned the addresses of the other members")
                    .isEqualTo(1);
        }
        var dialer = new TcpDialer().certified(certificates.issue(Role.ADMIN, "anna"));
        assertThat(new AdminClient(dialer, address("n1", 2), Members.TIMEOUT)
                        .status()
                        .cluster())
                .isEqualTo("shop/2");
    }

    @Test
    void aClientIsToldWhatIsWrongWithItsAddress() {
        start("n1", 1, Bank.MACHINE, "members.n1 = \"" + address("n1", 1) + "\"");
        assertThatThrownBy(() -> clients(ports.get("n1")).connect(Bank.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("add the number of the group");
        assertThatThrownBy(() -> clients(address("n1", 9))
                        .deadline(Duration.ofSeconds(3))
                        .connect(Bank.MACHINE))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("does not run group 9");
    }

    @Test
    void aGroupThatFailsRestartsOrFetchesASnapshotDisturbsNoOther() {
        String pilot = "autopilot.voters = 3\nsnapshots { entries = 20, step = 10, margin-entries = 0 }";
        List<Replica<Fragile>> fragile = form(1, FRAGILE, "");
        List<Replica<Bank>> growing = form(2, Bank.MACHINE, pilot);
        form(3, Bank.MACHINE, "");
        try (var client = clients(address("n1", 3)).connect(Bank.MACHINE)) {
            long[] sent = {0};
            Runnable deposit =
                    () -> assertThat(client.propose(new Deposit("a", 1)).join().orThrow())
                            .isEqualTo(++sent[0]);

            var unused = fragile.get(0).propose(new Break());
            await().atMost(Members.TIMEOUT)
                    .until(() -> fragile.get(0).status().health().state() == Health.State.DEGRADED);
            deposit.run();
            fragile.forEach(Replica::close);
            deposit.run();

            while (growing.stream().anyMatch(replica -> replica.status().base() == 0)) {
                growing.get(0).propose(new Deposit("b", 1)).join();
            }
            Replica<Bank> joiner = start(
                    "n4",
                    2,
                    Bank.MACHINE,
                    pilot + "\naddress = \"" + address("n4", 2) + "\", join = \"" + address("n1", 2) + "\"");
            growing.get(1).close();
            Replica<Bank> restarted = start("n2", 2, Bank.MACHINE, members(2) + "\n" + pilot);
            while (!joiner.status().canServe() || !restarted.status().canServe()) {
                deposit.run();
            }
            assertThat(joiner.status().snapshot()).isPositive();
            assertThat(joiner.status().configuration().orElseThrow().member(NodeId.of("n4")))
                    .hasValueSatisfying(member -> assertThat(member.address()).isEqualTo(address("n4", 2)));
        }
    }
}
