package io.quorate.system.sim.events;

import static io.quorate.system.sim.events.Book.end;
import static io.quorate.system.sim.events.Book.lost;
import static io.quorate.system.sim.events.Book.numbers;
import static io.quorate.system.sim.events.Book.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.Outcome;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.Protocols;
import io.quorate.system.sim.events.Book.Fail;
import io.quorate.system.sim.events.Book.Market;
import io.quorate.system.sim.events.Book.Place;
import io.quorate.system.sim.events.Book.Publish;
import io.quorate.system.sim.events.Book.Quote;
import io.quorate.system.sim.events.Book.Schedule;
import io.quorate.system.sim.events.Book.Trade;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.sim.SimClient;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a consumer gets, at a member and remotely. */
class EventFeedTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private TestCluster<Book> cluster;

    private Client<Book> start(StateMachine<Book> machine, boolean isRemote) {
        cluster = TestCluster.of(3, machine);
        return isRemote ? cluster.client() : cluster.replica(cluster.leader());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerResumesAfterSnapshotsAndARestartOfAllNodes(boolean isRemote) {
        Client<Book> client = start(Book.MACHINE, isRemote);
        long index = client.propose(new Place(3)).join() instanceof Outcome.Decided<?> placed ? placed.index() : 0;
        List<Event<Trade>> first = read(client, 0, 3);
        assertThat(first)
                .allMatch(event -> event.index() == index && event.date().isAfter(Instant.EPOCH));

        NODES.forEach(cluster::restartFromSnapshot);
        NODES.forEach(cluster::stop);
        NODES.forEach(cluster::restart);
        client.propose(new Schedule()).join().orThrow();
        cluster.advance(Duration.ofSeconds(2));

        List<Event<Trade>> rest = read(client, first.get(0).position(), 4);
        assertThat(numbers(rest)).containsExactly(2L, 3L, 4L);
        assertThat(NODES)
                .allSatisfy(node -> assertThat(
                                read(cluster.replica(node), first.get(0).position(), 4))
                        .isEqualTo(rest));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerIsToldExactlyIfItHasMissedAnEvent(boolean isRemote) {
        Client<Book> client = start(Book.TYPES.event(Trade.class, 20_000), isRemote);
        client.propose(new Place(10_000)).join().orThrow();

        EventsLostException loss = lost(client.events(Trade.class, 0));
        assertThat(loss).hasMessageContaining("no longer retained");
        assertThat(lost(client.events(Trade.class, loss.oldest() - 1)).oldest()).isEqualTo(loss.oldest());
        List<Event<Trade>> rest = read(client, loss.oldest(), 10_000);
        assertThat(rest.get(0).position()).isEqualTo(loss.oldest() + 1);
        assertThat(numbers(rest))
                .hasSizeBetween(2_000, 6_000)
                .isEqualTo(LongStream.rangeClosed(10_001 - rest.size(), 10_000)
                        .boxed()
                        .toList());
        assertThat(loss.newest()).isEqualTo(end(rest));
        assertThat(client.events(Trade.class, 0)
                        .handle((events, failure) -> failure)
                        .join())
                .isInstanceOf(EventsLostException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSupertypeMergesItsClassesButNoClassEvictsOrRevealsAnother(boolean isRemote) {
        Client<Book> client = start(Book.MACHINE, isRemote);
        List.of(new Place(1), new Publish(1), new Place(1))
                .forEach(command -> client.propose(command).join());
        List<Event<Market>> all = client.events(Market.class, 0).join();
        assertThat(all).extracting(event -> event.value() instanceof Trade).containsExactly(true, false, true);

        List.of(1, 2, 3).forEach(i -> client.propose(new Publish(40_000)).join());

        assertThat(lost(client.events(Quote.class, 0)).newest()).isGreaterThan(end(all));
        assertThat(numbers(read(client, 0, 2))).containsExactly(1L, 2L);
        assertThat(lost(client.events(Trade.class, Long.MAX_VALUE)).newest()).isEqualTo(end(all));
    }

    @Test
    void aNodeAnswersManyRemoteConsumersInTurns() {
        SimCluster sim = new SimCluster(SimSetup.of(Protocols.RAFT.factory(), 1), Optional.of(Book.MACHINE));
        Client<Book> client = new SimClient<>(sim, Book.MACHINE, sim.names()).client();
        assertThat(sim.runUntil(client.propose(new Place(1))::isDone, 30_000)).isTrue();
        List<CompletableFuture<List<Event<Trade>>>> consumers =
                Stream.generate(() -> client.events(Trade.class, 0)).limit(60).toList();

        assertThat(sim.runUntil(consumers.get(0)::isDone, 1_000)).isTrue();
        sim.runFor(20);
        assertThat(consumers.stream().filter(CompletableFuture::isDone).count()).isLessThan(30);

        sim.runFor(500);
        assertThat(consumers)
                .allMatch(events -> numbers(events.getNow(List.of())).equals(List.of(1L)));
    }

    @Test
    void aRemoteConsumerCanPassOverAnEventThatIsTooLarge() {
        Client<Book> client = start(Book.MACHINE, true);
        List.of(new Publish(5 << 20), new Place(1))
                .forEach(command -> client.propose(command).join());

        EventsLostException loss = lost(client.events(Market.class, 0));

        assertThat(loss).hasMessageContaining("a remote client receives at most");
        assertThat(client.events(Market.class, loss.oldest()).join())
                .extracting(Event::value)
                .containsExactly(new Trade(1));
        assertThat(cluster.replica("n1")
                        .events(Quote.class, 0)
                        .join()
                        .get(0)
                        .value()
                        .depth())
                .hasSize(5 << 20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInventedPositionIsRefused(boolean isRemote) {
        Client<Book> client = start(Book.MACHINE, isRemote);
        assertThat(lost(client.events(Trade.class, 17)).oldest()).isZero();
        client.propose(new Place(2)).join().orThrow();
        long end = end(read(client, 0, 2));

        for (long position : new long[] {17, end + 1, Long.MAX_VALUE}) {
            EventsLostException loss = lost(client.events(Trade.class, position));
            assertThat(loss).hasMessageContaining("no event of this cluster has position " + position);
            assertThat(loss.oldest()).isZero();
        }
    }

    @Test
    void aReplicaThatLagsWaitsForTheConsumersPosition() {
        Client<Book> leader = start(Book.MACHINE, false);
        String follower = cluster.leader().equals("n1") ? "n2" : "n1";
        cluster.isolate(follower);
        leader.propose(new Place(2)).join().orThrow();
        CompletableFuture<List<Event<Trade>>> waiting = cluster.replica(follower)
                .events(Trade.class, read(leader, 0, 2).get(0).position());

        cluster.advance(Duration.ofSeconds(30));
        assertThat(waiting).isNotDone();
        cluster.heal();

        assertThat(numbers(waiting.join())).containsExactly(2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommandThatFailsAloneEmitsNothing(boolean isRemote) {
        Client<Book> client = start(Book.MACHINE.failingAlone(), isRemote);
        long position = 0;
        for (long trade = 1; trade <= 2; trade++) {
            CompletableFuture<List<Event<Trade>>> waiting = client.events(Trade.class, position);
            assertThatThrownBy(client.propose(new Fail(trade == 1))::join)
                    .hasMessageContaining(trade == 1 ? "NullPointerException" : "IllegalArgumentException");
            client.propose(new Place(1)).join().orThrow();
            assertThat(numbers(waiting.join())).containsExactly(trade);
            position = end(waiting.join());
            cluster.replica(cluster.leader()).snapshot().join();
        }
        assertThat(NODES)
                .allSatisfy(
                        node -> assertThat(read(cluster.replica(node), 0, 2)).isEqualTo(read(client, 0, 2)));
    }

    @Test
    void aMigrationEmitsEvenBeforeTheClusterHasADate() {
        StateMachine<Book> first = Book.MACHINE.migration((book, context) -> new Place(1).apply(book, context));
        Client<Book> client = start(first, true);
        Event<Trade> initial = read(client, 0, 1).get(0);
        assertThat(initial).isEqualTo(new Event<>(initial.position(), 0, Instant.EPOCH, new Trade(1)));

        StateMachine<Book> second = first.version(2).migration((book, context) -> new Place(1).apply(book, context));
        NODES.forEach(node -> cluster.restart(node, second));

        assertThat(numbers(read(client, initial.position(), 2))).containsExactly(2L);
        assertThat(NODES)
                .allSatisfy(
                        node -> assertThat(read(cluster.replica(node), 0, 2)).isEqualTo(read(client, 0, 2)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBadArgumentIsRefusedAtOnce(boolean isRemote) {
        Client<Book> client = start(Book.TYPES.event(Trade.class, 1), isRemote);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.events(Quote.class, 0))
                .withMessageContaining("add .event(");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.events(Trade.class, -1))
                .withMessageContaining("-1 is negative");
    }

    @Test
    void aBadDeclarationIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Book.TYPES.event(Trade.class, 2048 << 20))
                .withMessageContaining("pass a positive number");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Book.TYPES.event(Market.class, 1))
                .withMessageContaining("add .value(");
    }
}
