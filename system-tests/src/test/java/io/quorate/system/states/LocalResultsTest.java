package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.api.Replica;
import io.quorate.api.Report;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.testkit.TestCluster;
import io.quorate.testsupport.fake.FakeStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller in the replica's process shares nothing mutable with the state, like a remote client. */
class LocalResultsTest {
    record Line(List<String> waiting) {}

    static final class Office {
        Line line = new Line(new ArrayList<>());
    }

    record Join(String name) implements Command<Office, Line> {
        @Override
        public Line apply(Office office, Context context) {
            office.line.waiting().add(name);
            return office.line;
        }
    }

    record Replace(Line line) implements Command<Office, Line> {
        @Override
        public Line apply(Office office, Context context) {
            return office.line = line;
        }
    }

    record Show() implements Report<Office, Line> {
        @Override
        public Line ask(Office office) {
            return office.line;
        }
    }

    record Await() implements Query<Office, Optional<Line>> {
        @Override
        public Optional<Line> ask(Office office) {
            return Optional.of(office.line);
        }
    }

    private static final StateMachine<Office> OFFICE = register(StateMachine.of(Office::new));

    private static StateMachine<Office> register(StateMachine<Office> machine) {
        return machine.command(1, Join.class)
                .command(2, Replace.class)
                .query(3, Show.class)
                .query(4, Await.class)
                .value(5, Line.class);
    }

    private static <T> T get(CompletableFuture<Outcome<T>> call) {
        return call.join().orThrow();
    }

    private static List<String> waiting(Replica<Office> replica) {
        return get(replica.read(office -> List.copyOf(office.line.waiting())));
    }

    static Stream<Function<Client<Office>, Line>> calls() {
        return Stream.of(
                client -> get(client.propose(new Replace(new Line(List.of("zoe"))))),
                client -> get(client.query(new Show())),
                client -> get(client.query(new Show(), 1)),
                client -> client.watch(new Await()).join(),
                client -> client.session()
                        .join()
                        .propose(new Replace(new Line(List.of("zoe"))))
                        .join()
                        .orThrow());
    }

    static final class Other {}

    @ParameterizedTest
    @MethodSource("calls")
    void neitherLaterCommandsNorTheCallerChangeWhatTheOtherSees(Function<Client<Office>, Line> call) {
        StateMachine<Office> stored = register(
                StateMachine.stored(path -> new FakeStore<>(new Office(), any -> "", any -> {}, (any, text) -> {})));
        StateMachine<Other> whole = StateMachine.of(Other::new).with(100, OFFICE);
        for (Replica<Office> replica : List.of(
                TestCluster.of(1, OFFICE).replica("n1"),
                TestCluster.of(1, stored).replica("n1"),
                TestCluster.of(1, whole).replica("n1").part(OFFICE))) {
            get(replica.propose(new Join("zoe")));
            Line line = call.apply(replica);

            get(replica.propose(new Join("adam")));
            assertThat(line.waiting()).containsExactly("zoe");
            line.waiting().clear();
            assertThat(waiting(replica)).containsExactly("zoe", "adam");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachResultOfABatchShowsTheStateDirectlyAfterItsCommand(boolean failsAlone) {
        TestCluster<Office> cluster = TestCluster.of(3, failsAlone ? OFFICE.failingAlone() : OFFICE);
        cluster.advance(Duration.ofSeconds(3));
        Replica<Office> leader = cluster.replica(cluster.leader());

        var results =
                Stream.generate(() -> leader.propose(new Join("ann"))).limit(20).toList();

        get(results.get(19));
        results.forEach(result -> assertThat(get(result).waiting()).hasSize(results.indexOf(result) + 1));
    }

    @Test
    void aCommandsListDoesNotBecomePartOfTheState() {
        Replica<Office> replica = TestCluster.of(1, OFFICE).replica("n1");
        Session<Office> session = replica.session().join();
        for (Function<Replace, CompletableFuture<?>> propose :
                List.<Function<Replace, CompletableFuture<?>>>of(replica::propose, session::propose)) {
            List<String> own = new ArrayList<>(List.of("zoe"));

            CompletableFuture<?> done = propose.apply(new Replace(new Line(own)));
            own.add("before the decision");
            done.join();
            own.add("after the decision");

            assertThat(waiting(replica)).containsExactly("zoe");
        }
    }

    /** Its mapping counts the copies, and throws an error for a negative number. */
    static final class Ticket {
        int number;

        Ticket(int number) {
            this.number = number;
        }
    }

    record Draw(int number) implements Command<Other, Ticket> {
        @Override
        public Ticket apply(Other state, Context context) {
            return new Ticket(number);
        }
    }

    record Chain(List<Chain> rest) {}

    record Forge() implements Command<Other, Chain> {
        @Override
        public Chain apply(Other state, Context context) {
            return Stream.iterate(new Chain(List.of()), chain -> new Chain(List.of(chain)))
                    .skip(100_000)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private final AtomicInteger copies = new AtomicInteger();

    private StateMachine<Other> tickets() {
        return StateMachine.of(Other::new)
                .command(1, Draw.class)
                .command(2, Forge.class)
                .value(3, Chain.class)
                .value(4, Ticket.class, Integer.class, ticket -> ticket.number, number -> {
                    copies.incrementAndGet();
                    if (number < 0) {
                        throw new AssertionError("negative");
                    }
                    return new Ticket(number);
                });
    }

    @Test
    void onlyAResultThatACallerAwaitsIsCopied() {
        TestCluster<Other> cluster = TestCluster.of(3, tickets());

        cluster.replica("n1").propose(new Draw(1)).cancel(false);
        get(cluster.replica("n1").propose(new Draw(2)));
        cluster.advance(Duration.ofSeconds(1));

        assertThat(copies).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResultThatCannotBeCopiedFailsNeitherItsCommandNorTheReplica(boolean failsAlone) {
        Replica<Other> replica = TestCluster.of(1, failsAlone ? tickets().failingAlone() : tickets())
                .replica("n1");

        assertThat(get(replica.propose(new Draw(-1))).number).isEqualTo(-1);
        assertThat(get(replica.propose(new Forge())).rest().size()).isOne();
        assertThat(get(replica.propose(new Draw(1))).number).isOne();
    }
}
