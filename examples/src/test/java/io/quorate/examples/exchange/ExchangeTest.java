package io.quorate.examples.exchange;

import static io.quorate.examples.exchange.Exchange.Side.BUY;
import static io.quorate.examples.exchange.Exchange.Side.SELL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.api.StateMachine;
import io.quorate.examples.exchange.Exchange.GetTotals;
import io.quorate.examples.exchange.Exchange.Place;
import io.quorate.examples.exchange.Exchange.Remove;
import io.quorate.examples.exchange.Exchange.Side;
import io.quorate.examples.exchange.Exchange.Totals;
import io.quorate.examples.exchange.Exchange.Trade;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExchangeTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    private TestCluster<Exchange> cluster;
    private Client<Exchange> client;

    /** Lets later commands overtake an order's timer. */
    record DropTimer(long id) implements Command<Exchange, Void> {
        @Override
        public Void apply(Exchange exchange, Context context) {
            context.cancel(exchange.open.get(id).timer);
            return null;
        }
    }

    private void start(StateMachine<Exchange> machine) {
        cluster = TestCluster.of(3, machine);
        client = cluster.client();
    }

    private long place(Side side, int price, int quantity) {
        return client.propose(new Place(side, price, quantity, cluster.date().plus(MINUTE)))
                .join()
                .orThrow();
    }

    private List<Trade> trades() {
        return client.events(Trade.class, 0).join().stream().map(Event::value).toList();
    }

    private List<Long> openOrders() {
        return cluster.replica("n1")
                .read(exchange -> List.copyOf(exchange.open.keySet()))
                .join()
                .orThrow();
    }

    private Path file() {
        return directory.resolve("trades.db");
    }

    /** Starts a new recorder, which must find its position in the file. */
    private void recordNext() throws Exception {
        try (TradeRecorder recorder = new TradeRecorder(file())) {
            recorder.recordNext(client);
        }
    }

    static long select(Path file, String query) throws SQLException {
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + file);
                var row = db.createStatement().executeQuery(query)) {
            return row.getLong(1);
        }
    }

    static Totals recorded(Path file) throws SQLException {
        return new Totals(select(file, "select count(*) from trade"), select(file, "select sum(quantity) from trade"));
    }

    @Test
    void theExchangeIsDeterministicAndSurvivesSnapshotsAndExtremeValues() {
        Instant far = Instant.parse("2200-01-01T00:00:00Z");
        List<Command<Exchange, ?>> commands = List.of(
                new Place(SELL, 101, 5, far),
                new Place(SELL, 100, 5, far),
                new Place(BUY, 99, 5, far),
                new Place(BUY, 101, 7, far),
                new Remove(3),
                new Place(SELL, 98, 9, far));
        StateMachineCheck.run(Exchange.MACHINE, commands, new GetTotals()::ask);
        StateMachineCheck.extremes(Exchange.MACHINE, commands);
    }

    @Test
    void ordersTradeByPriceAndThenByAgeAtTheRestingPrice() {
        start(Exchange.MACHINE);
        long dear = place(SELL, 101, 5);
        long older = place(SELL, 100, 2);
        long newer = place(SELL, 100, 3);
        long low = place(BUY, 98, 1);
        long high = place(BUY, 99, 1);
        long buy = place(BUY, 102, 6);
        long sell = place(SELL, 97, 1);

        assertThat(trades())
                .containsExactly(
                        new Trade(buy, older, 100, 2),
                        new Trade(buy, newer, 100, 3),
                        new Trade(buy, dear, 101, 1),
                        new Trade(high, sell, 99, 1));
        assertThat(openOrders()).containsExactly(dear, low);
    }

    @Test
    void anExpiredOrderDoesNotTradeEvenIfItsTimerIsLate() {
        start(Exchange.MACHINE.command(9, DropTimer.class));
        place(SELL, 98, 1);
        long late = place(SELL, 99, 1);
        client.propose(new DropTimer(late)).join().orThrow();
        cluster.advance(MINUTE.plusSeconds(1));
        assertThat(openOrders()).containsExactly(late);

        long sell = place(SELL, 100, 1);
        client.propose(new Place(BUY, 100, 1, cluster.date().minus(MINUTE)))
                .join()
                .orThrow();
        long buy = place(BUY, 100, 1);

        assertThat(trades()).containsExactly(new Trade(buy, sell, 100, 1));
        assertThat(openOrders()).isEmpty();
    }

    @Test
    void theRecorderResumesAfterAllNodesHaveRestartedFromSnapshots() throws Exception {
        start(Exchange.MACHINE);
        place(SELL, 100, 10);
        place(BUY, 100, 1);
        recordNext();
        place(BUY, 100, 2);
        List.of("n1", "n2", "n3").forEach(cluster::restartFromSnapshot);
        recordNext();

        assertThat(recorded(file())).isEqualTo(new Totals(2, 3));
    }

    @Test
    void theRecorderNotesAGapAndContinuesWithTheRetainedTrades() throws Exception {
        start(Exchange.MACHINE.version(2).event(Trade.class, 16 << 10));
        cluster.advance(Duration.ofSeconds(2));
        int all = 6_000;
        place(SELL, 100, all);
        for (int i = 1; i < all; i++) {
            client.propose(new Place(BUY, 100, 1, cluster.date().plus(MINUTE)));
        }
        long last = place(BUY, 100, 1);
        recordNext();
        assertThat(select(file(), "select count(*) from gap")).isOne();
        recordNext();

        assertThat(select(file(), "select max(buy_order) from trade")).isEqualTo(last);
        assertThat(recorded(file()).trades()).isLessThan(all);
    }

    @Test
    void theRecorderStopsAndKeepsItsTradesIfTheExchangeLacksThem() throws Exception {
        start(Exchange.MACHINE);
        place(SELL, 100, 1);
        place(BUY, 100, 1);
        recordNext();
        start(Exchange.MACHINE);
        cluster.advance(MINUTE);
        place(SELL, 100, 2);
        place(BUY, 100, 2);

        assertThatThrownBy(this::recordNext).isInstanceOf(EventsLostException.class);
        assertThat(recorded(file())).isEqualTo(new Totals(1, 1));
    }
}
