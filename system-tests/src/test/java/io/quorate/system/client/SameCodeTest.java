package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Session;
import io.quorate.api.SessionToken;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import io.quorate.client.Clients;
import io.quorate.internal.lanes.CallbackFuture;
import io.quorate.system.client.Bank.Balance;
import io.quorate.system.client.Bank.Deposit;
import io.quorate.system.client.Bank.Reached;
import io.quorate.system.client.Bank.Statement;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The same code has the same results on a replica and on a remote client. */
@Timeout(60)
class SameCodeTest {
    private static Members<Bank> members;
    private static Client<Bank> remote;

    private final String account = UUID.randomUUID().toString();

    @BeforeAll
    static void start(@TempDir Path directory) {
        members = new Members<>(directory, 3, Bank.MACHINE, "clients.allow.anonymous = [bank, subscribe]");
        remote = Clients.to(members.address("n1")).deadline(Members.TIMEOUT).connect(Bank.MACHINE);
    }

    @AfterAll
    static void stop() {
        remote.close();
        members.close();
    }

    /** The views are not closed after each test. */
    static Stream<Named<Client<Bank>>> clients() {
        return Stream.of(
                Named.of("replica", members.replica("n2").part(Bank.MACHINE)),
                Named.of("remote", remote.part(Bank.MACHINE)));
    }

    private Outcome.Decided<Long> deposit(long amount) {
        return (Outcome.Decided<Long>)
                members.replica("n3").propose(new Deposit(account, amount)).join();
    }

    /** Otherwise a callback that waits for such a future would stop all results for seconds. */
    @ParameterizedTest
    @MethodSource("clients")
    void everyFutureReportsTheWaitOfACallback(Client<Bank> client) {
        Session<Bank> session = client.session().join();
        List<CompletableFuture<?>> futures = CompletableFuture.supplyAsync(
                        () -> List.<CompletableFuture<?>>of(
                                client.propose(new Deposit(account, 1)),
                                client.query(new Bank.Balance(account)),
                                client.query(new Bank.Balance(account), 1),
                                client.watch(new Bank.Reached(account, 1)),
                                client.session(),
                                session.propose(new Deposit(account, 1))),
                        ((CallbackFuture.Source) client).callbacks())
                .join();
        assertThat(futures).hasOnlyElementsOfType(CallbackFuture.class).allSatisfy(CompletableFuture::join);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void manyCommandsAreAppliedInTheirOrder(Client<Bank> client) {
        List<CompletableFuture<Outcome<Long>>> outcomes = IntStream.range(0, 2_000)
                .mapToObj(i -> client.propose(new Deposit(account, 1)))
                .toList();
        assertThat(outcomes.stream().map(one -> one.join().orThrow().intValue()))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, 2_000).boxed().toList());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void queriesSeeTheCommandsOfOtherNodes(Client<Bank> client) {
        deposit(1);
        assertThat(client.query(new Balance(account)).join().orThrow()).isEqualTo(1);
        long index = deposit(2).index();
        assertThat(client.query(new Balance(account), index).join().orThrow()).isEqualTo(3);
        assertThat(client.query(new Balance(account), Long.MAX_VALUE).join().toString())
                .contains("Dropped", "has not reached index");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aQueryThatThrowsFailsOnlyItsFuture(Client<Bank> client) {
        assertThat(client.query(new Statement(-1)))
                .failsWithin(Members.TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("count is negative");
        assertThat(client.query(new Statement(3 << 20)).join().orThrow()).hasSize(3 << 20);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aLambdaIsNoQuery(Client<Bank> client) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.query(bank -> 1).join())
                .withMessageContaining(".query(NUMBER, CLASS)");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aWatchWaitsForItsAnswer(Client<Bank> client) {
        CompletableFuture<Long> reached = client.watch(new Reached(account, 5));
        deposit(4);
        assertThat(client.query(new Balance(account)).join().orThrow()).isEqualTo(4);
        assertThat(reached).isNotDone();
        deposit(3);
        assertThat(reached.join()).isEqualTo(7);
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aTokenRepeatsACommandElsewhere(Client<Bank> client) {
        SessionToken token;
        try (Session<Bank> first = members.replica("n3").session().join()) {
            token = first.token();
            first.propose(new Deposit(account, 5)).join().orThrow();
        }
        try (Session<Bank> second = client.session(token)) {
            assertThat(second.propose(new Deposit(account, 5)).join().orThrow()).isEqualTo(5);
            assertThat(second.propose(new Deposit(account, 1)).join().orThrow()).isEqualTo(6);
            assertThat(second.token().next()).isEqualTo(3);
        }
        try (Session<Bank> own = client.session().join()) {
            assertThat(own.propose(new Deposit(account, 1)).join().orThrow()).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aSubscriberGetsEarlierAndLaterCommands(Client<Bank> client) throws InterruptedException {
        long after = deposit(1).index();
        long index = deposit(2).index();
        BlockingQueue<Object> calls = new LinkedBlockingQueue<>();
        try (Subscription subscription = client.subscribe(after, new Subscriber() {
            @Override
            public void applied(long at, Command<?, ?> command) {
                calls.add(List.of(at, command));
            }

            @Override
            public void behind(long at) {
                calls.add("behind");
            }
        })) {
            assertThat(calls.take()).isEqualTo(List.of(index, new Deposit(account, 2)));
            long later = deposit(4).index();
            assertThat(calls.take()).isEqualTo(List.of(later, new Deposit(account, 4)));
        }
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aCallbackMayWaitForTheSameClient(Client<Bank> client) {
        CompletableFuture<Long> second = client.propose(new Deposit(account, 1))
                .thenApply(
                        first -> client.propose(new Deposit(account, 1)).join().orThrow());
        assertThat(second.join()).isEqualTo(2);
    }
}
