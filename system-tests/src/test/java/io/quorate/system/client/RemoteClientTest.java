package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.quorate.Quorate;
import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Consistency;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaStatus;
import io.quorate.api.StartException;
import io.quorate.api.StartException.Subject;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.client.Clients;
import io.quorate.internal.replica.LocalReplica;
import io.quorate.system.client.Bank.Balance;
import io.quorate.system.client.Bank.Clear;
import io.quorate.system.client.Bank.Deposit;
import io.quorate.system.client.Bank.Print;
import io.quorate.system.client.Bank.Reached;
import io.quorate.testkit.FreePorts;
import io.quorate.transport.tcp.TcpDialer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What only a client in another process can meet: admission, rights, limits and the loss of its node. */
@Timeout(60)
@Tag("slow")
class RemoteClientTest {
    private static final String ALL = "clients.allow.anonymous = [bank]";

    @TempDir
    private Path directory;

    private Members<Bank> single(String settings) {
        return new Members<>(directory, 1, Bank.MACHINE, settings);
    }

    private static Clients to(Members<?> members) {
        return Clients.to(members.address("n1")).deadline(Members.TIMEOUT);
    }

    private static void assertRefused(Runnable connect, Subject subject, String... words) {
        assertThatThrownBy(connect::run)
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.subject()).isEqualTo(subject))
                .hasMessageContainingAll(words);
    }

    @Test
    void noClientIsAdmittedUnlessTheFileAllowsIt() {
        try (var members = single("")) {
            assertRefused(() -> to(members).connect(Bank.MACHINE), Subject.REFUSED, "quorate.clients.allow.anonymous");
            assertRefused(
                    () -> to(members).dialer(new TcpDialer()).connect(Bank.MACHINE),
                    Subject.REFUSED,
                    "quorate.clients.allow.anonymous");
        }
    }

    @Test
    void aMissingNodeIsNamed() {
        String address = FreePorts.address();
        assertRefused(
                () -> Clients.to(address).deadline(Duration.ofMillis(200)).connect(Bank.MACHINE),
                Subject.ADDRESS,
                "within 0.2 s");
    }

    @Test
    void aClientAboveTheLimitIsRefusedUntilAnotherLeaves() {
        try (var members = single(ALL + ", clients.max = 1")) {
            try (var first = to(members).connect(Bank.MACHINE)) {
                assertRefused(
                        () -> to(members).deadline(Duration.ofSeconds(2)).connect(Bank.MACHINE),
                        Subject.REFUSED,
                        "quorate.clients.max");
            }
            try (var next = to(members).open(Bank.MACHINE)) {
                assertThat(next.query(new Balance("a")).join().orThrow()).isZero();
            }
        }
    }

    record Swapped(long amount, String account) implements Command<Bank, Long> {
        @Override
        public Long apply(Bank bank, Context context) {
            return amount;
        }
    }

    @Test
    void aClientWithOtherTypesDoesNotConnect() {
        try (var members = single(ALL)) {
            StateMachine<Bank> other = StateMachine.of(Bank::new).command(1, Swapped.class);
            assertRefused(() -> to(members).connect(other), Subject.TYPES, "Swapped");
            try (var older = to(members).connect(StateMachine.of(Bank::new).command(1, Deposit.class))) {
                assertThat(older.propose(new Deposit("a", 1)).join().orThrow()).isEqualTo(1);
            }
        }
    }

    @Test
    void refusedCommandsDoNotHoldUpTheOthers() {
        try (var members = single("clients.allow.anonymous = [Deposit, Print]");
                var client = to(members).connect(Bank.MACHINE)) {
            var before = client.propose(new Deposit("a", 1));
            var forbidden = client.propose(new Clear());
            var withNull = client.propose(new Deposit(null, 1));
            var large = client.propose(new Deposit("a".repeat(1_100_000), 1));
            var hugeResult = client.propose(new Print(5 << 20));
            var after = client.propose(new Deposit("a", 1));

            assertThat(before.join().orThrow()).isEqualTo(1);
            assertThat(dropped(forbidden)).contains("lacks the right to use Clear");
            assertThat(dropped(withNull)).contains("component account of Deposit is null");
            assertThat(dropped(large)).contains("at most 1048576 bytes (limits.command-bytes)");
            assertThatThrownBy(hugeResult::join).hasMessageContaining("the command was applied at index");
            assertThat(after.join().orThrow()).isEqualTo(2);
            assertThat(dropped(client.query(new Balance("a")))).contains("lacks the right to use Balance");
        }
    }

    /** All results together exceed what the cluster keeps for a session, and what a node keeps for a client. */
    @Test
    void largeResultsAndAnswersArriveInAPipeline() {
        try (var members = single(ALL);
                var client = to(members).connect(Bank.MACHINE)) {
            List<CompletableFuture<Outcome<String>>> outcomes = IntStream.range(0, 500)
                    .mapToObj(i ->
                            i % 2 == 0 ? client.propose(new Print(100_000)) : client.query(new Bank.Statement(100_000)))
                    .toList();
            assertThat(outcomes)
                    .allSatisfy(one -> assertThat(one.join().orThrow().length()).isEqualTo(100_000));
        }
    }

    private static String dropped(CompletableFuture<? extends Outcome<?>> outcome) {
        return ((Outcome.Dropped<?>) outcome.join()).reason();
    }

    @Test
    void aClientFindsTheOtherMembersWhenItsNodeIsKilled() {
        try (var members = new Members<>(directory, 3, Bank.MACHINE, ALL);
                var client = to(members).connect(Bank.MACHINE)) {
            CompletableFuture<Long> all = client.watch(new Reached("a", 5_000));
            List<CompletableFuture<Outcome<Long>>> outcomes = IntStream.range(0, 5_000)
                    .mapToObj(i -> client.propose(new Deposit("a", 1)))
                    .toList();
            outcomes.get(500).join();
            ((LocalReplica<Bank>) members.replica("n1")).kill();

            assertThat(outcomes.stream().map(one -> one.join().orThrow().intValue()))
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, 5_000).boxed().toList());
            assertThat(all.join()).isEqualTo(5_000);
        }
    }

    @Test
    void theHealthNamesARefusedSubscriptionUntilItsConnectionEnds() {
        String allowed = "clients.allow.anonymous = [subscribe]";
        try (var members = single(allowed);
                var client = to(members).connect(Bank.MACHINE)) {
            client.subscribe(1_000, new Subscriber() {
                @Override
                public void applied(long index, Command<?, ?> command) {}

                @Override
                public void behind(long index) {}
            });
            members.restart("n1", "clients.allow.anonymous = [Balance]");
            await().until(() -> client.health().detail().contains("a subscription waits, because"));

            // The node holds the accepted request without an answer, because it has nothing to deliver.
            members.restart("n1", allowed);
            await().until(() -> client.health().equals(ReplicaStatus.Health.SERVING));
        }
    }

    @Test
    void aDialerThatCannotSendWhileItWaitsWorksToo() {
        try (var members = single(ALL);
                var client = to(members).dialer(new TcpDialer()).connect(Bank.MACHINE)) {
            assertThat(client.propose(new Deposit("a", 1)).join().orThrow()).isEqualTo(1);
        }
    }

    @Test
    void closeCompletesAllFutures() {
        Client<Bank> client = Clients.to(FreePorts.address()).open(Bank.MACHINE);
        var command = client.propose(new Deposit("a", 1));
        var query = client.query(new Balance("a"));
        var watch = client.watch(new Reached("a", 1));
        var session = client.session();
        client.close();

        assertThat(List.of(command, query))
                .allSatisfy(
                        one -> assertThat(one).isCompletedWithValue(new Outcome.Dropped<>("the client was closed")));
        assertThat(watch).isCompletedExceptionally();
        assertThat(session).isCompletedExceptionally();
        assertThat(dropped(client.propose(new Clear()))).isEqualTo("the client was closed");
    }

    @Test
    void aNodeThatIsNoMemberSaysSoOnceAMemberConfirmsIt() {
        try (var members = single("")) {
            checkSaysNoMember(members.address("n1"), "1h");
        }
    }

    @Test
    void aNodeThatReachesNoMemberSaysAtTheDeadlineThatItIsNone() {
        checkSaysNoMember(FreePorts.address(), "200ms");
    }

    private void checkSaysNoMember(String member, String deadline) {
        String text = "quorate { cluster = bank, protocol = raft, node = w1, limits.deadline = " + deadline
                + ", address = \"" + FreePorts.address() + "\", members.n1 = \"" + member
                + "\", storage-file.directory = "
                + ConfigUtil.quoteString(directory.resolve("w1").toString()) + " }";
        try (Replica<Bank> outside = Quorate.start(ConfigFactory.parseString(text), Bank.MACHINE)) {
            var session = outside.session();
            assertThat(dropped(outside.propose(new Clear()))).contains("w1 is no member", "docs/clients.md");
            assertThat(dropped(outside.query(new Balance("a")))).contains("w1 is no member");
            assertThat(dropped(outside.read(bank -> 1, Consistency.LOCAL))).contains("w1 is no member");
            assertThat(session).as("waits until the node is added").isNotDone();
        }
    }
}
