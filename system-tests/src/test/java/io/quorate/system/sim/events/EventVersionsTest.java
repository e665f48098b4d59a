package io.quorate.system.sim.events;

import static io.quorate.system.sim.events.Book.end;
import static io.quorate.system.sim.events.Book.lost;
import static io.quorate.system.sim.events.Book.numbers;
import static io.quorate.system.sim.events.Book.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Event;
import io.quorate.api.Outcome;
import io.quorate.api.Since;
import io.quorate.api.StartException;
import io.quorate.api.StateMachine;
import io.quorate.system.sim.events.Book.Place;
import io.quorate.system.sim.events.Book.Trade;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events through the releases of an application, and those of parts. */
class EventVersionsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final AtomicLong OUTSIDE = new AtomicLong();

    static final class Shop {}

    /** Is its own event, and has the number of a trade. */
    record Sell(long price) implements Command<Shop, Void> {
        @Override
        public Void apply(Shop shop, Context context) {
            context.emit(price < 0 ? new Sell(OUTSIDE.incrementAndGet()) : this);
            return null;
        }
    }

    private static final StateMachine<Shop> SHOP =
            StateMachine.of(Shop::new).command(20, Sell.class).event(Sell.class, 1_000);

    interface One {
        enum Side {
            BUY
        }

        final class Order {
            long open;
        }

        record Filled(Side side, Order order) {}

        record Fill(int side) implements Command<Shop, Void> {
            @Override
            public Void apply(Shop shop, Context context) {
                Order order = new Order();
                order.open = 7;
                context.emit(new Filled(Side.values()[side], order));
                order.open = 0;
                return null;
            }
        }

        StateMachine<Shop> MACHINE = StateMachine.of(Shop::new)
                .command(1, Fill.class)
                .value(20, Filled.class)
                .value(21, Side.class)
                .value(22, Order.class)
                .event(Filled.class, 1_000)
                .event(Order.class, 1_000);
    }

    interface Two {
        enum Side {
            BUY,
            @Since(2)
            SELL
        }

        final class Order {
            long open;

            @Since(2)
            long stop;
        }

        record Filled(Side side, Order order, @Since(2) long fee) {}

        record Fill(int side) implements Command<Shop, Void> {
            @Override
            public Void apply(Shop shop, Context context) {
                Order order = new Order();
                order.open = 7;
                order.stop = context.version() - 1;
                context.emit(new Filled(Side.values()[side], order, order.stop));
                context.emit(new Sell(1));
                if (context.version() > 1) {
                    context.emit(order);
                }
                return null;
            }
        }

        StateMachine<Shop> MACHINE = StateMachine.of(Shop::new)
                .command(1, Fill.class)
                .value(20, Filled.class)
                .value(21, Side.class)
                .value(22, Order.class)
                .event(Filled.class, 1_000)
                .event(Order.class, 1_000)
                .version(2)
                .command(2, Sell.class)
                .event(Sell.class, 1_000);
    }

    private static <S> void upgrade(TestCluster<S> cluster, StateMachine<S> release) {
        NODES.forEach(node -> cluster.restart(node, release));
        cluster.advance(Duration.ofSeconds(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOldConsumerOmitsWhatIsNewAndStopsAtAnUnknownConstant(boolean isOfPart) {
        StateMachine<Shop> first = isOfPart ? StateMachine.of(Shop::new).with(5, One.MACHINE) : One.MACHINE;
        StateMachine<Shop> second = isOfPart
                ? StateMachine.of(Shop::new).with(5, Two.MACHINE, 1).version(2).with(5, Two.MACHINE, 2)
                : Two.MACHINE;
        TestCluster<Shop> cluster = TestCluster.of(3, first);
        Client<Shop> old = cluster.client();
        old.propose(new One.Fill(0)).join().orThrow();
        upgrade(cluster, second);
        List.of(0, 1)
                .forEach(side ->
                        cluster.replica("n1").propose(new Two.Fill(side)).join().orThrow());

        List<Event<Object>> known = old.events(Object.class, 0).join();

        assertThat(known)
                .extracting(event -> event.value() instanceof One.Filled filled
                        ? filled.order().open
                        : -((One.Order) event.value()).open)
                .containsExactly(7L, 7L, -7L);
        assertThatThrownBy(old.events(Object.class, end(known))::join).hasMessageContaining("Upgrade the consumer");
        for (Client<Shop> upgraded : List.of(cluster.client(second), cluster.replica("n1"))) {
            assertThat(upgraded.events(Two.Filled.class, 0).join())
                    .extracting(event -> event.value().fee())
                    .containsExactly(0L, 1L, 1L);
        }
    }

    @Test
    void aFeedBeginsAtItsVersionsSwitchAndTheNodesCanRollBackUntilThen() {
        TestCluster<Shop> cluster = TestCluster.of(3, One.MACHINE);
        cluster.restart("n1", Two.MACHINE);
        cluster.replica("n1").propose(new Two.Fill(0)).join().orThrow();
        cluster.restartFromSnapshot("n1");
        cluster.restart("n1", One.MACHINE);
        assertThatThrownBy(cluster.client(Two.MACHINE).events(Sell.class, 0)::join)
                .hasMessageContaining("upgrade the nodes");

        upgrade(cluster, Two.MACHINE);
        cluster.replica("n1").propose(new Two.Fill(0)).join().orThrow();

        assertThat(cluster.replica("n1").events(Sell.class, 0).join()).hasSize(1);
        assertThat(cluster.client(Two.MACHINE).events(Sell.class, 0).join()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aNewClusterEmitsFromItsFirstCommandOn(int nodes) {
        for (int origin = 1; origin <= nodes; origin++) {
            TestCluster<Shop> cluster = TestCluster.of(nodes, Two.MACHINE);
            cluster.replica("n" + origin).propose(new Two.Fill(0)).join().orThrow();
            cluster.advance(Duration.ofSeconds(3));
            cluster.replica("n1").propose(new Two.Fill(0)).join().orThrow();

            assertThat(cluster.replica("n1").events(Sell.class, 0).join()).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aTimerOfTheFirstMigrationEmitsTheEventsOfALaterVersion(int nodes) {
        StateMachine<Shop> machine = StateMachine.of(Shop::new)
                .command(1, Sell.class)
                .migration((shop, context) -> context.after(Duration.ZERO, new Sell(1)))
                .version(2)
                .event(Sell.class, 1_000);
        TestCluster<Shop> cluster = TestCluster.of(nodes, machine);
        cluster.advance(Duration.ofSeconds(3));
        cluster.client().propose(new Sell(2)).join().orThrow();

        assertThat(cluster.client().events(Sell.class, 0).join())
                .extracting(Event::value)
                .containsExactly(new Sell(1), new Sell(2));
    }

    @Test
    void aNewClusterRefusesCommandsWhileAStoppedMemberHoldsBackItsEvents() {
        TestCluster<Shop> cluster = TestCluster.of(3, Two.MACHINE);
        NODES.forEach(cluster::stop);
        List.of("n1", "n2").forEach(cluster::restart);
        cluster.advance(Duration.ofSeconds(10));
        assertThat(cluster.replica("n1").status().version()).isEqualTo(1);

        for (Client<Shop> caller : List.of(cluster.replica("n1"), cluster.client())) {
            assertThat(caller.propose(new Two.Fill(0)).join())
                    .isInstanceOfSatisfying(
                            Outcome.Dropped.class,
                            dropped -> assertThat(dropped.reason())
                                    .contains("events", "n3 does not report its version; start it"));
        }
        cluster.restart("n3");
        cluster.advance(Duration.ofSeconds(2));
        cluster.client().propose(new Two.Fill(0)).join().orThrow();
        assertThat(cluster.replica("n1").events(Sell.class, 0).join()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpgradeBesideAStoppedMemberDoesNotWaitForEvents(boolean hasSnapshot) {
        TestCluster<Shop> cluster = TestCluster.of(3, One.MACHINE);
        cluster.replica("n3").propose(new One.Fill(0)).join().orThrow();
        if (hasSnapshot) {
            NODES.forEach(cluster::restartFromSnapshot);
        }
        cluster.stop("n3");
        List.of("n1", "n2").forEach(node -> cluster.restart(node, Two.MACHINE));
        cluster.advance(Duration.ofSeconds(10));

        assertThat(cluster.replica("n1").propose(new Two.Fill(0)).join()).isInstanceOf(Outcome.Decided.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherRetentionNeedsANewVersionAndAppliesAtItsSwitch(boolean isOfPart) {
        StateMachine<Book> edited = Book.MACHINE.event(Trade.class, 100);
        StateMachine<Book> lowered = Book.MACHINE.version(2).event(Trade.class, 100);
        StateMachine<Book> host = StateMachine.of(Book::new);
        TestCluster<Book> cluster = TestCluster.of(3, isOfPart ? host.with(5, Book.MACHINE) : Book.MACHINE);
        cluster.client().propose(new Place(10_000)).join().orThrow();

        assertThatThrownBy(() -> cluster.restart("n1", isOfPart ? host.with(5, edited) : edited))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(
                        "the retention of 100 bytes for event " + (isOfPart ? "5/20" : "20") + " in version 1")
                .hasMessageContaining(".version(NEXT)");
        assertThat(read(cluster.client(), 0, 10_000)).hasSize(10_000);
        upgrade(cluster, isOfPart ? host.with(5, lowered, 1).version(2).with(5, lowered, 2) : lowered);

        assertThat(lost(cluster.client().events(Trade.class, 0))).hasMessageContaining("no longer retained");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartHasItsOwnNumbersInTheSameFeed(boolean isRemote) {
        TestCluster<Shop> cluster = TestCluster.of(3, SHOP.with(5, Book.MACHINE));
        Client<Shop> client = isRemote ? cluster.client() : cluster.replica("n1");
        client.propose(new Sell(3)).join().orThrow();
        client.part(Book.MACHINE).propose(new Place(1)).join().orThrow();
        NODES.forEach(cluster::restartFromSnapshot);

        assertThat(client.events(Object.class, 0).join())
                .extracting(Event::value)
                .containsExactly(new Sell(3), new Trade(1));
        assertThat(numbers(read(client.part(Book.MACHINE), 0, 1))).containsExactly(1L);
    }

    @Test
    void aClassCannotBeAnEventOfTwoStateMachines() {
        assertThatThrownBy(() -> TestCluster.of(
                        1, SHOP.value(21, Trade.class).event(Trade.class, 1).with(5, Book.MACHINE)))
                .hasMessageContaining("belongs to two state machines");
    }

    @Test
    void theStateMachineCheckComparesEvents() {
        StateMachineCheck.run(SHOP, List.of(new Sell(1)));
        assertThatThrownBy(() -> StateMachineCheck.run(SHOP, List.of(new Sell(-1))))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("has another effect on another replica");
    }
}
