package io.quorate.examples.exchange;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The order book of one product. It matches orders by price and then by age, and emits each trade as an event. */
final class Exchange {
    // @start region=declare
    record Trade(long buyOrder, long sellOrder, int price, int quantity) {}

    static final StateMachine<Exchange> MACHINE = StateMachine.of(Exchange::new)
            .command(1, Place.class)
            .command(2, Remove.class)
            .query(10, GetTotals.class)
            .value(20, Side.class)
            .value(21, Order.class)
            .value(22, Totals.class)
            .value(23, Trade.class)
            .event(Trade.class, 16 << 20); // Consumers can read the newest 16 MiB of trades.
    // @end region=declare

    enum Side {
        BUY,
        SELL
    }

    /** A plain mutable object, which both {@link #open} and its side's queue refer to. */
    static final class Order {
        final long id;
        final Side side;
        final int price;
        final Instant goodTill;
        int left;
        long timer;

        Order(long id, Place place) {
            this.id = id;
            this.side = place.side;
            this.price = place.price;
            this.goodTill = place.goodTill;
            this.left = place.quantity;
        }

        boolean accepts(int offered) {
            return side == Side.BUY ? offered <= price : offered >= price;
        }

        boolean isLive(Instant now) {
            return left > 0 && now.isBefore(goodTill);
        }
    }

    record Totals(long trades, long quantity) {}

    private static final Comparator<Order> BEST_FIRST = Comparator.<Order>comparingInt(
                    order -> order.side == Side.BUY ? -order.price : order.price)
            .thenComparingLong(order -> order.id);

    final TreeMap<Long, Order> open = new TreeMap<>();
    private final TreeSet<Order> bids = new TreeSet<>(BEST_FIRST);
    private final TreeSet<Order> asks = new TreeSet<>(BEST_FIRST);
    private Totals totals = new Totals(0, 0);

    /** Places a limit order, and returns its id. What does not trade at once stays in the book until {@code goodTill}. */
    record Place(Side side, int price, int quantity, Instant goodTill) implements Command<Exchange, Long> {
        Place {
            Objects.requireNonNull(side, "side");
            Objects.requireNonNull(goodTill, "goodTill");
            if (price < 1 || quantity < 1) {
                throw new IllegalArgumentException("the price and the quantity must be positive");
            }
        }

        @Override
        public Long apply(Exchange exchange, Context context) {
            Order order = new Order(context.index(), this);
            exchange.match(order, context);
            if (order.isLive(context.date())) {
                exchange.open.put(order.id, order);
                exchange.queue(side).add(order);
                order.timer = context.at(goodTill, new Remove(order.id));
            }
            return order.id;
        }
    }

    /** Cancels an order, for its owner or its timer. Returns false if the order is no longer open. */
    record Remove(long id) implements Command<Exchange, Boolean> {
        @Override
        public Boolean apply(Exchange exchange, Context context) {
            Order order = exchange.open.get(id);
            if (order != null) {
                exchange.remove(order, context);
            }
            return order != null;
        }
    }

    record GetTotals() implements Query<Exchange, Totals> {
        @Override
        public Totals ask(Exchange exchange) {
            return exchange.totals;
        }
    }

    private void match(Order incoming, Context context) {
        Instant now = context.date();
        TreeSet<Order> others = incoming.side == Side.BUY ? asks : bids;
        while (incoming.isLive(now) && !others.isEmpty() && incoming.accepts(others.first().price)) {
            Order resting = others.first();
            if (resting.isLive(now)) { // A command can overtake a due timer, so the deadline decides.
                trade(incoming, resting, context);
            }
            if (!resting.isLive(now)) {
                remove(resting, context);
            }
        }
    }

    private void trade(Order incoming, Order resting, Context context) {
        int quantity = Math.min(incoming.left, resting.left);
        incoming.left -= quantity;
        resting.left -= quantity;
        totals = new Totals(totals.trades + 1, totals.quantity + quantity);
        context.emit(
                incoming.side == Side.BUY
                        ? new Trade(incoming.id, resting.id, resting.price, quantity)
                        : new Trade(resting.id, incoming.id, resting.price, quantity));
    }

    private void remove(Order order, Context context) {
        open.remove(order.id);
        queue(order.side).remove(order);
        context.cancel(order.timer);
    }

    private Set<Order> queue(Side side) {
        return side == Side.BUY ? bids : asks;
    }
}
