package io.quorate.examples.exchange;

import io.quorate.api.Client;
import io.quorate.api.Event;
import io.quorate.api.EventsLostException;
import io.quorate.client.Clients;
import io.quorate.examples.exchange.Exchange.Trade;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * Copies the exchange's trades into a SQLite file, each exactly once. A trade's row contains its position, so no crash can
 * separate the two.
 */
public final class TradeRecorder implements AutoCloseable {
    private static final String SCHEMA = """
            pragma journal_mode = wal;
            create table if not exists trade(position integer primary key, date, buy_order, sell_order, price, quantity);
            create table if not exists gap(position integer primary key, after_position, reason)""";

    /** The time for a node to admit this client. After that, the recorder waits out any outage. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Connection db;

    TradeRecorder(Path file) throws SQLException {
        db = DriverManager.getConnection("jdbc:sqlite:" + file);
        try (Statement statement = db.createStatement()) {
            statement.executeUpdate(SCHEMA);
        }
        db.setAutoCommit(false);
    }

    /** Records trades until the process ends. One node's address is enough. */
    // @start region=consume
    public static void run(Path file, String... addresses) throws SQLException, InterruptedException {
        try (TradeRecorder recorder = new TradeRecorder(file);
                Client<Exchange> exchange =
                        Clients.to(addresses).deadline(TIMEOUT).connect(Exchange.MACHINE)) {
            while (true) {
                recorder.recordNext(exchange);
            }
        }
    }

    void recordNext(Client<Exchange> exchange) throws SQLException, InterruptedException {
        long position = storedPosition(); // 0 in a new file
        try {
            List<Event<Trade>> trades = exchange.events(Trade.class, position).get();
            for (Event<Trade> trade : trades) {
                insert(trade); // The row contains trade.position().
            }
            db.commit();
            System.out.println("recorded " + trades.size() + ", up to " + trades.get(trades.size() - 1));
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof EventsLostException lost)) { // Nothing is lost, so try again.
                System.out.println(e.getCause().getMessage());
                Thread.sleep(1_000);
            } else if (lost.oldest() > position) { // The recorder was away for longer than the retention.
                recordGap(position, lost);
            } else { // After a restore, the file has trades that the exchange lacks. A person must settle them.
                throw lost;
            }
        }
    }
    // @end region=consume

    private long storedPosition() throws SQLException {
        String newest = "select position from trade union all select position from gap order by 1 desc limit 1";
        try (PreparedStatement query = db.prepareStatement(newest);
                ResultSet row = query.executeQuery()) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    private void insert(Event<Trade> event) throws SQLException {
        Trade trade = event.value();
        update(
                "insert into trade values(?, ?, ?, ?, ?, ?)",
                event.position(),
                event.date().toString(),
                trade.buyOrder(),
                trade.sellOrder(),
                trade.price(),
                trade.quantity());
    }

    /** Continues with the oldest retained trade, and tells every reader of the file which trades are missing. */
    private void recordGap(long position, EventsLostException lost) throws SQLException {
        update("insert into gap values(?, ?, ?)", lost.oldest(), position, lost.getMessage());
        db.commit();
        System.out.println("trades are missing: " + lost.getMessage());
    }

    private void update(String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = db.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }

    @Override
    public void close() throws SQLException {
        db.close();
    }
}
